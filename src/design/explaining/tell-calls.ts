// The calls of one customer's request, as moments of a story.
import { joinWithAnd } from '#/engine/kernel/join-words.ts'
import type { Json } from '#/engine/kernel/json.ts'
import { formatCount, withArticle } from '#/engine/kernel/plural.ts'
import { msToUs } from '#/engine/kernel/time.ts'
import { DECLINED, NOTE_TEXTS } from '#/engine/kernel/trace-texts.ts'
import type { StaleRead } from '../judging/harm.ts'
import { isAimed } from '../reading/demands.ts'
import { isQuery, leavesSomething } from '../reading/effects.ts'
import { type Part, primaryWordOf } from '../reading/parts.ts'
import { behind, type DesignPlan, distanceMsOf, findStep, isReadOnly } from '../reading/plan.ts'
import { isListStep, type Step, sendsKey, stopsIfDone } from '../reading/steps.ts'
import { isUncountedDelivery } from '../running/jobs.ts'
import { wasOutAt } from '../running/observations.ts'
import { copiesOf, idsInCall, membersOf } from '../running/records.ts'
import { type RefusedCall, refusalsOf } from '../running/refusals.ts'
import {
  answerOf,
  arrivedLate,
  noteOf,
  outcomeOf,
  outputOf,
  type Span,
  type SpanNote,
  wasAccepted,
  wasRedirected,
  wasRefused,
} from '../running/spans.ts'
import { NOTABLE_US } from './direct-causes.ts'
import { type Excerpt, letterOf, versionOf } from './excerpt.ts'
import { at, nameAndPlaceOf, nameOf, type Perspective, type StoryMoment, tellJourney } from './perspective.ts'
import { tellCopies } from './tell-copies.ts'

const MESSAGE_NAMES = {
  call: { request: 'request', answer: 'answer' },
  delivery: { request: 'job', answer: 'acknowledgement' },
}

const jobNameOf = ({ customer, excerpt }: Perspective): string =>
  excerpt.participants.length > 1 ? `${customer}'s job` : 'the job'

const nounOf = ({ action, name, at, steps }: Step): string => {
  if (action === 'enqueue') return `the job for ${at.called}`
  if (action === 'parallel') return 'the parallel steps'
  const isChange = action === 'write' || (action !== 'invoke' && steps[0]?.action === 'write')
  return isChange ? `the change of the ${name}` : `the ${name}`
}

/** All tries of the same step, or all deliveries of the same job. */
const triesOf = ({ trace }: Perspective, span: Span): readonly Span[] =>
  (span.parent?.children ?? trace.spans).filter(
    other => other.parent === span.parent && other.step === span.step && other.call.id === span.call.id,
  )

const tellLeftOut = (perspective: Perspective, span: Span): string => {
  const told = triesOf(perspective, span).findLast(
    other => other.sent.index < span.sent.index && perspective.spans.includes(other),
  )
  const count = span.retry - (told?.retry ?? 0) - 1
  return count > 0 ? `, after ${count} that ${count === 1 ? 'is' : 'are'} not shown` : ''
}

const puttingVerbOf = (span: Span): string => (answerOf(span) === 'ok' ? 'puts' : 'tries to put')

/** Completes `app1 asks the database ...`. */
const tellUndo = (customer: string, step: Step, undoName: string): string => {
  const { action, name } = step
  if (action === 'take') return `to put back ${customer}'s ${name}`
  if (action === 'add') return `to remove ${customer}'s item from the ${name}`
  if (action === 'call' || (action === 'invoke' && step.parent?.undo === step))
    return `for the ${undoName}, to undo the ${name}`
  return action === 'commit' ? 'to undo the transaction' : `to undo the ${name}`
}

const nameInCommit = ({ action, name, at: part }: Step, letter: string): string => {
  if (action === 'enqueue') return `a job for ${part.called}`
  return action === 'save' ? `${name} ${letter}` : `the ${name}`
}

const tellRequest = ({ customer, trace, excerpt }: Perspective, span: Span, step: Step): string => {
  const { action, name, at: part, undoes } = step
  const letter = letterOf(excerpt, idsInCall(span)[0])
  const asks = `${span.from.id} asks ${part.called}`
  if (undoes) return `${asks} ${tellUndo(customer, step, undoes.called)}`
  if (isListStep(step) && !step.atomic) return `${asks} for the ${name}`
  switch (action) {
    case 'read':
      if (step.stock !== null) return `${asks} whether ${withArticle(name)} is left`
      if (step.stopIfDone) return `${asks} whether ${name} ${letter} is there already`
      return step.record ? `${asks} for ${name} ${letter}` : `${asks} for the ${name}`
    case 'write':
      return `${asks} to change the ${name}`
    case 'save':
      return `${asks} to save ${name} ${letter}`
    case 'add':
      return `${asks} to add ${customer}'s item to the ${name}`
    case 'take':
      return `${asks} for one ${name} for ${customer}`
    case 'invalidate':
      return `${asks} to delete its entry for the ${name}`
    case 'commit':
      return `${asks} to commit ${joinWithAnd(step.steps.map(member => nameInCommit(member, letter)))}`
    case 'enqueue':
      return `${span.from.id} ${puttingVerbOf(span)} ${trace.request.name} ${letter} into ${part.called}`
    default:
      action satisfies 'call' | 'invoke' | 'sequence' | 'parallel'
      if (sendsKey(step)) return `${asks} for the ${name}, with the key ${letter}`
      return isQuery(step) && !excerpt.breach ? `${asks} for the ${name}` : `${asks} for the ${name}, without a key`
  }
}

