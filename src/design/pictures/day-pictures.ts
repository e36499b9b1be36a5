// The pictures of a day's report. The judge keeps no run, so the day is run again for them.
import { memoizeWeakly } from '#/engine/kernel/memoize-last.ts'
import type { Sliced } from '#/engine/kernel/sliced.ts'
import { maxBy } from '#/engine/kernel/sum.ts'
import { msToUs } from '#/engine/kernel/time.ts'
import type { SystemShape } from '#/engine/pictures/shapes/system.ts'
import type { TimeChartShape } from '#/engine/pictures/shapes/time-chart.ts'
import { openingUsOf } from '../compiling/timing.ts'
import { type DayResult, type Example, findHarm, keyOfExample } from '../explaining/day-result.ts'
import { type Excerpt, excerptOf } from '../explaining/excerpt.ts'
import { type RequestStory, storyOf } from '../explaining/story.ts'
import { isServed } from '../judging/shares.ts'
import type { Day } from '../reading/demands.ts'
import type { Part } from '../reading/parts.ts'
import type { DesignPlan } from '../reading/plan.ts'
import { type DesignRun, runScenario } from '../running/run-scenario.ts'
import type { RequestTrace } from '../running/spans.ts'
import { dayChartOf } from './day-chart.ts'
import { daySystemOf, struckPartsOf } from './day-system.ts'
import { findingOf } from './evidence.ts'
import { type RequestSequence, sequenceOf } from './request-sequence.ts'
import { backlogAt } from './running-system.ts'

export type DayCause = Pick<Example, 'promise' | 'mechanism' | 'part' | 'request' | 'scenario'>

/** The examples, and then the rarer causes of the shares that fell short. Empty unless the day has failed. */
export const causesOf = memoizeWeakly(({ examples, shares, scenario }: DayResult): readonly DayCause[] => {
  const rarer = shares.flatMap(({ passes, causes, request }) =>
    passes ? [] : causes.map(({ mechanism, part }) => ({ promise: null, mechanism, part, request, scenario })),
  )
  const all = [...examples, ...rarer]
  return all.filter((cause, index) => all.findIndex(other => keyOfExample(other) === keyOfExample(cause)) === index)
})

export interface DayPictures {
  readonly run: DesignRun
  /** Null for a run without traffic. */
  readonly chart: TimeChartShape | null
  /** The moment on the chart that is selected at first. */
  readonly momentMs: number
  /** A request that came to the harm, or else an ordinary one. Null if nobody sent any. */
  readonly request: { readonly story: RequestStory; readonly sequence: RequestSequence } | null
  /** `ms` is a time on the chart. The finding is a sentence on what the diagram shows of the cause. */
  systemAt(ms: number): SystemShape & { readonly finding: string | undefined }
  /** The diagram at a row of the sequence, with the path that the requests have taken by then. */
  systemAtRow(row: number): SystemShape
}

const MOMENT_GRAIN_MS = 100

/** The middle of the day's first fault, or else of the day. A burst comes at the very start. */
const middleMsOf = ({ lastsMs, faults: [fault] = [], burst }: Day): number => {
  const { atMs = 0, forMs = lastsMs } = fault && !('poison' in fault) ? fault : {}
  return burst ? 0 : (atMs + Math.min(lastsMs, atMs + forMs)) / 2
}

/** A served request to show. It prefers one that uses a struck part, has the most steps, and is sent mid-fault. */
const ordinaryRequestOf = (run: DesignRun): RequestTrace | undefined => {
  const middleUs = openingUsOf(run.plan) + msToUs(middleMsOf(run.scenario.day))
  const served = [...run.traces.values()].filter(trace => trace.ended !== null && isServed(run, trace))
  const parts = struckPartsOf(run)
  const struck = served.filter(({ request }) =>
    request.allSteps.some(({ at, target }) => parts.includes(at) || parts.includes(target)),
  )
  const traces = struck.length > 0 ? struck : served
  const most = traces.reduce((count, { request }) => Math.max(count, request.allSteps.length), 0)
  const longest = traces.filter(({ request }) => request.allSteps.length === most)
  return longest.find(({ sent }) => sent.atUs >= middleUs) ?? longest.at(-1)
}

/** A burst is sent at once, but takes a while to pile up at a part. This finds its peak within the first second. */
const peakMsOf = (run: DesignRun, part: Part, openingUs: number): number => {
  const moments = Array.from({ length: 1000 / MOMENT_GRAIN_MS - 1 }, (_, index) => (index + 1) * MOMENT_GRAIN_MS)
  return maxBy(moments, ms => backlogAt(run, part, openingUs + msToUs(ms)) ?? 0) as number
}

/** Just after the harmed request was sent, or else the middle of the fault. */
const momentMsOf = (run: DesignRun, excerpt: Excerpt | undefined): number => {
  const { day } = run.scenario
  const openingUs = openingUsOf(run.plan)
  const ms = excerpt?.harm ? (excerpt.harm.trace.sent.atUs - openingUs) / 1000 : middleMsOf(day)
  const nextMs = MOMENT_GRAIN_MS * Math.floor(ms / MOMENT_GRAIN_MS + 1)
  const peakMs = day.burst && excerpt?.cause ? peakMsOf(run, excerpt.cause.part, openingUs) : 0
  return Math.min((run.trafficEndUs - openingUs) / 1000, Math.max(nextMs, peakMs))
}

/** When the harmed request was sent. If the harm is a failure, it is when the first request to fail was. */
const blamedFromUsOf = ({ run, breach, participants: [{ trace }] }: Excerpt): number => {
  const firstFailure = breach ? undefined : run.traces.values().find(each => !isServed(run, each))
  return Math.min(trace.sent.atUs, firstFailure?.sent.atUs ?? Infinity)
}

const requestPicturesOf = (excerpt: Excerpt): DayPictures['request'] => {
  const story = storyOf(excerpt)
  return { story, sequence: sequenceOf(excerpt, story) }
}

/** `earlier` saves running the day again if it is of the same scenario. */
export function* picturesOf(
  plan: DesignPlan,
  result: DayResult,
  cause: DayCause | undefined,
  earlier?: DayPictures,
): Sliced<DayPictures> {
  const { scenario } = cause ?? result
  const run = earlier?.run.scenario === scenario ? earlier.run : yield* runScenario(plan, scenario)
  const subject = cause ? findHarm(run, cause) : ordinaryRequestOf(run)
  yield
  const excerpt = subject && excerptOf(run, subject)
  const request = excerpt ? requestPicturesOf(excerpt) : null
  const highlight = excerpt && { excerpt, blamedFromUs: blamedFromUsOf(excerpt) }
  const systemAt = (atUs: number, showsPath: boolean): SystemShape =>
    daySystemOf(run, atUs, highlight && { ...highlight, showsPath })
  return {
    run,
    chart: dayChartOf(run, excerpt),
    momentMs: momentMsOf(run, excerpt),
    request,
    systemAt: ms => {
      const atUs = openingUsOf(plan) + msToUs(ms)
      const system = systemAt(atUs, false)
      return { ...system, loadCaption: `at ${ms / 1000} s`, finding: excerpt && findingOf(excerpt, system, atUs) }
    },
    systemAtRow: index => {
      const rows = request?.sequence.rows ?? []
      const atUs = rows[Math.min(index, rows.length - 1)]?.atUs ?? 0
      // The row for a gap says `end` instead of a time, so the caption takes the first row of the same instant.
      return { ...systemAt(atUs, true), loadCaption: `at ${rows.find(row => row.atUs === atUs)?.time}` }
    },
  }
}
