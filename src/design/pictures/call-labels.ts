// The data on a sequence diagram's arrows and marks. They call things what the story calls them.

import type { Json } from '#/engine/kernel/json.ts'
import { formatCount } from '#/engine/kernel/plural.ts'
import { NOTE_TEXTS } from '#/engine/kernel/trace-texts.ts'
import { idInKey, nameInKey } from '#/engine/protocols/services/record-key.ts'
import { type Excerpt, letterOf, type Participant, versionOf } from '../explaining/excerpt.ts'
import { isQuery, leavesSomething } from '../reading/effects.ts'
import { primaryWordOf } from '../reading/parts.ts'
import { findStep, isReadOnly } from '../reading/plan.ts'
import { isCall, isListStep, readsRecord, type Step, sendsKey } from '../reading/steps.ts'
import { copiesOf, idsInCall } from '../running/records.ts'
import { answerOf, noteOf, notesOf, outputOf, type RequestTrace, type Span, type SpanNote } from '../running/spans.ts'

/** `[3 others, Ada's item]` or `empty cart` */
const labelOfList = ({ participants }: Excerpt, { name }: Step, items: Json | undefined): string => {
  const all = Array.isArray(items) ? items : []
  if (all.length === 0) return `empty ${name}`
  const names = participants.flatMap(({ customer, trace }) => (all.includes(trace.op.id) ? `${customer}'s item` : []))
  const rest = all.length - names.length
  return `[${[...(rest > 0 ? [formatCount(rest, 'other')] : []), ...names].join(', ')}]`
}

const labelOfValue = (excerpt: Excerpt, step: Step, value: Json | undefined): string => {
  const version = versionOf(excerpt, step, value)
  if (version === 'missing') return `no ${step.name}`
  return version === 'other' ? step.name : `${version} ${step.name}`
}

/** What the app server had last learnt about a step's list by the time of an event. */
const lastSeenList = (trace: RequestTrace, { name }: Step, index: number): SpanNote | undefined =>
  notesOf(trace, NOTE_TEXTS.seesList).findLast(note => note.data.name === name && note.index <= index)

/** The list or the stock that a request wrote back. */
const labelOfWriteBack = (excerpt: Excerpt, trace: RequestTrace, step: Step, index: number): string => {
  const { items = [], left = 1 } = lastSeenList(trace, step, index)?.data ?? {}
  return step.action === 'add'
    ? labelOfList(excerpt, step, [...(items as Json[]), trace.op.id])
    : `${Number(left) - 1} left`
}

const nameOfRequest = (excerpt: Excerpt, { trace, retry }: Span): string => {
  const { request } = trace
  const id = trace.spans.flatMap(idsInCall).find(each => excerpt.ids.includes(each))
  const key = request.clients.keys && id !== undefined ? `, key ${letterOf(excerpt, id)}` : ''
  return `${isReadOnly(request) ? 'get ' : ''}${request.name}${retry > 0 ? ' again' : ''}${key}`
}

/** Whether a call repeats a step under a key that its callee has not been sent before. */
export const hasNewKey = (span: Span): boolean => {
  const { trace, step, sent, to } = span
  const earlier = trace.spans.filter(
    each => each.step === step && each.to.part === to.part && each.sent.index < sent.index,
  )
  return (
    step !== null &&
    sendsKey(step) &&
    earlier.length > 0 &&
    earlier.every(each => idsInCall(each)[0] !== idsInCall(span)[0])
  )
}

const labelInCommit = ({ action, name }: Step, letter: string): string => {
  if (action === 'enqueue') return 'job'
  return action === 'save' ? `${name} ${letter}` : name
}

const nameOfStep = (excerpt: Excerpt, span: Span, step: Step): string => {
  const { action, name } = step
  const { trace, call, sent } = span
  const letter = letterOf(excerpt, idsInCall(span)[0])
  if (step.undoes) return isCall(step) ? step.undoes.called : `undo ${name}`
  if (readsRecord(step)) return `read ${name} ${letter}`
  if (action === 'enqueue') return `queue ${trace.request.name} ${letter}`
  if (call.kind === 'read' && (action === 'read' || isListStep(step)))
    return action === 'take' ? 'how many?' : `read ${name}`
  if (isListStep(step) && !step.atomic) return `write ${labelOfWriteBack(excerpt, trace, step, sent.index)}`
  switch (action) {
    case 'add':
      return `add ${labelOfList(excerpt, step, [trace.op.id])}`
    case 'take':
      return `take 1 ${name}`
    case 'save':
      return `save ${name} ${letter}`
    case 'write':
      return `write ${labelOfValue(excerpt, step, trace.op.input)}`
    case 'invalidate':
      return `delete ${name}`
    case 'commit':
      return `commit ${step.steps.map(member => labelInCommit(member, letter)).join(' + ')}`
    case 'call':
    case 'invoke':
      if (isQuery(step)) return name
      return step.key ? `${name}, ${hasNewKey(span) ? 'new key' : 'key'} ${letter}` : `${name}, no key`
    default:
      return name
  }
}

