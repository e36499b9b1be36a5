// Chooses the calls of a request that its story tells.
import { groupBy } from '#/engine/kernel/group-by.ts'
import { NOTE_TEXTS } from '#/engine/kernel/trace-texts.ts'
import type { Breach } from '../judging/harm.ts'
import { flatten, isGroup, stockOf, stopsIfDone } from '../reading/steps.ts'
import { jobsOf } from '../running/jobs.ts'
import { membersOf } from '../running/records.ts'
import type { RequestTrace, Span } from '../running/spans.ts'
import { answerOf, chainTo, endUsOf, noteOf, outcomeOf, rootsOf, wasRedirected } from '../running/spans.ts'
import type { Diagnosis } from './diagnosis.ts'

/** The story of a longer request leaves out the steps that went well and that its harm does not involve. */
const MAX_STEPS_TOLD = 3
/** A step that took this share of a failed request's time is told, although it went well. */
const NOTABLE_SHARE = 0.1
/** This many tries or deliveries with an effect are enough to show that the effect repeats. */
const MAX_EFFECTS_TOLD = 2

/** A request, with all that decides which of its calls are told. */
interface Focus {
  readonly trace: RequestTrace
  /** Whether the story is about this request. */
  readonly isMain: boolean
  readonly breach: Breach | null
  readonly cause: Diagnosis | null
  readonly promisedNames: readonly string[]
  readonly untilUs: number
}

const wentWell = (span: Span): boolean =>
  (wasRedirected(span) || (outcomeOf(span) === 'ok' && span.timedOut === null)) &&
  !span.notes.some(({ text }) => text === NOTE_TEXTS.stepFails || text === NOTE_TEXTS.stopsEarly) &&
  (span.to.part.kind === 'queue' || span.children.every(wentWell))

/** With `names`, only the effects of those steps count. */
const hadEffect = (span: Span, names: readonly string[] | null): boolean => {
  const { step, to, children } = span
  const isFinished =
    answerOf(span) === 'ok' && (to.part.kind === 'queue' || (step?.action === 'invoke' && names !== null))
  const counts =
    names === null || (step !== null && [step, ...membersOf(step)].some(({ name }) => names.includes(name)))
  return (
    (counts && (isFinished || noteOf(span, NOTE_TEXTS.applied) !== undefined)) ||
    children.some(child => hadEffect(child, names))
  )
}

/** Whether it leads to the call at which things went wrong, or to the query whose answer that call got. */
const isBlamed = ({ cause }: Focus, span: Span): boolean =>
  [cause?.span, cause?.span?.source].some(blamed => blamed && chainTo(blamed).includes(span))

/** The first try, the last, and those in between that had an effect or are to blame. */
const triesToTell = (focus: Focus, tries: readonly Span[]): readonly Span[] => {
  const retriesOf = (spans: readonly Span[]): readonly number[] => [...new Set(spans.map(({ retry }) => retry))]
  const names = focus.breach?.kind === 'repeat' ? focus.promisedNames : null
  const told = [
    0,
    Math.max(...retriesOf(tries)),
    ...retriesOf(tries.filter(span => hadEffect(span, names))).slice(0, MAX_EFFECTS_TOLD),
    ...retriesOf(tries.filter(span => isBlamed(focus, span))),
  ]
  return tries.filter(({ retry }) => told.includes(retry))
}

const wasAnsweredWithoutBreach = ({ breach, trace }: Focus): boolean => breach === null && trace.op.outcome === 'ok'

const isAboutUnfinishedJob = (focus: Focus): boolean =>
  wasAnsweredWithoutBreach(focus) && jobsOf(focus.trace).some(({ done }) => done === null)

/** Whether a promise about what requests do was broken. Unlike a stale read, that shows only when all work is over. */
export const isAboutEffects = (breach: Breach | null): boolean => breach !== null && breach.kind !== 'stale-read'

const tellsEveryStep = (focus: Focus): boolean => {
  const { trace, isMain, breach } = focus
  const isShort = trace.request.allSteps.filter(step => !isGroup(step)).length <= MAX_STEPS_TOLD
  return isMain && isShort && !isAboutEffects(breach) && !isAboutUnfinishedJob(focus)
}

