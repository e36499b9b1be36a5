// Why a request was not served. The cause is the deepest failure on its critical path that nothing handled. If the time
// ran out before anything failed, it is whatever took the most time on that path. The evidence is the spans, and what
// the run recorded of its machines and links.
//
// The functions call each other, because a failure can come from a slow call, a slow call from busy workers, and busy
// workers from another failure.

import { maxBy } from '#/engine/kernel/sum.ts'
import { msToUs } from '#/engine/kernel/time.ts'
import { NOTE_TEXTS } from '#/engine/kernel/trace-texts.ts'
import type { Machine, Part } from '../reading/parts.ts'
import { findStep } from '../reading/plan.ts'
import { handlesFailure, type Step } from '../reading/steps.ts'
import { type Period, spansToPart, wasOut } from '../running/observations.ts'
import type { DesignRun } from '../running/run-scenario.ts'
import type { RequestTrace, Span } from '../running/spans.ts'
import { answerOf, endUsOf, noteOf, notesOf, stampOf, wasRedirected, wasRefused } from '../running/spans.ts'
import type { BackgroundFact, Diagnosis } from './diagnosis.ts'
import {
  causeAtDatabase,
  causeOfEmptyPool,
  causeOfLoss,
  causeOfMissingPrimary,
  causeOfOutage,
  isRetryStorm,
  NOTABLE_US,
  SLOW_FACTOR,
} from './direct-causes.ts'
import { costliestCause, costsAtDatabase, type TimeCost, travelCosts, usualCost } from './direct-costs.ts'
import type { Mechanism } from './mechanisms.ts'
import { computingUsOf, type WorkerTime, wasAnsweredBy, workerTimeOf } from './worker-time.ts'

interface Inquiry {
  readonly run: DesignRun
  /** The servers whose busy workers led here. Apps can wait for each other's workers in a circle. */
  readonly examined?: readonly Machine[]
}

const OUTAGES: readonly Mechanism[] = [
  'machine-down',
  'no-primary',
  'no-majority',
  'replica-missing',
  'replica-cut-off',
  'partitioned',
  'errors',
]
const SLOWNESS: readonly Mechanism[] = ['slow-provider', 'slowed', 'no-answer', 'too-far']

/** If a request can do without a call, the cause is that it waits for that call, and not whatever delays the call. */
const blameWaitIfOptional = ({ step, from }: Span, cause: Diagnosis): Diagnosis => {
  const isHandled = step?.runner === from.part && handlesFailure(step)
  const isWaiting = [...OUTAGES, 'slow-provider', 'slowed', 'message-lost'].includes(cause.mechanism)
  return isHandled && isWaiting ? { ...cause, mechanism: 'slow-optional', part: step.target, step } : cause
}

const isSlowed = (span: Span): boolean =>
  'takesMs' in span.to.part && computingUsOf(span) > SLOW_FACTOR * msToUs(span.to.part.takesMs) + NOTABLE_US

/** Follows the critical path backwards from `untilUs`. The pause before a retry is charged to the try that failed. */
const costsOfCalls = (inquiry: Inquiry, calls: readonly Span[], untilUs: number): readonly TimeCost[] => {
  const costs: TimeCost[] = []
  for (let toUs = untilUs; ;) {
    const earlier = calls.filter(({ sent }) => sent.atUs < toUs)
    const call = maxBy(earlier.reverse(), each => Math.min(toUs, endUsOf(each)))
    if (call === undefined) return costs
    const endUs = Math.min(toUs, endUsOf(call))
    const hasFailed = endUsOf(call) <= toUs && !wasAnsweredBy(call, toUs)
    const own = hasFailed
      ? [{ cause: blame(inquiry, call, endUs), us: toUs - call.sent.atUs }]
      : costsOf(inquiry, call, endUs)
    costs.push(...own.map(({ cause, us }) => ({ cause: blameWaitIfOptional(call, cause), us })))
    toUs = call.sent.atUs
  }
}

