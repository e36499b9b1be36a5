import { assertNever } from '#/engine/kernel/assert-never.ts'
import { groupBy } from '#/engine/kernel/group-by.ts'
import { joinWithAnd } from '#/engine/kernel/join-words.ts'
import { formatCount, pluralOf } from '#/engine/kernel/plural.ts'
import { sum } from '#/engine/kernel/sum.ts'
import { formatDuration } from '#/engine/kernel/time.ts'
import { capitalise } from '#/engine/lab/story/sentence.ts'
import type { Aftermath } from '../judging/aftermath.ts'
import type { Backlog } from '../judging/backlogs.ts'
import type { LoadSource, PeakLoad } from '../judging/peak-loads.ts'
import { type Remark, type Share, withinMsOf } from '../judging/shares.ts'
import { type DataPromise, type Day, type Demands, servedOn } from '../reading/demands.ts'
import type { Clients, Database, Part } from '../reading/parts.ts'
import { type DesignPlan, hasJobs, partOf, requestOf } from '../reading/plan.ts'
import { planOf } from '../reading/resolve-plan.ts'
import type { Design } from '../reading/schema.ts'
import { callsOf } from '../reading/step-times.ts'
import { MAX_EVENTS_PER_RUN } from '../running/run-scenario.ts'
import { type DayResult, type Example, type ExplainedShare, type HarmCause, isUndecided } from './day-result.ts'
import { describePatience, describeShare } from './describe-design.ts'
import { describeBound, describeLongFault } from './describe-long-faults.ts'
import { type Mechanism, mechanismTextsOf } from './mechanisms.ts'
import { clockOf } from './story.ts'

export interface ExampleExplanation {
  readonly heading: string
  readonly moments: readonly { readonly time: string; readonly text: string }[]
  readonly ending: string
  readonly mechanism: string
  readonly lesson: string
}

/** One thing that a day was judged by. */
interface Figure {
  readonly passes: boolean
  readonly text: string
  readonly causes: readonly string[]
  /** About the requests that were served. */
  readonly remarks: readonly string[]
}

/** A result in words, for the screen and the command line alike. */
export interface DayExplanation {
  readonly figures: readonly Figure[]
  /** Remarks on the day as a whole, such as its peak load. */
  readonly loads: readonly string[]
  /** Of the first example; null unless the day has failed. */
  readonly failure: ExampleExplanation | null
}

/** A time below a second is mentioned only if the day's time limit is below a second too. */
const describeSlowest = (plan: DesignPlan, { slowestMs, request }: Share, day: Day): string => {
  const until = hasJobs(requestOf(plan, request)) ? ' with its queued steps' : ''
  if (slowestMs >= 1000) return `; the slowest took ${(slowestMs / 1000).toFixed(1)} s${until}`
  return (withinMsOf(day, request) ?? Infinity) < 1000 ? `; the slowest took ${Math.round(slowestMs)} ms` : ''
}

const describeRemark = (plan: DesignPlan, { kind, part, count }: Remark): string => {
  const { called } = partOf(plan, part)
  switch (kind) {
    case 'retried':
      return `${count} served only after a timeout at the client, which ${describePatience(partOf(plan, part) as Clients)}`
    case 'retried-error':
      return `${count} served only after an error, which the client retried`
    case 'degraded':
      return `${count} served, but degraded: without an answer from ${called}`
    case 'timed-out':
      return `${count} served, but a worker timed out waiting for ${called}`
    case 'declined-later':
      return `${count} served, but declined by ${called} after the confirmation`
    case 'unfinished':
      return `${count} served, but with a job that never leaves ${called}`
    case 'dead-letter':
      return `${count} served, but moved from ${called} to the dead-letter queue`
    default:
      return assertNever(kind)
  }
}

/** Causes at different parts can read the same, and are then counted together. */
export const describeCauses = (design: Design, causes: readonly HarmCause[]): readonly string[] =>
  [...groupBy(causes, cause => mechanismTextsOf(design, cause).cause)].map(
    ([text, group]) => `${sum(group.map(({ count }) => count))} ${text}`,
  )

