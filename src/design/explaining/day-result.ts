// A verdict with its causes and stories.
import { groupBy } from '#/engine/kernel/group-by.ts'
import type { LongFault, Scenario } from '../faults/scenario.ts'
import { type Aftermath, aftermathOf } from '../judging/aftermath.ts'
import { breachesOf } from '../judging/audit.ts'
import { type Backlog, backlogsOf, peakBacklogsOf } from '../judging/backlogs.ts'
import type { Harm } from '../judging/harm.ts'
import { type DesignRunVerdict, unrecoveredOf } from '../judging/judge-run.ts'
import { type PeakLoad, peakLoadsOf } from '../judging/peak-loads.ts'
import { type Share, shareOf } from '../judging/shares.ts'
import type { DataPromise } from '../reading/demands.ts'
import type { DesignRun } from '../running/run-scenario.ts'
import { diagnose } from './diagnose.ts'
import type { DiagnosedHarm } from './diagnosis.ts'
import { excerptOf } from './excerpt.ts'
import type { Mechanism } from './mechanisms.ts'
import { type RequestStory, storyOf } from './story.ts'

export interface HarmCause {
  readonly mechanism: Mechanism
  readonly part: string
  readonly count: number
}

export interface ExplainedShare extends Share {
  /** The main one first. */
  readonly causes: readonly HarmCause[]
}

/** One cause of a run's failure, with a request that shows it. */
export interface Example extends Omit<HarmCause, 'count'> {
  /** Null if the harm is that requests were not served, or would not be for long. */
  readonly promise: DataPromise | null
  /** The kind of that request, and the step at which it went wrong, if there is one. */
  readonly request: string
  readonly step: string | null
  readonly scenario: Scenario
  readonly story: RequestStory
}

/** A promise that survives faults only up to some length. */
export interface Bound {
  readonly promise: DataPromise
  readonly holdsMs: number
  readonly fault: LongFault
  /** What breaks it when the fault lasts a second longer. Null if a fault of that length could not be simulated. */
  readonly cause: Pick<HarmCause, 'mechanism' | 'part'> | null
}

/** The figures of one run: the one that failed, or else the first, so that designs are compared with the same seed. */
export interface DayResult extends Aftermath, Pick<DesignRunVerdict, 'passes' | 'excused' | 'tested' | 'exempted'> {
  readonly title: string
  readonly runs: number
  readonly scenario: Scenario
  /** Empty for the aimed faults, which are judged only by the promises. */
  readonly shares: readonly ExplainedShare[]
  readonly peakLoads: readonly PeakLoad[]
  readonly backlogs: readonly Backlog[]
  /** Jobs that have to wait for the end of a peak, which fails no day. */
  readonly queued: readonly Backlog[]
  readonly broken: readonly (HarmCause & { readonly says: string })[]
  /** At most one for each promise. Only the aimed faults have any. */
  readonly bounds: readonly Bound[]
  /** One for each promise and cause, and one for each kind of request that fell short. The most telling comes first. */
  readonly examples: readonly Example[]
}

/** A run was cut short before anything had gone wrong, so the day has neither passed nor failed. */
export const isUndecided = ({ passes, examples }: DayResult): boolean => !passes && examples.length === 0

/** Examples with the same key show the same cause, so one of them is enough. */
export const keyOfExample = ({ promise, mechanism, part }: Pick<Example, 'promise' | 'mechanism' | 'part'>): string =>
  JSON.stringify([promise?.says, mechanism, part])

type HarmsWithOneCause = readonly [DiagnosedHarm, ...DiagnosedHarm[]]

/**
 * The largest group comes first, with one exception. A partition fails the side without the primary in any design, so
 * failures on the primary's own side come before those, because they say more about this design.
 */
const groupByCause = (run: DesignRun, harms: readonly Harm[]): readonly HarmsWithOneCause[] => {
  const diagnosed = harms.map(harm => ({ harm, cause: diagnose(run, harm) }))
  const groups = [...groupBy(diagnosed, ({ cause }) => `${cause.mechanism} ${cause.part.name}`).values()]
  groups.sort((a, b) => b.length - a.length)
  const nearSide = groups.find(([{ cause }]) => cause.mechanism === 'replica-cut-off')
  return nearSide && groups[0]?.[0].cause.mechanism === 'partitioned' ? [...new Set([nearSide, ...groups])] : groups
}

const countedCauseOf = (group: HarmsWithOneCause): HarmCause => {
  const { mechanism, part } = group[0].cause
  return { mechanism, part: part.name, count: group.length }
}

const promiseOf = (harm: Harm): DataPromise | null => ('promise' in harm ? harm.promise : null)