const costsAtApp = (inquiry: Inquiry, span: Span, { fromUs, toUs }: Period): readonly TimeCost[] => {
  const startUs = Math.min(span.started?.atUs ?? toUs, toUs)
  const computingUs = Math.min(computingUsOf(span), toUs - startUs)
  const { part } = span.to
  return [
    ...(startUs > fromUs ? [{ cause: causeOfWait(inquiry, span.to, span, startUs), us: startUs - fromUs }] : []),
    isSlowed(span)
      ? { cause: { mechanism: 'slowed', part, span }, us: computingUs }
      : usualCost({ mechanism: 'no-answer', part, span }, computingUs),
    ...costsOfCalls(inquiry, span.children, toUs),
  ]
}

/** A cache that joins a miss to a query under way waits for that query, which is another request's. */
const awaitedCallsOf = (span: Span): readonly Span[] =>
  span.source && noteOf(span, NOTE_TEXTS.coalesced) ? [span.source] : span.children

const costsInside = (inquiry: Inquiry, span: Span, period: Period): readonly TimeCost[] => {
  const { run } = inquiry
  const { part } = span.to
  const us = period.toUs - period.fromUs
  if (wasOut(run, span.to, period)) return [{ cause: causeOfOutage(run, span.to, period, span), us }]
  if (part.kind === 'app') return costsAtApp(inquiry, span, period)
  if (part.kind === 'provider') {
    const cause: Diagnosis = { mechanism: 'slow-provider', part, span }
    return [isSlowed(span) ? { cause, us } : usualCost(cause, us)]
  }
  if (part.kind === 'database' || part.kind === 'queue') return costsAtDatabase(run, span, period)
  return costsOfCalls(inquiry, awaitedCallsOf(span), period.toUs)
}

/** Where the time of a call went, up to `untilUs`. */
const costsOf = (inquiry: Inquiry, span: Span, untilUs: number): readonly TimeCost[] => {
  const { run } = inquiry
  const { sent, arrived, answer, returned, loss, from, to } = span
  if (loss !== null && (loss.leg === 'request' || (loss.atUs <= untilUs && loss.reason !== 'receiver-down'))) {
    const period = { fromUs: sent.atUs, toUs: Math.max(loss.atUs, untilUs) }
    const cause = loss.reason === 'receiver-down' ? causeOfOutage(run, to, period, span) : causeOfLoss(span)
    return [{ cause, us: untilUs - sent.atUs }]
  }
  const arrivedUs = arrived?.atUs ?? Infinity
  const there = travelCosts(run, span, from, arrivedUs - sent.atUs, Math.min(arrivedUs, untilUs) - sent.atUs)
  if (arrivedUs >= untilUs) return there
  const answeredUs = Math.min(answer?.sent.atUs ?? Infinity, untilUs)
  const backUs = (returned?.atUs ?? answeredUs) - answeredUs
  const back = answeredUs < untilUs ? travelCosts(run, span, to, backUs, Math.min(backUs, untilUs - answeredUs)) : []
  return [...there, ...costsInside(inquiry, span, { fromUs: arrivedUs, toUs: answeredUs }), ...back]
}

const waitUsOf = (span: Span): number => (Number.isFinite(endUsOf(span)) ? endUsOf(span) - span.sent.atUs : 0)

/** The try that best shows why they all failed. It prefers a long one, and one that reached its machine. */
const decisiveTryOf = (tries: readonly Span[]): Span | undefined => {
  const longestUs = Math.max(...tries.map(waitUsOf))
  const long = tries.filter(span => 2 * waitUsOf(span) >= longestUs)
  const reached = tries.filter(span => !wasRefused(span) && !wasRedirected(span) && span.loss?.leg !== 'request')
  const isFar = ({ from, to }: Span): boolean => from.place !== to.place
  return long.findLast(span => reached.includes(span) || !isFar(span)) ?? reached.at(-1) ?? long.at(-1)
}

