// How many requests of a kind were served, and what that figure hides: retries, fallbacks, timeouts and delays.

import { groupBy } from '#/engine/kernel/group-by.ts'
import { lookup } from '#/engine/kernel/lookup.ts'
import { msToUs } from '#/engine/kernel/time.ts'
import { NOTE_TEXTS } from '#/engine/kernel/trace-texts.ts'
import { openingUsOf } from '../compiling/timing.ts'
import { CONFIRMED, type Day, derivedFaultOf } from '../reading/demands.ts'
import { hasJobs, requestOf } from '../reading/plan.ts'
import { isGroup, type Step } from '../reading/steps.ts'
import { isInJob, jobsOf } from '../running/jobs.ts'
import { notedSteps, tracesOf } from '../running/observations.ts'
import { refusalsOf } from '../running/refusals.ts'
import type { DesignRun } from '../running/run-scenario.ts'
import { callsFor, hasWorked, isConfirmed, type RequestTrace, rootsOf } from '../running/spans.ts'
import type { Shortfall } from './harm.ts'

export type RemarkKind =
  'retried' | 'retried-error' | 'degraded' | 'timed-out' | 'declined-later' | 'unfinished' | 'dead-letter'

/** Something that went wrong for `count` requests, which were served all the same. */
export interface Remark {
  readonly kind: RemarkKind
  readonly part: string
  readonly count: number
}

export interface Share {
  readonly request: string
  readonly sent: number
  readonly served: number
  /** Rounded down, so that a share never looks as if it met a limit that it misses. */
  readonly percent: number
  readonly passes: boolean
  /** The longest that a served request took until its last step was done. */
  readonly slowestMs: number
  /** The longest that a client waited for its answer. */
  readonly longestWaitMs: number
  /** These count as served, although they skip their later steps. */
  readonly soldOut: number
  readonly declined: number
  /** Served without an optional step, or by a fallback. */
  readonly degraded: number
  readonly remarks: readonly Remark[]
}

export interface ShareTally {
  readonly share: Share
  readonly failures: readonly Shortfall[]
}

export const withinMsOf = ({ withinMs }: Day, request: string): number | undefined =>
  typeof withinMs === 'object' ? lookup(withinMs, request) : withinMs

/** Undefined if the time limit is for the answer, or for all of the request. */
export const timedStepNameOf = ({ timedTo = {} }: Day, request: string): string | undefined => {
  const name = lookup(timedTo, request)
  return name === CONFIRMED ? undefined : name
}

const waitUsOf = ({ sent, ended }: RequestTrace): number => (ended?.atUs ?? Infinity) - sent.atUs

/** From sending an answered request to the end of its last step; Infinity if one of its jobs was never done. */
const durationUsOf = (trace: RequestTrace): number =>
  Math.max(
    waitUsOf(trace),
    ...(hasJobs(trace.request) ? jobsOf(trace) : []).map(({ done }) => (done?.atUs ?? Infinity) - trace.sent.atUs),
  )

const timedStepOf = (day: Day, { request }: RequestTrace): Step | undefined => {
  const name = timedStepNameOf(day, request.name)
  return name === undefined ? undefined : request.allSteps.find(step => step.name === name && !isGroup(step))
}

/** The time that the day's limit applies to. */
const timedUsOf = (day: Day, trace: RequestTrace): number => {
  if (lookup(day.timedTo ?? {}, trace.request.name) === CONFIRMED) return waitUsOf(trace)
  const step = timedStepOf(day, trace)
  if (step === undefined) return durationUsOf(trace)
  const doneUs = callsFor(trace, step).flatMap(call => (call.answer && hasWorked(call) ? call.answer.sent.atUs : []))
  return Math.min(...doneUs) - trace.sent.atUs
}

/** The steps that failed, and that a request went on without. */
export const skippedStepsOf = (run: DesignRun, trace: RequestTrace): readonly Step[] =>
  notedSteps(run, trace, NOTE_TEXTS.goesWithout, NOTE_TEXTS.fallsBack)

/** A group of steps is blamed on the part that its first member calls. */
const partCalledBy = (step: Step): string => (step.at === step.runner ? (step.steps[0] ?? step) : step).at.name