export const labelOfCall = (excerpt: Excerpt, span: Span): string => {
  const { kind, from, step, retry, call } = span
  if (kind === 'delivery') return retry === 0 ? 'job' : `job, delivery ${retry + 1}`
  if (from.part.kind === 'relay')
    return span.to.part.kind === 'queue' ? `job from outbox${retry > 0 ? ' again' : ''}` : 'clear outbox'
  if (step === null) return nameOfRequest(excerpt, span)
  if (from.part.kind === 'cache')
    return call.kind === 'read' ? `miss: read ${step.name}` : nameOfStep(excerpt, span, step)
  return `${nameOfStep(excerpt, span, step)}${retry > 0 ? ` (try ${retry + 1})` : ''}`
}

const dataOfAnswer = (excerpt: Excerpt, span: Span, step: Step): string | null => {
  const { call, trace, returned } = span
  if (step.undoes) return null
  if (step.action === 'read') {
    const age = noteOf(span, NOTE_TEXTS.cacheHit)?.data.age
    return `${labelOfValue(excerpt, step, outputOf(span))}${age === undefined ? '' : `, cached ${age} ago`}`
  }
  if (step.action === 'add') return call.kind === 'read' ? labelOfList(excerpt, step, outputOf(span)) : null
  if (step.action !== 'take' || call.kind === 'write') return null
  const seen = lastSeenList(trace, step, returned?.index ?? 0)
  if (seen === undefined || seen.index !== returned?.index) return step.atomic ? null : 'the stock'
  const left = Number(seen.data.left)
  if (left === 0) return 'sold out'
  return step.atomic ? `sold, ${left - 1} left` : `${left} left`
}

/** For an answer that is not an error. Null for a plain OK. */
export const labelOfAnswer = (excerpt: Excerpt, span: Span): string | null => {
  const { kind, step, trace, answer } = span
  if (kind === 'delivery') return 'ack'
  if (answer?.result.outcome === 'redirect')
    return answer.result.to === null ? `no ${primaryWordOf(span.to.part)}` : `ask ${answer.result.to}`
  if (answerOf(span) === 'declined')
    return notesOf(trace, NOTE_TEXTS.seesList).at(-1)?.data.left === 0 ? 'sold out' : 'declined'
  if (noteOf(span, NOTE_TEXTS.duplicateRecognised)) return 'knows the key'
  if (step !== null) return dataOfAnswer(excerpt, span, step)
  const { harm } = excerpt
  if (harm?.kind === 'stale-read' && harm.trace === trace && harm.step.isAwaited)
    return labelOfValue(excerpt, harm.step, outputOf(harm.read))
  if (isReadOnly(trace.request)) return trace.request.name
  return trace.request.allSteps.some(leavesSomething) ? 'confirmed' : 'answer'
}

/** What a request's step leaves in a store or at a provider. `note` records that it was applied, if it was. */
export const labelOfStored = (
  excerpt: Excerpt,
  { customer, trace }: Participant,
  step: Step,
  note?: SpanNote,
): string => {
  const { action, name } = step
  if (step.target.kind === 'provider') {
    const made = notesOf(trace, NOTE_TEXTS.applied).filter(
      ({ machine, data }) => machine.part.kind === 'provider' && nameInKey(data.key) === name,
    )
    return step.undoes?.called ?? (made.length > 1 ? `${name} #${1 + made.indexOf(note as SpanNote)}` : `the ${name}`)
  }
  if (action === 'save') return `${name} ${letterOf(excerpt, idInKey((note ?? copiesOf(trace, step)[0])?.data.key))}`
  if (action === 'write') return labelOfValue(excerpt, step, trace.op.input)
  if (!isListStep(step)) return name
  if (!step.atomic && !step.undoes) return labelOfWriteBack(excerpt, trace, step, note?.index ?? Infinity)
  if (action === 'add') return `${customer}'s item`
  return `${customer}'s ${lastSeenList(trace, step, Infinity)?.data.left === 0 ? 'attempt' : 'sale'}`
}

/** Null for a note that the arrows show anyway, or that does not matter. */
export const labelOfNote = (excerpt: Excerpt, span: Span, { text, data }: SpanNote): string | null => {
  const step = findStep(excerpt.run.plan, data.step)
  switch (text) {
    case NOTE_TEXTS.queueFull:
      return 'has a full queue'
    case NOTE_TEXTS.noFreeWorker:
      return 'has no free worker'
    case NOTE_TEXTS.getsWorker:
      return 'gets a worker'
    case NOTE_TEXTS.gaveUp:
      return span.answer === null ? 'gives up' : null
    case NOTE_TEXTS.errs:
      return span.kind === 'delivery' ? 'fails the job' : null
    case NOTE_TEXTS.breakerRefuses:
      return `has its breaker open for ${step?.at.name}`
    case NOTE_TEXTS.fallsBack:
      return 'falls back'
    case NOTE_TEXTS.goesWithout:
      return `skips ${step?.name}`
    case NOTE_TEXTS.stopsEarly:
      return 'finds it done already'
    case NOTE_TEXTS.coalesced:
      return 'joins a read under way'
    case NOTE_TEXTS.cacheInvalidation:
      return 'deletes its entry'
    case NOTE_TEXTS.cacheFill:
      return excerpt.harm?.kind === 'stale-read' && span.step
        ? `caches ${labelOfValue(excerpt, span.step, data.value)}`
        : null
    default:
      return null
  }
}