const tellClientSending = (perspective: Perspective, { from }: Span, previous: Span | undefined): string => {
  const {
    customer,
    excerpt,
    trace: { request },
  } = perspective
  if (previous) return `${customer} ${previous.timedOut ? 'has no answer' : 'gets an error'}, and retries`
  const sender = nameAndPlaceOf(perspective, from)
  if (excerpt.participants.every(({ trace }) => trace.request === request)) return `${sender} sends the request`
  return isReadOnly(request) ? `${sender} asks for the ${request.name}` : `${sender} sends a request (${request.name})`
}

const tellSending = (perspective: Perspective, span: Span): string | null => {
  const { from, to, kind, retry, step, sent } = span
  const [sender, job] = [nameOf(perspective, from), jobNameOf(perspective)]
  if (kind === 'delivery')
    return retry === 0
      ? `${sender} hands ${job} to ${to.id}`
      : `${sender} delivers ${job} again, to ${to.id} (delivery ${retry + 1}${tellLeftOut(perspective, span)})`
  if (from.part.kind === 'relay')
    return to.part.kind === 'queue'
      ? `${sender} finds ${job} in the outbox, and ${puttingVerbOf(span)} it into ${to.part.called}${retry > 0 ? ' again' : ''}`
      : `${sender} asks ${to.part.called} to delete ${job} from the outbox`
  const previous = triesOf(perspective, span).findLast(other => other.sent.index < sent.index)
  // A further call within one try, such as the one after a redirect, gets no sentence of its own.
  if (previous?.retry === retry) return null
  if (from.part.kind === 'clients') return tellClientSending(perspective, span, previous)
  if (from.part.kind === 'cache')
    return span.call.kind === 'read' ? `${sender} has no fresh entry, and asks ${to.part.called}` : null
  if (from.part.kind === 'balancer' || step === null) return null
  if (retry === 0) return tellRequest(perspective, span, step)
  const about = step.parent?.action === 'parallel' ? ` about ${nounOf(step)}` : ''
  return `${sender} asks ${step.at.called} again${about} (try ${retry + 1} of ${step.retries + 1})`
}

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

const ARTICLES = { missing: 'no', new: 'the new', old: 'the old', other: 'the' }