const remarksOn = (run: DesignRun, trace: RequestTrace): readonly Omit<Remark, 'count'>[] => {
  const { request, op, spans } = trace
  const remarks: Omit<Remark, 'count'>[] = []
  const roots = rootsOf(trace)
  if (roots.some(({ retry }) => retry > 0))
    remarks.push({
      kind: roots.some(({ timedOut }) => timedOut) ? 'retried' : 'retried-error',
      part: request.clients.name,
    })
  for (const part of new Set(skippedStepsOf(run, trace).map(partCalledBy))) remarks.push({ kind: 'degraded', part })
  if (!hasJobs(trace.request)) return remarks
  const timeout = spans.find(
    span => span.kind === 'call' && span.timedOut && span.from.part.kind === 'app' && isInJob(span),
  )
  const decline = refusalsOf(trace).find(({ kind }) => kind === 'declined')
  const unfinished = jobsOf(trace).find(({ done }) => done === null)
  if (timeout) remarks.push({ kind: 'timed-out', part: timeout.to.part.name })
  if (decline && isConfirmed(op)) remarks.push({ kind: 'declined-later', part: decline.part.name })
  if (unfinished)
    remarks.push({ kind: unfinished.deadLetter ? 'dead-letter' : 'unfinished', part: unfinished.step.at.name })
  return remarks
}

/** A declined request has been served, whether its client hears of that at once or after a confirmation. */
export const isServed = ({ scenario }: DesignRun, trace: RequestTrace): boolean => {
  const withinMs = withinMsOf(scenario.day, trace.request.name)
  return trace.op.outcome === 'ok' && (withinMs === undefined || timedUsOf(scenario.day, trace) <= msToUs(withinMs))
}

const failureOf = ({ scenario: { day } }: DesignRun, trace: RequestTrace): Shortfall => {
  if (trace.op.outcome !== 'ok') return { kind: 'unserved', trace }
  const deadlineUs = trace.sent.atUs + msToUs(withinMsOf(day, trace.request.name) ?? 0)
  return { kind: 'late', trace, deadlineUs, step: timedStepOf(day, trace), tookUs: timedUsOf(day, trace) }
}

/** The requests this close to a gap in the traffic stand in for those that it leaves out. */
const GAP_MARGIN_US = 5_000_000

/** No requests are sent in the middle of a very long fault. They count as having fared like those around that gap. */
const percentOf = (run: DesignRun, request: string, traces: readonly RequestTrace[], served: number): number => {
  if (served === traces.length) return 100
  const { plan, scenario } = run
  const gap = derivedFaultOf(scenario.day)?.gap
  if (!gap) return (100 * served) / traces.length
  const [fromUs, toUs] = [openingUsOf(plan) + msToUs(gap.fromMs), openingUsOf(plan) + msToUs(gap.toMs)]
  const distanceUsOf = ({ sent }: RequestTrace): number => Math.max(fromUs - sent.atUs, sent.atUs - toUs)
  const marginUs = Math.max(GAP_MARGIN_US, Math.min(...traces.map(distanceUsOf)))
  const near = traces.filter(trace => distanceUsOf(trace) <= marginUs)
  const skipped = (requestOf(plan, request).perS * (gap.toMs - gap.fromMs)) / 1000
  const servedInGap = (skipped * near.filter(trace => isServed(run, trace)).length) / near.length
  return (100 * (served + servedInGap)) / (traces.length + skipped)
}

export const shareOf = (run: DesignRun, request: string, neededPercent: number): ShareTally => {
  const traces = tracesOf(run, request).filter(({ isCounted, ended }) => isCounted && ended !== null)
  const served = traces.filter(trace => isServed(run, trace))
  const failures = traces.filter(trace => !isServed(run, trace)).map(trace => failureOf(run, trace))
  const exactPercent = percentOf(run, request, traces, served.length)
  const remarks = served.flatMap(trace => remarksOn(run, trace))
  const refusals = served.map(trace => refusalsOf(trace)[0]?.kind)
  const share: Share = {
    request,
    sent: traces.length,
    served: served.length,
    percent: Math.floor(exactPercent),
    passes: exactPercent >= neededPercent,
    longestWaitMs: Math.max(0, ...served.map(waitUsOf)) / 1000,
    soldOut: refusals.filter(kind => kind === 'sold-out').length,
    declined: refusals.filter(kind => kind === 'declined').length,
    degraded: served.filter(trace => skippedStepsOf(run, trace).length > 0).length,
    slowestMs: Math.max(0, ...served.map(durationUsOf).filter(Number.isFinite)) / 1000,
    remarks: [...groupBy(remarks, ({ kind, part }) => `${kind} ${part}`).values()].map(group => ({
      ...group[0],
      count: group.length,
    })),
  }
  return { share, failures }
}
