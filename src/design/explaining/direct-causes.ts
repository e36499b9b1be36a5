// Why one call failed or took long, where the reason lies on its way or in a database, and not in a further call.

import { groupBy } from '#/engine/kernel/group-by.ts'
import { memoizeWeakly } from '#/engine/kernel/memoize-last.ts'
import { msToUs } from '#/engine/kernel/time.ts'
import { NOTE_TEXTS } from '#/engine/kernel/trace-texts.ts'
import { CHECKS_TO_NOTICE } from '../faults/derived-days.ts'
import { offeredLoadsOf } from '../reading/offered-load.ts'
import type { Database, Machine, Part } from '../reading/parts.ts'
import { countsReplication, failsOver, longestCheckMsOf, replicationOf } from '../reading/parts.ts'
import { behind, distanceMsOf } from '../reading/plan.ts'
import type { EnqueuedJob } from '../running/jobs.ts'
import { isPoisonCrash, lackedMajority, outageOf, type Period, primaryAt, wasOut } from '../running/observations.ts'
import type { DesignRun } from '../running/run-scenario.ts'
import { chainTo, notesOf, type Span } from '../running/spans.ts'
import { ratesOf } from '../running/traffic.ts'
import type { BackgroundFact, Diagnosis, DominantQuery } from './diagnosis.ts'

/** Something that takes this many times as long as the file says has been slowed down. */
export const SLOW_FACTOR = 1.5
/** More than the jitter of the network. */
export const NOTABLE_US = 10_000

export const causeOfLoss = (span: Span): Diagnosis => {
  const { from, to, loss } = span
  if (loss?.reason === 'queue-full') return { mechanism: 'overloaded', part: to.part, span }
  if (loss?.reason !== 'cut')
    return { mechanism: 'message-lost', part: from.part.kind === 'clients' ? from.part : to.part, span }
  // If only app servers have places, a place stands for a group of them, such as those that run a new release.
  const isPlaced = ({ place }: Machine): boolean => place !== undefined
  const isOwnFault = from.part.kind === 'app' && isPlaced(from) && ![to, chainTo(span)[0]?.from ?? to].some(isPlaced)
  return { mechanism: isOwnFault ? 'broken-server' : 'partitioned', part: to.part, span }
}

/** If the election first had to wait for a majority, the lack of that majority is the cause. */
export const causeOfMissingPrimary = (run: DesignRun, part: Part, { fromUs, toUs }: Period, span?: Span): Diagnosis => {
  const sinceUs = run.takeovers.findLast(({ machine, atUs }) => machine.part === part && atUs <= fromUs)?.atUs ?? 0
  if (lackedMajority(run, part, { fromUs: sinceUs, toUs })) return { mechanism: 'no-majority', part, span }
  const neverHasPrimary = part.kind === 'database' && part.machines.length > 1 && !failsOver(part)
  return { mechanism: neverHasPrimary ? 'errors' : 'no-primary', part, span }
}

/** For a machine that was down or frozen in the period. */
export const causeOfOutage = (run: DesignRun, machine: Machine, period: Period, span?: Span): Diagnosis => {
  const { part } = machine
  const outage = outageOf(run, machine, period)
  if (outage && isPoisonCrash(run, outage)) return { mechanism: 'poison-job', part, span }
  if (lackedMajority(run, part, period)) return { mechanism: 'no-majority', part, span }
  if (part.machines.every(each => wasOut(run, each, period))) return { mechanism: 'machine-down', part, span }
  const isRead = span?.call.kind === 'read'
  if (replicationOf(part) === 'synchronous' && !isRead) return { mechanism: 'replica-missing', part, span }
  const asksAnyMachine = isRead && part.kind === 'database' && part.reads === 'any'
  const isPrimary = failsOver(part) && primaryAt(run, part, period.fromUs) === machine
  if (isPrimary && !asksAnyMachine) return causeOfMissingPrimary(run, part, period, span)
  return { mechanism: 'machine-down', part, span }
}

/** A healthy job can use up its deliveries on machines that a poison job crashes. */
export const causeOfDeadLetter = (run: DesignRun, { step, deliveries, deadLetter }: EnqueuedJob): Diagnosis => {
  const last = deliveries.at(-1)
  const crash = last && causeOfOutage(run, last.to, { fromUs: last.sent.atUs, toUs: deadLetter?.atUs ?? run.endUs })
  return crash?.mechanism === 'poison-job' ? crash : { mechanism: 'dead-letter', part: step.at }
}

/** Replicas send a heartbeat at least this often, so a cut between them loses a message within this time. */
const HEARTBEAT_WINDOW_US = 1_200_000