/** Null unless the story is about a stale read of this value, because only then does it matter which version it is. */
const tellValue = (excerpt: Excerpt, step: Step, value: Json): string | null => {
  const { harm } = excerpt
  const isAboutValue = harm?.kind === 'stale-read' && harm.step.name === step.name
  return isAboutValue ? `${ARTICLES[versionOf(excerpt, step, value)]} ${step.name}` : null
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

const nameOfAwaited = (plan: DesignPlan, part: Part, isPassedOn: boolean): string =>
  part.kind === 'cache' && isPassedOn ? `${behind(plan, part).called}, behind ${part.called}` : part.called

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

/** Null unless the call whose answer showed the list is told. */
const tellList = (
  { customer, spans }: Perspective,
  served: Span,
  { machine, data, index }: SpanNote,
): string | null => {
  const { name, from, items, left } = data
  const answered = spans.find(({ parent, returned }) => parent === served && returned?.index === index)?.step
  const step = answered && membersOf(answered).find(each => each.name === name)
  if (!step) return null
  if (step.action === 'add')
    return `${machine.id} reads ${formatCount((items as Json[]).length, 'item')} from ${from}, and writes back one more for ${customer}`
  if (left === 0) return `${machine.id} hears from ${from} that it has no ${name} left`
  const share = left === 1 ? `its last ${name}` : `one of its ${formatCount(Number(left), step.name)}`
  return step.action === 'take' && step.atomic
    ? `${machine.id} hears from ${from} that ${customer} gets ${share}`
    : `${machine.id} reads the stock from ${from}, and gives ${customer} ${share}`
}

const tellNoFreeWorker = (perspective: Perspective, { machine, data }: SpanNote): string => {
  const {
    run: { plan },
    cause,
  } = perspective.excerpt
  const text = `${nameOf(perspective, machine)} has no free worker`
  const awaited = data.at ? plan.parts.get(String(data.at)) : undefined
  return awaited
    ? `${text}: most are waiting for ${nameOfAwaited(plan, awaited, behind(plan, awaited) === cause?.part)}`
    : `${text}, and the request is number ${data.waiting} in its queue`
}

const tellCacheFill = (perspective: Perspective, { step, from }: Span, note: SpanNote): string | null => {
  const { excerpt } = perspective
  const { value = null } = note.data
  const entry = step && tellValue(excerpt, step, value)
  if (step === null || entry === null) return null
  const cache = nameOf(perspective, note.machine)
  const hasJustThawed = excerpt.run.statusChanges.some(({ machine, atUs }) => machine === from && atUs === note.atUs)
  if (hasJustThawed) return `${from.id} only now fills ${cache} with ${entry} from its miss`
  return `${cache} ${versionOf(excerpt, step, value) === 'missing' ? 'remembers that there is' : 'stores'} ${entry}`
}

const tellNoteOnStep = (server: string, { text }: SpanNote, step: Step): string | null => {
  if (text === NOTE_TEXTS.breakerRefuses) return `${server} does not ask ${step.at.called}, because its breaker is open`
  if (text === NOTE_TEXTS.stopsEarly)
    return `${server} finds that the ${step.name} is there already, and stops with an OK`
  if (text === NOTE_TEXTS.fallsBack) return `${server} turns to its fallback for ${nounOf(step)}`
  return text === NOTE_TEXTS.goesWithout ? `${server} goes on without ${nounOf(step)}` : null
}

const tellNote = (perspective: Perspective, span: Span, note: SpanNote): string | null => {
  const { age, waiting } = note.data
  const server = nameOf(perspective, note.machine)
  const step = findStep(perspective.excerpt.run.plan, note.data.step)
  switch (note.text) {
    case NOTE_TEXTS.seesList:
      return tellList(perspective, span, note)
    case NOTE_TEXTS.queueFull:
      return `${server} has no free worker and a full queue of ${waiting}, and refuses the ${MESSAGE_NAMES[span.kind].request}`
    case NOTE_TEXTS.noFreeWorker:
      return tellNoFreeWorker(perspective, note)
    case NOTE_TEXTS.getsWorker:
      return `A worker of ${server} takes the request`
    case NOTE_TEXTS.gaveUp:
      if (span.kind === 'delivery') return `${server} gives up on the job`
      return span.answer ? `${server} gives up, and answers with an error` : `${server} gives up`
    case NOTE_TEXTS.errs:
      return span.kind === 'call' ? `${server} answers with an error` : `${server} fails the job with an error`
    case NOTE_TEXTS.duplicateRecognised:
      return `${server} knows the key, and only repeats its answer`
    case NOTE_TEXTS.declines:
      return `${server} declines`
    case NOTE_TEXTS.cacheHit:
      return `${server} answers from an entry that is ${age} old`
    case NOTE_TEXTS.cacheFill:
      return tellCacheFill(perspective, span, note)
    case NOTE_TEXTS.coalesced:
      return `${server} has no entry, and waits for a read that is already under way`
    case NOTE_TEXTS.cacheInvalidation:
      return `${server} invalidates its entry`
    default:
      return step ? tellNoteOnStep(server, note, step) : null
  }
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
  const [message, callee] = [MESSAGE_NAMES[span.kind].request, nameOf(perspective, to)]
  const isHeldUp = wasHeldUp(perspective.excerpt, span)
  return [
    ...at(sent, tellSending(perspective, span)),
    ...at(sent, tellJourney(perspective, from, 'asks', to)),
    ...(isHeldUp ? at(sent, `The ${message} is held up on its way to ${callee}`) : []),
    ...(isHeldUp || arrivedLate(span) ? at(arrived, `The delayed ${message} reaches ${callee}`) : []),
    ...span.notes.flatMap(note => at(note, tellNote(perspective, span, note))),
    ...at(answer?.sent, tellAnswer(perspective, span)),
    ...(wasRedirected(span) ? [] : at(answer?.sent, tellJourney(perspective, to, 'answers', from))),
    ...at(span.loss, tellLoss(perspective, span, 'request')),
    ...(wasAcceptedLate(perspective, span) ? at(span.returned, `${from.id} gets the late answer after all`) : []),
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
  ...perspective.spans.flatMap(span => at(span.timedOut, tellTimeout(perspective, span))),
  ...perspective.spans.flatMap(span => tellSpan(perspective, span)),
  ...tellCopies(perspective),
  ...perspective.spans.flatMap(span => at(span.loss, tellLoss(perspective, span, 'answer'))),
  ...at(perspective.trace.ended, tellOutcome(perspective)),
]
