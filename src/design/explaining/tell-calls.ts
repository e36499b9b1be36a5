// The calls of one customer's request, as moments of a story.
import { msToUs } from '#/engine/kernel/time.ts'
import { DECLINED, NOTE_TEXTS } from '#/engine/kernel/trace-texts.ts'
import type { StaleRead } from '../judging/harm.ts'
import { isAimed } from '../reading/demands.ts'
import { leavesSomething } from '../reading/effects.ts'
import { primaryWordOf } from '../reading/parts.ts'
import { distanceMsOf, isReadOnly } from '../reading/plan.ts'
import { type Step, stopsIfDone } from '../reading/steps.ts'
import { isUncountedDelivery } from '../running/jobs.ts'
import { wasOutAt } from '../running/observations.ts'
import { copiesOf, idsInCall } from '../running/records.ts'
import { type RefusedCall, refusalsOf } from '../running/refusals.ts'
import {
  answerOf,
  arrivedLate,
  noteOf,
  outcomeOf,
  outputOf,
  type Span,
  wasAccepted,
  wasRedirected,
  wasRefused,
} from '../running/spans.ts'
import { NOTABLE_US } from './direct-causes.ts'
import { type Excerpt, letterOf } from './excerpt.ts'
import {
  jobNameOf,
  MESSAGE_NAMES,
  momentAt,
  nameAndPlaceOf,
  nameOf,
  nameOfAwaited,
  type Perspective,
  type StoryMoment,
  tellJourney,
  tellValue,
  triesOf,
} from './perspective.ts'
import { tellCopies } from './tell-copies.ts'
import { tellNote } from './tell-notes.ts'
import { tellSending } from './tell-sending.ts'

const tellLoss = (perspective: Perspective, span: Span, leg: 'request' | 'answer'): string | null => {
  const { loss, kind } = span
  if (loss?.leg !== leg || span.from === span.to) return null
  const [from, to] = leg === 'request' ? [span.from, span.to] : [span.to, span.from]
  const [sender, receiver] = [nameOf(perspective, from), nameOf(perspective, to)]
  if (loss.reason === 'receiver-down') {
    if (leg === 'answer') return kind === 'delivery' ? `${receiver} is down, and misses the acknowledgement` : null
    // What waited in the inbox of a frozen machine is lost when it crashes, and that crash is told.
    if (span.arrived !== null) return null
    if (kind === 'delivery')
      return `${receiver} is down, and never gets it${isUncountedDelivery(span) ? ', so the delivery does not count' : ''}`
    return `${sender} tries ${receiver}, which ${wasRefused(span) ? 'refuses the connection' : 'is down'}`
  }
  if (loss.reason === 'cut')
    return `${nameAndPlaceOf(perspective, from)} cannot reach ${nameAndPlaceOf(perspective, to)}`
  if (from.part.kind === 'clients') return `${sender}'s request is lost on the way`
  return `The ${MESSAGE_NAMES[kind][leg]} from ${sender} to ${receiver} is lost`
}

/** For a database's answer to a read. It says why if the answer lacks the write that the stale read missed. */
const tellQueryAnswer = (perspective: Perspective, span: Span, step: Step, { missed }: StaleRead): string | null => {
  const { excerpt, trace } = perspective
  const value = tellValue(excerpt, step, outputOf(span))
  if (value === null || span.answer === null) return null
  const text = `${nameOf(perspective, span.to)} sends ${nameOf(perspective, span.from)} ${value}`
  const answeredIndex = span.answer.sent.index
  const copies = copiesOf(missed, step)
  const writtenIndex = copies[0]?.index ?? Infinity
  const hasWrite = copies.some(({ machine, index }) => machine === span.to && index < answeredIndex)
  if (writtenIndex < answeredIndex && !hasWrite) {
    const writer = excerpt.participants.find(participant => participant.trace === missed)?.customer
    return `${text}, because ${missed === trace ? 'the' : `${writer}'s`} ${missed.request.name} has not reached it`
  }
  const isOvertaken = answeredIndex < writtenIndex && writtenIndex < (span.returned?.index ?? 0)
  return isOvertaken ? `${text}, but the answer is slow` : text
}

const tellAnswer = (perspective: Perspective, span: Span): string | null => {
  const { to, step, call, kind, answer, children, notes } = span
  const { excerpt } = perspective
  const server = nameOf(perspective, to)
  if (answer === null || wasRefused(span)) return null
  if (kind === 'delivery') return `${server} acknowledges ${jobNameOf(perspective)}`
  if (answer.result.outcome === 'redirect')
    return answer.result.to === null ? `${server} knows no ${primaryWordOf(to.part)}` : null
  const hasNoServer = to.part.kind === 'balancer' && children.length === 0 && notes.length === 0
  if (hasNoServer && answerOf(span) === 'failed') return `${server} has no healthy server, and answers with an error`
  if (step === null || answerOf(span) !== 'ok') return null
  if (step.action === 'invoke' && to.part === step.target)
    return excerpt.promisedNames.includes(step.name)
      ? `${server} ${step.undoes ? 'has undone' : 'finishes'} the ${step.name}`
      : null
  if (call.kind !== 'read') return null
  if (stopsIfDone(step) && to.part === step.at && outputOf(span) === null)
    return `${server} has no ${step.name} ${letterOf(excerpt, idsInCall(span)[0])}`
  return to.part.kind === 'database' && excerpt.harm?.kind === 'stale-read'
    ? tellQueryAnswer(perspective, span, step, excerpt.harm)
    : null
}

