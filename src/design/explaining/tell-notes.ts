// The sentences of a story that say what a server did while it served a call.
import type { Json } from '#/engine/kernel/json.ts'
import { formatCount } from '#/engine/kernel/plural.ts'
import { NOTE_TEXTS } from '#/engine/kernel/trace-texts.ts'
import { behind, findStep } from '../reading/plan.ts'
import type { Step } from '../reading/steps.ts'
import { membersOf } from '../running/records.ts'
import type { Span, SpanNote } from '../running/spans.ts'
import { versionOf } from './excerpt.ts'
import { MESSAGE_NAMES, nameOf, nameOfAwaited, nounOf, type Perspective, tellValue } from './perspective.ts'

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
  const { run, cause } = perspective.excerpt
  const { plan } = run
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

export const tellNote = (perspective: Perspective, span: Span, note: SpanNote): string | null => {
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