/** The harm to tell of. For `keeps`, `withinStock` and `seesOwn` the first is plainest, and otherwise a middle one. */
const typicalOf = (group: HarmsWithOneCause): DiagnosedHarm => {
  const promise = promiseOf(group[0].harm)
  const takesFirst = promise !== null && ('keeps' in promise || 'withinStock' in promise || 'seesOwn' in promise)
  return group[takesFirst ? 0 : Math.floor(group.length / 2)] as DiagnosedHarm
}

/** The typical harm with this cause in a run. For the cause of an example, it is the harm that the example tells of. */
export const findHarm = (
  run: DesignRun,
  { promise, mechanism, part, request }: Pick<Example, 'promise' | 'mechanism' | 'part' | 'request'>,
): DiagnosedHarm | undefined => {
  const among = (harms: readonly Harm[]): DiagnosedHarm | undefined => {
    const group = groupByCause(run, harms).find(
      ([{ cause }]) => cause.mechanism === mechanism && cause.part.name === part,
    )
    return group && typicalOf(group)
  }
  if (promise !== null) return among(breachesOf(run, promise))
  return (
    among(shareOf(run, request, 0).failures) ??
    among(backlogsOf(run).map(({ harm }) => harm)) ??
    among(unrecoveredOf(run, aftermathOf(run)))
  )
}

const examplesOf = (
  run: DesignRun,
  harms: readonly DiagnosedHarm[],
  isTold: (key: string) => boolean,
): readonly Example[] => {
  const examples = new Map<string, Example>()
  for (const { harm, cause } of harms) {
    const subject = { promise: promiseOf(harm), mechanism: cause.mechanism, part: cause.part.name }
    const key = keyOfExample(subject)
    if (examples.has(key) || isTold(key)) continue
    examples.set(key, {
      ...subject,
      request: harm.trace.request.name,
      step: (cause.step ?? cause.span?.step)?.id ?? null,
      scenario: run.scenario,
      story: storyOf(excerptOf(run, { harm, cause })),
    })
  }
  return [...examples.values()]
}

/** `isTold` says which examples the caller has already, by `keyOfExample`. They are left out to save time. */
export const resultOf = (
  run: DesignRun,
  verdict: DesignRunVerdict,
  isTold: (key: string) => boolean = () => false,
): DayResult => {
  const { scenario } = run
  const { passes, backlogs, aftermath, excused, tested, exempted } = verdict
  const tallies = verdict.tallies.map(({ share, failures }) => ({ share, causes: groupByCause(run, failures) }))
  const breaches = verdict.broken.map(({ promise, breaches }) => ({ promise, causes: groupByCause(run, breaches) }))
  // Load shedding is only a symptom, so any other failure makes a better example.
  const isShed = ({ causes }: (typeof tallies)[number]): number => Number(causes[0]?.[0].cause.mechanism === 'shed')
  const missed = tallies.filter(({ share }) => !share.passes).sort((a, b) => isShed(a) - isShed(b))
  const others = [...backlogs.map(({ harm }) => harm), ...verdict.unrecovered]
  const harms = [
    ...breaches.flatMap(({ causes }) => causes.map(typicalOf)),
    ...missed.flatMap(({ causes }) => causes.slice(0, 1).map(typicalOf)),
    ...others.map(harm => ({ harm, cause: diagnose(run, harm) })),
  ]
  return {
    ...aftermath,
    title: scenario.day.title,
    passes,
    runs: 1,
    scenario,
    shares: tallies.map(({ share, causes }) => ({ ...share, causes: causes.map(countedCauseOf) })),
    peakLoads: tallies.length === 0 ? [] : peakLoadsOf(run),
    backlogs: backlogs.map(({ backlog }) => backlog),
    queued: missed.length + backlogs.length === 0 ? peakBacklogsOf(run) : [],
    broken: breaches.flatMap(({ promise, causes }) =>
      causes.map(group => ({ ...countedCauseOf(group), says: promise.says })),
    ),
    excused,
    tested,
    exempted,
    bounds: [],
    examples: examplesOf(run, harms, isTold),
  }
}

/** A broken promise is worse than any other failure, and a failure is worse than an undecided run. */
const severityOf = ({ broken, examples, passes }: DayResult): number => {
  if (broken.length > 0) return 3
  if (examples.length > 0) return 2
  return passes ? 0 : 1
}

/** Keeps the figures of the worse run, or else of the earlier one, and the examples of both. */
export const mergeResults = (earlier: DayResult | undefined, later: DayResult): DayResult => {
  if (earlier === undefined) return later
  const [shown, other] = severityOf(later) > severityOf(earlier) ? [later, earlier] : [earlier, later]
  const keys = shown.examples.map(keyOfExample)
  return {
    ...shown,
    runs: earlier.runs + later.runs,
    bounds: [...earlier.bounds, ...later.bounds],
    excused: [...new Set([...earlier.excused, ...later.excused])],
    tested: [...new Set([...earlier.tested, ...later.tested])],
    examples: [...shown.examples, ...other.examples.filter(example => !keys.includes(keyOfExample(example)))],
  }
}