const wasCutFromPeers = ({ cutPeerMessages }: DesignRun, machine: Machine, { fromUs, toUs }: Period): boolean =>
  cutPeerMessages.some(
    ({ from, to, atUs }) =>
      (from === machine || to === machine) && atUs >= fromUs - HEARTBEAT_WINDOW_US && atUs <= toUs,
  )

/** Whether the replicas that a write waited for got it much later than their distance explains. */
const awaitedLaggingReplica = (run: DesignRun, span: Span, part: Database, { fromUs, toUs }: Period): boolean => {
  const notes = notesOf(span.trace, NOTE_TEXTS.applied).filter(
    ({ machine, data, atUs }) => machine.part === part && data.key === span.call.key && atUs >= fromUs,
  )
  const [original, ...copies] = [...groupBy(notes, ({ machine }) => machine).values()].map(([first]) => first)
  if (original === undefined || original.atUs >= toUs) return false
  const awaited = part.replication === 'synchronous' ? copies : copies.slice(0, 1)
  return awaited.some(
    ({ atUs, machine }) => atUs - original.atUs - msToUs(distanceMsOf(run.plan, span.to, machine)) > 10 * NOTABLE_US,
  )
}

/** Null unless the call needed other machines of the database, and something was wrong with those. */
const causeAmongPeers = (run: DesignRun, span: Span, part: Database, period: Period): Diagnosis | null => {
  const { replication, reads, capacity, machines } = part
  const isWrite = span.call.kind !== 'read'
  const redirect = span.answer?.result.outcome === 'redirect' ? span.answer.result : null
  const awaitsReplicas = isWrite && !redirect && (replication === 'synchronous' || replication === 'semi-synchronous')
  const needsMajority = (replication === 'majority' || replication === 'leaderless') && (isWrite || reads === 'latest')
  if (!awaitsReplicas && !needsMajority && !redirect) return null
  if (lackedMajority(run, part, period)) return { mechanism: 'no-majority', part, span }
  if (wasCutFromPeers(run, span.to, period))
    return { mechanism: awaitsReplicas ? 'replica-cut-off' : 'partitioned', part, span }
  if (redirect && (redirect.to === null || wasOut(run, primaryAt(run, part, period.fromUs), period)))
    return causeOfMissingPrimary(run, part, period, span)
  if (!awaitsReplicas) return null
  const missing = machines.filter(machine => wasOut(run, machine, period)).length
  const spare = replication === 'synchronous' ? 0 : machines.length - 2
  if (missing > spare) return { mechanism: 'replica-missing', part, span }
  const lags = missing === 0 && capacity?.counts !== 'messages' && awaitedLaggingReplica(run, span, part, period)
  return lags ? { mechanism: 'slow-replica', part, span } : null
}

/** Whether a call is a retry, or was made on behalf of one. */
export const isRetry = (span: Span): boolean => chainTo(span).some(({ retry }) => retry > 0)

const loadsOf = memoizeWeakly(({ plan, scenario }: DesignRun) => offeredLoadsOf(plan, ratesOf(plan, scenario.day)))

/** The share of a part's capacity that the day's load would need; null if it has no limit. */
const demandOn = (run: DesignRun, part: Part): number | null => loadsOf(run).get(part)?.busy ?? null

const STORM_SHARE = 1 / 3

/** Whether the day's load would fit into a part, and yet many of the calls at it are retries. */
export const isRetryStorm = (run: DesignRun, part: Part, calls: readonly Span[]): boolean =>
  calls.filter(isRetry).length > STORM_SHARE * calls.length &&
  !countsReplication(part) &&
  (demandOn(run, part) ?? 1) < 1

/** A shorter queue is no sign of overload, because requests arrive in clumps. */
const LONG_QUEUE_US = 400_000
/** Callers with few workers keep a queue short, so a machine that is busy for this long counts as overloaded too. */
const LONG_BUSY_US = 1_500_000

/** The queue that a query met at a machine of a database. */
interface QueryQueue {
  /** The waiting queries, including the one in progress and the call itself. */
  readonly queries: readonly Span[]
  /** For how long the machine had worked without a break. */
  readonly busyUs: number
  /** How long it worked on this query; 0 if it never finished. */
  readonly paceUs: number
}