const causeOfOpenBreaker = (inquiry: Inquiry, served: Span, { at }: Step, atUs: number): Diagnosis => {
  const { run } = inquiry
  const ended = spansToPart(run, at).filter(span => span.from === served.to && endUsOf(span) <= atUs)
  const last = maxBy(ended, endUsOf)
  const next = at.machines.flatMap(machine => run.spansTo.get(machine)?.find(({ sent }) => sent.atUs > atUs) ?? [])
  const hasRecovered = next.length > 0 && next.every(span => wasAnsweredBy(span, Infinity))
  return last && !hasRecovered
    ? blame(inquiry, last, endUsOf(last))
    : { mechanism: 'breaker-open', part: at, span: served }
}

/** For a call on which an app server gave up. If a step and its fallback both failed, the fallback is to blame. */
const causeOfGivingUp = (inquiry: Inquiry, span: Span): Diagnosis | undefined => {
  const { run } = inquiry
  const excused = notesOf(span, NOTE_TEXTS.goesWithout).map(({ data }) => data.step)
  const failure = notesOf(span, NOTE_TEXTS.stepFails).findLast(({ data }) => !excused.includes(data.step))
  const step = findStep(run.plan, failure?.data.step)
  if (failure === undefined || step === undefined) return undefined
  const decisive = decisiveTryOf(span.children.filter(child => child.step === step))
  return decisive ? blame(inquiry, decisive, endUsOf(decisive)) : causeOfOpenBreaker(inquiry, span, step, failure.atUs)
}

/** Undefined unless the callee had failed the call by `toUs`. */
const causeOfFailure = (inquiry: Inquiry, span: Span, toUs: number): Diagnosis | undefined => {
  const { run } = inquiry
  const { to, finished, arrived, loss } = span
  if (finished === null || arrived === null || finished.atUs > toUs) return undefined
  if (noteOf(span, NOTE_TEXTS.errs)) return { mechanism: 'errors', part: to.part, span }
  if (noteOf(span, NOTE_TEXTS.queueFull)) return causeOfWait(inquiry, to, span, finished.atUs)
  const gaveUp = noteOf(span, NOTE_TEXTS.gaveUp)
  const failedStep = gaveUp && causeOfGivingUp(inquiry, span)
  if (failedStep) return failedStep
  if (wasRedirected(span) && loss !== null && loss.reason !== 'receiver-down') return causeOfLoss(span)
  if (answerOf(span) !== 'failed') return undefined
  const period = { fromUs: arrived.atUs, toUs }
  if (to.part.kind === 'database')
    return causeAtDatabase(run, span, to.part, period) ?? causeOfMissingPrimary(run, to.part, period, span)
  if (gaveUp) return undefined
  const passedOn = decisiveTryOf(awaitedCallsOf(span))
  return passedOn ? blame(inquiry, passedOn, Math.min(toUs, endUsOf(passedOn))) : causeOfEmptyPool(run, span)
}

/** Why a call had brought no usable answer by `untilUs`. */
export const blame = (inquiry: Inquiry, span: Span, untilUs: number): Diagnosis =>
  causeOfFailure(inquiry, span, untilUs) ??
  costliestCause(costsOf(inquiry, span, untilUs)) ?? { mechanism: 'no-answer', part: span.to.part, span }

export const blameTries = (run: DesignRun, tries: readonly Span[], untilUs: number): Diagnosis | undefined => {
  const decisive = decisiveTryOf(tries.filter(({ sent }) => sent.atUs <= untilUs))
  return decisive && blame({ run }, decisive, Math.min(untilUs, endUsOf(decisive)))
}

export const blameTime = (run: DesignRun, calls: readonly Span[], untilUs: number): Diagnosis | undefined =>
  costliestCause(costsOfCalls({ run }, calls, untilUs))

/** A wait below this share of the computing time takes little of an app server's capacity. */
const NOTABLE_WAIT = 0.25

const needs = ({ request }: RequestTrace, part: Part): boolean =>
  request.allSteps.some(step => step.isAwaited && (step.at === part || step.target === part))