/** Whether a call is an undo, or could be undone in a request in which some undo ran. */
const isPartOfUndoing = ({ trace }: Focus, { step }: Span): boolean =>
  Boolean(step?.undoes || (step?.undo && trace.spans.some(other => other.step?.undoes)))

const tookLong = (focus: Focus, span: Span): boolean => {
  const { breach, trace, untilUs } = focus
  const totalUs = (trace.ended?.atUs ?? untilUs) - trace.sent.atUs
  return !breach && !isAboutUnfinishedJob(focus) && endUsOf(span) - span.sent.atUs > NOTABLE_SHARE * totalUs
}

const hasPromisedStep = ({ breach, promisedNames }: Focus, { step }: Span): boolean =>
  step !== null &&
  flatten([step]).some(
    ({ name, action }) => promisedNames.includes(name) && (action !== 'read' || breach?.kind === 'stale-read'),
  )

const hasBlamedStep = ({ breach, cause, trace }: Focus, span: Span): boolean => {
  if (span.step === null) return false
  // The record of a `stopIfDone` explains what a repeat finds.
  const guards = trace.request.allSteps.filter(
    step => stopsIfDone(step) && (breach?.kind === 'repeat' || step === cause?.step),
  )
  return flatten([span.step]).some(step => step === cause?.step || guards.some(({ name }) => name === step.name))
}

const hasBlamedJob = (focus: Focus, { step }: Span): boolean =>
  jobsOf(focus.trace).some(job => job.step === step && (job.done === null || wasAnsweredWithoutBreach(focus)))

const foundNoneLeft = ({ step, parent }: Span): boolean =>
  step !== null &&
  flatten([step]).some(each => stockOf(each) !== null) &&
  parent?.notes.some(({ data }) => data.left === 0) === true

const matters = (focus: Focus, span: Span): boolean =>
  isBlamed(focus, span) ||
  !wentWell(span) ||
  isPartOfUndoing(focus, span) ||
  tookLong(focus, span) ||
  hasPromisedStep(focus, span) ||
  hasBlamedStep(focus, span) ||
  hasBlamedJob(focus, span) ||
  foundNoneLeft(span)

/** Whether it is a delivery to another app of a topic, which has nothing to do with the broken promise. */
const isUnrelatedDelivery = (focus: Focus, span: Span): boolean =>
  span.from.part.kind === 'queue' &&
  span.from.part.consumers.length > 1 &&
  focus.breach !== null &&
  wentWell(span) &&
  !span.children.some(child => matters(focus, child))

/** The calls that were made while serving one, with the tries of a step or the deliveries of a job in one group. */
const triesWithin = ({ children }: Span): readonly (readonly Span[])[] => [
  ...groupBy(children, ({ kind, step, call, from }) => {
    if (kind === 'delivery') return call.id
    return from.part.kind === 'relay' ? call : step
  }).values(),
]

const withInnerCallsToTell = (focus: Focus, span: Span): readonly Span[] => {
  const isPromisedCall = span.step?.action === 'invoke' && focus.promisedNames.includes(span.step.name)
  const tellsAll = span.to.part.kind !== 'app' || isPromisedCall || tellsEveryStep(focus)
  const told = triesWithin(span)
    .filter(tries => tellsAll || tries.some(each => matters(focus, each)))
    .filter(tries => !tries.every(each => isUnrelatedDelivery(focus, each)))
    .map(tries => tries.filter(({ sent }) => sent.atUs <= focus.untilUs))
    .flatMap(tries => triesToTell(focus, tries))
  return [span, ...told.flatMap(child => withInnerCallsToTell(focus, child))]
}

/** In the order in which they were sent. */
export const callsToTell = (focus: Focus): readonly Span[] =>
  rootsOf(focus.trace)
    .flatMap(root => withInnerCallsToTell(focus, root))
    .sort((a, b) => a.sent.index - b.sent.index)