const LOAD_MECHANISMS: readonly Mechanism[] = ['overloaded', 'slow-reads', 'stampede', 'retry-storm']

/** On a failed day, harmless loads are left out, because a reader would take them for the cause. */
const relevantLoadsOf = (plan: DesignPlan, { passes, peakLoads, shares }: DayResult): readonly PeakLoad[] => {
  const overloads = shares
    .flatMap(share => (share.passes ? [] : share.causes))
    .filter(({ mechanism }) => LOAD_MECHANISMS.includes(mechanism))
  return peakLoads.filter(
    ({ machine, messages, capacity }) =>
      passes || messages > capacity || overloads.some(({ part }) => part === plan.machines.get(machine)?.part.name),
  )
}

/** `3 reads for pages through the cache` */
const describeSource = (plan: DesignPlan, database: Part, { from, request, count }: LoadSource): string => {
  if (request === null) return `${count} for replication`
  const sender = partOf(plan, from)
  if (sender.kind === 'relay') return `${count} for the outbox`
  const isCache = sender.kind === 'cache'
  const steps = requestOf(plan, request).allSteps.filter(({ at }) => at === (isCache ? sender : database))
  const purpose = `for ${pluralOf(request)}${isCache ? ` through ${sender.called}` : ''}`
  const onlyReads = steps.every(step => step.action === 'read')
  const onlyWrites = steps.every(step => step.action !== 'read' && callsOf(step) <= 1)
  if (onlyReads === onlyWrites) return `${count} ${purpose}`
  return `${formatCount(count, onlyReads ? 'read' : 'write')} ${purpose}`
}

/** Under overload it gives the offered load. The measured one stays near the capacity, because callers wait. */
const describePeakLoad = (plan: DesignPlan, { machine, messages, capacity, offered, sources }: PeakLoad): string => {
  const database = plan.machines.get(machine)?.part as Database
  const count = (amount: number): string =>
    database.capacity?.counts === 'queries' ? formatCount(amount, 'query', 'queries') : formatCount(amount, 'message')
  const limit = `${machine}, which can handle ${Number(capacity.toFixed(1))}`
  if (offered > Math.max(capacity, messages)) return `Load: the day offers ${count(offered)} a second to ${limit}`
  const parts = joinWithAnd(sources.map(source => describeSource(plan, database, source)))
  return `Peak load: ${count(messages)} in a second (${parts}) for ${limit}`
}

const describeBacklog = (design: Design, { part: name, needed, available }: Backlog): string => {
  const part = partOf(planOf(design), name)
  if (needed === null)
    return `Jobs pile up in ${part.kind === 'queue' && part.maxDeliveries !== null ? 'the dead-letter queue of ' : ''}${part.called}, because they fail every time`
  // Rounded up, so that the figures never look as if the load fitted.
  const load = needed < 10 * available ? Math.ceil(10 * needed) / 10 : Math.ceil(needed)
  return part.kind === 'app'
    ? `Work piles up: ${part.called} would need ${load} workers to keep up, and there ${available === 1 ? 'is 1' : `are ${available}`}`
    : `Work piles up: a machine of ${part.called} gets ${load} queries a second, and can handle ${available}`
}

const describeAftermath = (plan: DesignPlan, { recovery, amplification }: Aftermath): readonly string[] => {
  const remarks: string[] = []
  if (amplification && amplification.calls > 1) {
    const { request, calls, part } = amplification
    remarks.push(`While the fault lasted, one ${request} caused up to ${calls} calls to ${partOf(plan, part).called}`)
  }
  if (recovery?.hasRecovered) {
    const delay = recovery.afterMs > 0 ? `more than ${formatDuration(100 * Math.ceil(recovery.afterMs / 100))} ` : ''
    remarks.push(`Recovered: every request sent ${delay}after the fault was served`)
  }
  return remarks
}

