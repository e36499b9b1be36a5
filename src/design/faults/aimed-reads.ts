// On a fixed day, a read seldom overlaps a write in the one way that leaves an old value behind, and the next write
// soon repairs it. So these runs have a single write, and reads that are timed to race with it or to follow it.

import { groupBy } from '#/engine/kernel/group-by.ts'
import type { Sliced } from '#/engine/kernel/sliced.ts'
import { OUTBOX_KEY } from '#/engine/protocols/queues/relay.ts'
import { cacheTimeoutMsOf } from '../compiling/machine-setup.ts'
import { openingMsOf } from '../compiling/timing.ts'
import { type DataPromise, isAboutReads } from '../reading/demands.ts'
import { type Cache, failsOver, type Part, replicates } from '../reading/parts.ts'
import { type DesignPlan, stepsThat } from '../reading/plan.ts'
import { readsOf, writesOf } from '../reading/promised-steps.ts'
import { carrierOf, type ReadStep, type Step } from '../reading/steps.ts'
import type { DesignRun } from '../running/run-scenario.ts'
import type { Span } from '../running/spans.ts'
import { AMPLE_STOCK_DAY, aimedScenario, GAP_MS, REPLICATION_LAG_MS, rehearse } from './aimed-scenario.ts'
import { faultMsOf } from './derived-days.ts'
import { detourTo } from './forks.ts'
import { readsAt } from './probes.ts'
import type { Cue, MessageMatcher, Scenario } from './scenario.ts'
import { after, afterEvent, atStart, dayIdOf, deliver, hold, onSending, pause, resume, send } from './scenario.ts'
import { lagActs } from './slow-acts.ts'
import { type Timing, timingOf } from './step-timing.ts'

/** A write and a read of one value, with the timing of each when it is undisturbed. */
interface Race {
  readonly write: Step
  readonly read: ReadStep
  readonly writing: Timing
  readonly reading: Timing
  /** Sends the reads that the promises judge, for a write that was confirmed at this time. */
  checksAfter(confirmedMs: number): readonly Cue[]
}

const spansOf = ({ traces }: DesignRun): readonly Span[] =>
  [...traces.values()].flatMap(({ spans }) => spans).sort((a, b) => a.sent.index - b.sent.index)

/** Holds back the answer with which a cache is to be filled, and delivers it at each moment of the write in turn. */
function* lateFills(plan: DesignPlan, cues: readonly Cue[]): Sliced<readonly (readonly Cue[])[]> {
  const miss = spansOf(yield* rehearse(plan, cues, AMPLE_STOCK_DAY)).find(({ from }) => from.part.kind === 'cache')
  if (!miss?.answer) return []
  const { message, sent } = miss.answer
  const held = [...cues, afterEvent(sent.index, [hold(message)])]
  const lastMs = miss.sent.atUs / 1000 + cacheTimeoutMsOf(plan, miss.from.part as Cache) - GAP_MS
  const moments = spansOf(yield* rehearse(plan, held, AMPLE_STOCK_DAY))
    .filter(({ from, to }) => from === miss.from || to === miss.from)
    .flatMap(span => [span.sent, span.answer?.sent ?? span.sent])
    .filter(({ index, atUs }) => index > sent.index && atUs / 1000 < lastMs)
  const indexes = [...new Set(moments.map(({ index }) => index))].sort((a, b) => a - b)
  return [
    ...indexes.map(index => afterEvent(index, [deliver(message)])),
    after(Math.round(lastMs), deliver(message)),
  ].map(cue => [...held, cue])
}

/** All replicas lag together. If a write waits for some of them, that only slows it, so each also lags alone. */
const lagsOf = (plan: DesignPlan, database: Part): readonly Cue[] => {
  const [first, ...replicas] = database.machines
  const waitsForSome = replicates('semi-synchronous', 'majority', 'leaderless')(database)
  const alone = waitsForSome && replicas.length > 1 ? replicas.map(replica => [replica]) : []
  return (replicas.length === 0 ? [] : [replicas, ...alone]).map(behind =>
    atStart(...lagActs(plan, { machines: [first, ...behind] }, REPLICATION_LAG_MS)),
  )
}

/**
 * A primary that thaws after a failover answers waiting reads with old data. On its `freeze` day, luck decides whether
 * a read is waiting. Here its successor confirms a write, and the old primary thaws just after a read is sent to it.
 */