/** For the failed call of another request. An outage is left out, because the story tells of it anyway. */
const backgroundOf = ({ mechanism, span }: Diagnosis): readonly BackgroundFact[] => {
  if (mechanism === 'errors' && span?.finished) return [{ ...stampOf(span.finished), kind: 'error', call: span }]
  if (mechanism === 'message-lost' && span?.loss) return [{ ...stampOf(span.loss), kind: 'lost-message', call: span }]
  return []
}

/** A request that is sent this soon after a fault still counts among its victims. */
const AFTERMATH_US = 2_000_000

/** Whether a lost `call` still held its worker when `waiting` was sent, although its fault was long over. */
const outlivesItsFault = (run: DesignRun, call: Span, { mechanism, span }: Diagnosis, waiting: Span): boolean => {
  const { loss, to } = span ?? call
  const sinceUs = waiting.sent.atUs - AFTERMATH_US
  if (!loss || loss.atUs > sinceUs || endUsOf(call) < waiting.sent.atUs) return false
  if (mechanism === 'machine-down') return !wasOut(run, to, { fromUs: sinceUs, toUs: waiting.sent.atUs })
  return (
    mechanism === 'partitioned' &&
    run.cuts.some(({ healed }) => healed && healed.atUs > loss.atUs && healed.atUs <= sinceUs)
  )
}

/**
 * For a call that found no free worker, while most workers were waiting for one part. The busy workers are the cause
 * only if that part is slow by nature, or if this request does not need it. Otherwise they are a symptom.
 */
const causeOfBlockage = (
  inquiry: Inquiry,
  server: Machine,
  span: Span,
  atUs: number,
  { computingUs, longestWait: wait }: WorkerTime,
): Diagnosis | null => {
  if (wait === undefined || wait.us <= NOTABLE_WAIT * computingUs) return null
  const { run, examined = [] } = inquiry
  if (examined.includes(server))
    return { mechanism: 'workers-blocked', part: server.part, span, specialCase: { kind: 'circular-wait', server } }
  const { call, perCallUs } = wait
  const deeper = { run, examined: [...examined, server] }
  const cause = blameWaitIfOptional(call, blame(deeper, call, Math.min(endUsOf(call), run.endUs)))
  const { mechanism, part } = cause
  const background = cause.background ?? (cause.span?.trace === span.trace ? [] : backgroundOf(cause))
  const blocked = { part, span, step: call.step }
  if (outlivesItsFault(run, call, cause, span)) return { ...blocked, mechanism: 'long-timeout' }
  if (OUTAGES.includes(mechanism))
    return { ...blocked, mechanism: needs(span.trace, part) ? mechanism : 'outage-spreads', background }
  if (!SLOWNESS.includes(mechanism)) return { ...cause, background, span, step: cause.step ?? cause.span?.step }
  if (mechanism === 'no-answer' && part.kind === 'database' && part.capacity && call.call.kind === 'read') {
    const { index } = span.started ?? span.sent
    const fact: BackgroundFact = { atUs, index, kind: 'slow-reads', server, database: part, perReadUs: perCallUs }
    return { mechanism: 'slow-reads', part, span, background: [fact] }
  }
  return wait.us > computingUs && perCallUs > NOTABLE_US ? { ...blocked, mechanism: 'workers-blocked' } : null
}

/** Why a call found no free worker by `atUs`. */
export const causeOfWait = (inquiry: Inquiry, server: Machine, span: Span, atUs: number): Diagnosis => {
  const { run } = inquiry
  const { part } = server
  const workerTime = workerTimeOf(run, server, atUs)
  const blockage = causeOfBlockage(inquiry, server, span, atUs, workerTime)
  if (blockage) return blockage
  if (workerTime.served.some(isSlowed)) return { mechanism: 'slowed', part, span }
  if (noteOf(span, NOTE_TEXTS.queueFull)) return { mechanism: 'shed', part, span }
  return { mechanism: isRetryStorm(run, part, workerTime.served) ? 'retry-storm' : 'overloaded', part, span }
}