const queryQueueAt = (run: DesignRun, span: Span, fromUs: number): QueryQueue => {
  const served = (run.spansTo.get(span.to) ?? []).flatMap(query =>
    query.arrived && query.finished && query.arrived.atUs <= (span.finished?.atUs ?? fromUs)
      ? { query, fromUs: query.arrived.atUs, toUs: query.finished.atUs }
      : [],
  )
  const ahead = served.filter(other => other.query !== span && other.fromUs <= fromUs)
  const sinceUs = ahead.reduceRight((us, other) => (other.toUs >= us ? Math.min(us, other.fromUs) : us), fromUs)
  const backUs = run.statusChanges.findLast(({ machine, atUs }) => machine === span.to && atUs <= fromUs)?.atUs ?? 0
  const finishedUs = span.finished?.atUs ?? fromUs
  const freeUs = served.reduce((us, other) => (other.toUs < finishedUs ? Math.max(us, other.toUs) : us), fromUs)
  return {
    queries: [...ahead.filter(other => other.toUs > fromUs).map(({ query }) => query), span],
    busyUs: fromUs - Math.max(sinceUs, backUs),
    paceUs: finishedUs - freeUs,
  }
}

const QUEUE_MECHANISMS = { misses: 'stampede', retries: 'retry-storm' } as const

const dominantQueryOf = (run: DesignRun, part: Database, queries: readonly Span[]): DominantQuery | null => {
  const misses = queries.filter(({ from }) => from.part.kind === 'cache' && !from.part.coalesce)
  if (misses[0] && 2 * misses.length > queries.length) return { kind: 'misses', cache: misses[0].from.part }
  return isRetryStorm(run, part, queries) ? { kind: 'retries', count: queries.filter(isRetry).length } : null
}

const longQueueOf = (
  { to, sent }: Span,
  { queries, busyUs }: QueryQueue,
  dominant: DominantQuery | null,
): BackgroundFact => ({
  ...sent,
  kind: 'long-queue',
  machine: to,
  length: queries.length,
  busyUs,
  dominant,
})

/** A stampede goes on growing while a query waits, so this takes the queue at the last arrival during that wait. */
const peakOfStampede = (run: DesignRun, span: Span, queue: QueryQueue, dominant: DominantQuery): BackgroundFact => {
  const last = run.spansTo.get(span.to)?.findLast(({ arrived }) => arrived && arrived.atUs < (span.finished?.atUs ?? 0))
  const later = last?.arrived && last !== span ? queryQueueAt(run, last, last.arrived.atUs) : queue
  return last && later.queries.length > queue.queries.length
    ? longQueueOf(last, later, dominant)
    : longQueueOf(span, queue, dominant)
}

/** Null unless the database has a capacity, and was slow or had too much to do. */
const causeInQueue = (run: DesignRun, span: Span, part: Database, { fromUs, toUs }: Period): Diagnosis | null => {
  if (part.capacity === null) return null
  const usualUs = 1_000_000 / part.capacity.perS
  const queue = queryQueueAt(run, span, fromUs)
  const { queries, busyUs, paceUs } = queue
  if (!countsReplication(part) && paceUs > 2 * SLOW_FACTOR * usualUs && part.replication !== 'synchronous')
    return { mechanism: 'slowed', part, span }
  const waitUs = (span.finished?.atUs ?? toUs) - fromUs - usualUs
  const isStrained = busyUs > LONG_BUSY_US || (demandOn(run, part) ?? 0) > 1
  if (waitUs < LONG_QUEUE_US && !(waitUs > usualUs && isStrained)) return null
  const dominant = dominantQueryOf(run, part, queries)
  const fact =
    dominant?.kind === 'misses' ? peakOfStampede(run, span, queue, dominant) : longQueueOf(span, queue, dominant)
  const mechanism = dominant === null ? 'overloaded' : QUEUE_MECHANISMS[dominant.kind]
  return { mechanism, part, span, background: queries.length > 1 ? [fact] : [] }
}

/** For the period that a call spent at a machine of a database that was up. Null if nothing was wrong there. */
export const causeAtDatabase = (run: DesignRun, span: Span, part: Database, period: Period): Diagnosis | null =>
  causeAmongPeers(run, span, part, period) ?? causeInQueue(run, span, part, period)

/** A balancer that passes nothing on has no healthy server left. */
export const causeOfEmptyPool = (run: DesignRun, span: Span): Diagnosis => {
  const { part } = span.to
  const app = behind(run.plan, part)
  const checksUs = CHECKS_TO_NOTICE * msToUs(longestCheckMsOf([part]))
  const period = { fromUs: span.sent.atUs - checksUs, toUs: span.sent.atUs }
  const out = app.machines.find(machine => wasOut(run, machine, period))
  return out ? causeOfOutage(run, out, period, span) : { mechanism: 'failed-health-checks', part: app, span }
}