function* thawsOf(
  plan: DesignPlan,
  { write, read, writing, reading, checksAfter }: Race,
): Sliced<readonly (readonly Cue[])[]> {
  const { target, primary } = read
  if (!failsOver(target) || target.reads === 'latest' || primary) return []
  const frozen = target.machines[0]
  const freeze = after(openingMsOf(plan), pause(frozen))
  const { takeovers } = yield* rehearse(plan, [
    freeze,
    after(openingMsOf(plan) + faultMsOf(plan, [target]), resume(frozen)),
  ])
  const takeover = takeovers.find(({ machine }) => machine.part === target && machine !== frozen)
  if (takeover === undefined) return []
  // These writes time out, so each app server turns to the successor. The frozen machine applies them as it thaws,
  // and then cannot simply catch up.
  const firstMs = Math.max(openingMsOf(plan), Math.floor(takeover.atUs / 1000 - writing.confirmedMs) - 2 * GAP_MS)
  const firstWrites = write.runner.machines.map((_, turn) => after(firstMs, send(plan, write.request, turn)))
  const writeMs = firstMs + carrierOf(write).timeoutMs + Math.ceil(2 * writing.doneMs) + 10 * GAP_MS
  const readMs = writeMs + Math.ceil(writing.doneMs) + GAP_MS
  const endMs = readMs + Math.ceil(reading.doneMs) + REPLICATION_LAG_MS
  const isRead: MessageMatcher = ({ to }, content) =>
    to === frozen.id && content?.t === 'call' && content.kind === 'read' && content.key !== OUTBOX_KEY
  const thaw: Cue = { when: onSending(isRead), acts: [], follows: [after(GAP_MS, resume(frozen))] }
  return [
    [
      freeze,
      ...firstWrites,
      after(writeMs, send(plan, write.request)),
      { ...after(readMs), follows: [thaw] },
      ...read.runner.machines.flatMap(() => readsAt(plan, read, readMs)),
      after(endMs, resume(frozen)),
      ...checksAfter(readMs + reading.doneMs),
    ],
  ]
}

/** One write, with a read before, during or after it, and with each fault that can make that read stale. */
function* scenariosOf(plan: DesignPlan, race: Race): Sliced<readonly Scenario[]> {
  const { write, read, writing, reading, checksAfter } = race
  const sendAt = ({ request }: Step, atMs: number): Cue =>
    after(Math.max(openingMsOf(plan), Math.round(atMs)), send(plan, request))
  const writeAtMs = openingMsOf(plan) + reading.doneMs + 2 * GAP_MS
  const { cues: detour, faultIds } = detourTo(read, write)
  const written = [...detour, sendAt(write, writeAtMs)]
  const start = [...written, ...checksAfter(writeAtMs + writing.doneMs + REPLICATION_LAG_MS + GAP_MS)]
  const before = sendAt(read, openingMsOf(plan))
  const during = sendAt(read, writeAtMs + writing.stepMs - reading.stepMs - GAP_MS)
  // A write that goes around its cache deletes the entry only after the database has answered.
  const appliedMs = write.parent?.action === 'sequence' ? writing.confirmedMs + GAP_MS : writing.appliedMs
  const later = sendAt(read, writeAtMs + appliedMs - reading.stepMs + GAP_MS)
  // An entry that is filled just before the replica catches up stays old for the lag and the TTL together.
  const lastFill = [
    ...checksAfter(writeAtMs + writing.confirmedMs - reading.stepMs + GAP_MS),
    sendAt(read, writeAtMs + writing.stepMs + REPLICATION_LAG_MS - reading.stepMs - 2 * GAP_MS),
  ]
  const refills = read.at.kind === 'cache' ? [lastFill, [before, ...lastFill]] : []
  const lagging = lagsOf(plan, write.target).flatMap(lag => [
    ...[[], [later], [before, later]].map(reads => [...start, lag, ...reads]),
    ...refills.map(reads => [...written, lag, ...reads]),
  ])
  const runWith = (cues: readonly Cue[], ...ids: readonly string[]): Scenario =>
    aimedScenario(cues, [...faultIds, ...ids], AMPLE_STOCK_DAY)
  return [
    runWith([...start, before]),
    ...lagging.map(cues => runWith(cues, dayIdOf('lag', write.target))),
    ...(yield* lateFills(plan, [...start, during])).map(cues => runWith(cues, dayIdOf('slow', read.target))),
    ...(yield* thawsOf(plan, race)).map(cues => runWith([...detour, ...cues], dayIdOf('freeze', read.target))),
  ]
}

export function* staleReadScenarios(plan: DesignPlan, promises: readonly DataPromise[]): Sliced<readonly Scenario[]> {
  const reads = promises
    .filter(isAboutReads)
    .flatMap(promise => readsOf(plan, promise).map(step => ({ promise, step })))
  const scenarios: Scenario[] = []
  for (const [name, own] of groupBy(reads, ({ step }) => step.name)) {
    const checksAfter = (confirmedMs: number): readonly Cue[] =>
      own.flatMap(({ promise }) =>
        'freshMs' in promise ? after(Math.round(confirmedMs + promise.freshMs), send(plan, promise.request)) : [],
      )
    for (const write of writesOf(plan, own[0].step))
      for (const read of stepsThat(plan, 'read', name)) {
        const [writing, reading] = [yield* timingOf(plan, write), yield* timingOf(plan, read)]
        scenarios.push(...(yield* scenariosOf(plan, { write, read, writing, reading, checksAfter })))
      }
  }
  return scenarios
}
