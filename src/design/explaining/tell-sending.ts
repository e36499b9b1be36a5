// The sentence of a story that says who sends a call or a job, and what for.
import { joinWithAnd } from '#/engine/kernel/join-words.ts'
import { withArticle } from '#/engine/kernel/plural.ts'
import { isQuery } from '../reading/effects.ts'
import { isReadOnly } from '../reading/plan.ts'
import { isListStep, type Step, sendsKey } from '../reading/steps.ts'
import { idsInCall } from '../running/records.ts'
import { answerOf, type Span } from '../running/spans.ts'
import { letterOf } from './excerpt.ts'
import { jobNameOf, nameAndPlaceOf, nameOf, nounOf, type Perspective, triesOf } from './perspective.ts'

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
  const { customer, excerpt } = perspective
  const { request } = perspective.trace
  if (previous) return `${customer} ${previous.timedOut ? 'has no answer' : 'gets an error'}, and retries`
  const sender = nameAndPlaceOf(perspective, from)
  if (excerpt.participants.every(({ trace }) => trace.request === request)) return `${sender} sends the request`
  return isReadOnly(request) ? `${sender} asks for the ${request.name}` : `${sender} sends a request (${request.name})`
}

export const tellSending = (perspective: Perspective, span: Span): string | null => {
  const { from, to, kind, retry, step, sent } = span
  const sender = nameOf(perspective, from)
  const job = jobNameOf(perspective)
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