const tellTimeout = (perspective: Perspective, span: Span): string | null => {
  const { from, to, kind, timedOut, arrived, answer } = span
  if (timedOut === null || from.part.kind === 'clients' || from.part.kind === 'balancer') return null
  const caller = nameOf(perspective, from)
  if (kind === 'delivery')
    return noteOf(span, NOTE_TEXTS.deadLetter)
      ? `${caller} has no acknowledgement, and moves the job to the dead-letter queue`
      : `${caller} has no acknowledgement in time`
  // A cache that is up keeps its callers waiting only while it waits for its database.
  const { run } = perspective.excerpt
  const isPassedOn = arrived !== null && answer === null && !wasOutAt(run, to, timedOut.atUs)
  return `${caller} stops waiting for ${nameOfAwaited(run.plan, to.part, isPassedOn)}`
}

/** Whether an aimed fault delayed the call. On a day with traffic, the slowness of its sender is told instead. */
const wasHeldUp = ({ run: { plan, scenario } }: Excerpt, { from, to, sent, arrived }: Span): boolean =>
  isAimed(scenario.day) && (arrived ?? sent).atUs - sent.atUs - msToUs(distanceMsOf(plan, from, to)) > NOTABLE_US

/** Whether an app server went on with this answer, although it came after the timeout. */
const wasAcceptedLate = (perspective: Perspective, span: Span): boolean => {
  const { from, timedOut, returned, parent } = span
  if (timedOut === null || returned === null || from.part.kind !== 'app' || !wasAccepted(span)) return false
  const hadEarlierAnswer = triesOf(perspective, span).some(
    other => outcomeOf(other) === 'ok' && (other.returned?.index ?? 0) < returned.index,
  )
  return !hadEarlierAnswer && (parent?.finished?.index ?? 0) >= returned.index
}

const tellSpan = (perspective: Perspective, span: Span): readonly StoryMoment[] => {
  const { from, to, sent, arrived, answer } = span
  const message = MESSAGE_NAMES[span.kind].request
  const callee = nameOf(perspective, to)
  const isHeldUp = wasHeldUp(perspective.excerpt, span)
  return [
    ...momentAt(sent, tellSending(perspective, span)),
    ...momentAt(sent, tellJourney(perspective, from, 'asks', to)),
    ...(isHeldUp ? momentAt(sent, `The ${message} is held up on its way to ${callee}`) : []),
    ...(isHeldUp || arrivedLate(span) ? momentAt(arrived, `The delayed ${message} reaches ${callee}`) : []),
    ...span.notes.flatMap(note => momentAt(note, tellNote(perspective, span, note))),
    ...momentAt(answer?.sent, tellAnswer(perspective, span)),
    ...(wasRedirected(span) ? [] : momentAt(answer?.sent, tellJourney(perspective, to, 'answers', from))),
    ...momentAt(span.loss, tellLoss(perspective, span, 'request')),
    ...(wasAcceptedLate(perspective, span) ? momentAt(span.returned, `${from.id} gets the late answer after all`) : []),
  ]
}

const tellRefusal = (refusal: RefusedCall | undefined): string =>
  refusal?.kind === 'declined' ? `the ${refusal.step.name} was declined` : `no ${refusal?.step.name ?? 'item'} is left`

const tellOutcome = ({ customer, trace, spans }: Perspective): string => {
  const { op, request, wasAbandoned } = trace
  if (op.outcome !== 'ok') {
    const lastTry = spans.findLast(({ parent }) => parent === null)
    const text = `${customer} ${lastTry?.timedOut || lastTry?.returned === null ? 'gives up' : 'gets an error'}`
    return wasAbandoned ? `${text}, and closes the app without a retry` : text
  }
  if (op.output === DECLINED) return `${customer} is told that ${tellRefusal(refusalsOf(trace).at(-1))}`
  if (isReadOnly(request)) return `${customer} gets the ${request.name}`
  return `${customer} gets ${request.allSteps.some(leavesSomething) ? 'a confirmation' : 'an answer'}`
}

/** Sentences about one event keep this order, so a timeout precedes its retry, and a write its lost answer. */
export const tellCalls = (perspective: Perspective): readonly StoryMoment[] => [
  ...perspective.spans.flatMap(span => momentAt(span.timedOut, tellTimeout(perspective, span))),
  ...perspective.spans.flatMap(span => tellSpan(perspective, span)),
  ...tellCopies(perspective),
  ...perspective.spans.flatMap(span => momentAt(span.loss, tellLoss(perspective, span, 'answer'))),
  ...momentAt(perspective.trace.ended, tellOutcome(perspective)),
]