export const explainExample = (design: Design, example: Example): ExampleExplanation => {
  const { name, explanation, lesson } = mechanismTextsOf(design, example)
  const { customer, request, moments, ending } = example.story
  const timeOf = clockOf(example.story)
  const { longFault } = example.scenario
  return {
    heading: `${customer}'s ${request}`,
    moments: moments.map(({ atUs, text }) => ({ time: timeOf(atUs).padStart(6), text })),
    ending,
    mechanism: `${name}. ${explanation}${longFault ? ` ${describeLongFault(longFault)}` : ''}`,
    lesson,
  }
}

const passed = (text: string): Figure => ({ passes: true, text, causes: [], remarks: [] })

const failed = (text: string, causes: readonly string[] = []): Figure => ({ passes: false, text, causes, remarks: [] })

const figureOfShare = (design: Design, served: Demands['served'], day: Day, share: ExplainedShare): Figure => {
  const plan = planOf(design)
  const text = describeShare(share, day)
  const causes = describeCauses(design, share.causes)
  if (!share.passes) return failed(`${text}, but ${servedOn(day, served)[share.request]} % are needed`, causes)
  const remarks = share.remarks.map(remark => describeRemark(plan, remark))
  return { passes: true, text: text + describeSlowest(plan, share, day), causes, remarks }
}

const figuresOfBreaches = (design: Design, { broken, shares }: DayResult): readonly Figure[] => {
  const describeCause = (cause: HarmCause): string =>
    `${cause.count === 1 ? 'Once' : `${cause.count} times`}: ${mechanismTextsOf(design, cause).cause}`
  // An aimed run has no shares. It has only one request, whose story gives the cause.
  return [...groupBy(broken, ({ says }) => says)].map(([says, causes]) =>
    failed(`Broken: ${says}`, shares.length > 0 ? causes.map(describeCause) : []),
  )
}

/** The promises that do not fail the day, although their breach is accepted or a longer fault would break them. */
const reservationsOf = (design: Design, { broken, excused, bounds }: DayResult): readonly Figure[] => {
  const holds = ({ says }: DataPromise): boolean => !broken.some(breach => breach.says === says)
  return [
    ...excused.filter(holds).map(({ says }) => `Broken, but accepted on this day: ${says}`),
    ...bounds
      .filter(({ promise }) => holds(promise))
      .map(bound => describeBound(design, bound, `"${bound.promise.says.replace(/\.$/, '')}"`)),
  ].map(passed)
}

const UNDECIDED = `Undecided: work was still going on after ${MAX_EVENTS_PER_RUN} events, so lower the load or the retries`

/** `only` is the number of a promise, if no other was judged. */
export const explainDay = (
  design: Design,
  { served }: Pick<Demands, 'served'>,
  result: DayResult,
  only?: number,
): DayExplanation => {
  const { shares, examples, passes, runs, backlogs, recovery, scenario } = result
  const plan = planOf(design)
  const reservations = reservationsOf(design, result)
  const figures = [
    ...shares.map(share => figureOfShare(design, served, scenario.day, share)),
    ...figuresOfBreaches(design, result),
    ...backlogs.map(backlog => failed(describeBacklog(design, backlog))),
  ]
  if (recovery?.hasRecovered === false)
    figures.push(failed(`No recovery: requests were still failing ${formatDuration(recovery.afterMs)} after the fault`))
  figures.push(...reservations)
  if (isUndecided(result)) figures.push(failed(UNDECIDED))
  if (passes && shares.length === 0) {
    const held = `${only === undefined ? 'every promise' : `promise ${only}`} held in ${formatCount(runs, 'run')}`
    figures.push(passed(reservations.length > 0 ? `Otherwise ${held}` : capitalise(held)))
  }
  const loads = [
    ...relevantLoadsOf(plan, result).map(load => describePeakLoad(plan, load)),
    ...result.queued.map(backlog => `${describeBacklog(design, backlog)}, so jobs wait until the peak is over`),
    ...describeAftermath(plan, result),
  ]
  return { figures, loads, failure: examples[0] ? explainExample(design, examples[0]) : null }
}
