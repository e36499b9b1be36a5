import type { NodeId } from '../../kernel/ids.ts'
import { isAwaitingReply, isRead, type Operation } from '../../kernel/operation.ts'
import type { TraceEffect, TraceEvent } from '../../kernel/trace.ts'
import { NOTE_TEXTS } from '../../kernel/trace-texts.ts'
import { arrowsOfEvent, createStoryArrow } from './arrows.ts'
import { DEFAULT_SENTENCE_TEMPLATES, outcomeNameOf } from './default-sentences.ts'
import { placeholdersIn, type TemplateValues, toPlaceholderValues } from './sentence.ts'
import { crowdNamedIn, type StoryContext, type StoryEntry } from './story.ts'

export type NewStoryEntry = Pick<
  StoryEntry,
  'kind' | 'name' | 'template' | 'values' | 'arrows' | 'crowd' | 'pluralName' | 'isSetup' | 'requestIds'
>

const marksOf = (op: Operation | undefined, context: StoryContext): Pick<StoryEntry, 'isSetup' | 'requestIds'> => {
  if (op === undefined) return {}
  if (context.isSetup(op)) return { isSetup: true }
  return context.variation === 'hands-on' ? { requestIds: [op.id] } : {}
}

const withClient = (
  entry: NewStoryEntry,
  client: NodeId,
  op: Operation | undefined,
  context: StoryContext,
): NewStoryEntry => ({
  ...entry,
  ...marksOf(op, context),
  crowd: crowdNamedIn(entry, context.crowdMemberOf(client, op?.id)),
  ...(context.isGroupOfPeople(client) && { pluralName: context.nameOf(client) }),
})

const operationOf = (context: StoryContext, id: string | undefined): Operation | undefined =>
  id === undefined ? undefined : context.history.findLast(op => op.id === id)

const valuesOf = (op: Operation, context: StoryContext): TemplateValues => ({
  client: [context.nameOf(op.client)],
  kind: [op.kind],
  key: [op.key],
  value: toPlaceholderValues(isRead(op) ? op.output : op.input),
})

export const requestTemplate = (
  verb: string,
  { client, kind }: Pick<Operation, 'client' | 'kind'>,
  { templateFor }: Pick<StoryContext, 'templateFor'>,
): string | undefined =>
  templateFor(`${client} ${verb} ${kind}`, null) ??
  templateFor(`${client} ${verb}`, null) ??
  templateFor(`${verb} ${kind}`, null) ??
  templateFor(verb, null)

/** If a lab tells a write alike with and without a check, a what-if takes the two for the same event. */
const eventNameOf = (verb: string, op: Operation, context: StoryContext): string => {
  const isToldAsWrite =
    op.kind === 'cas' && requestTemplate(verb, op, context) === requestTemplate(verb, { ...op, kind: 'write' }, context)
  return `${verb} ${isToldAsWrite ? 'write' : op.kind}`
}

/** As in "reads gate {value}" and "sees ${value}", which would become "gate nothing" and "$nothing". */
const QUALIFIED_VALUE = /(\{client\} \S+ .*[^:\s] |\S)\{value\}|\{value\}:?\w/

/** Whether a read has found no value, and this template needs one. */
export const lacksValue = (template: string, op: Operation): boolean =>
  isRead(op) && op.output === null && QUALIFIED_VALUE.test(template)

/** A crowd may read keys that its lab has never filled, because only the load matters. */
const isBlankReadOfCrowd = (op: Operation, context: StoryContext): boolean =>
  isRead(op) && (op.output ?? null) === null && context.crowdMemberOf(op.client, op.id) !== undefined

const answerTemplateOf = (own: string, op: Operation, context: StoryContext): string => {
  if (isBlankReadOfCrowd(op, context) && own.includes('{value}')) return '{client} {gets|get} an answer'
  return lacksValue(own, op) ? DEFAULT_SENTENCE_TEMPLATES['answered read']! : own
}

const invocationEntries = (event: TraceEvent, context: StoryContext): readonly NewStoryEntry[] => {
  const { cause } = event
  // A request to a paused or busy node appears in the trace twice, the second time with `waited`.
  if (cause.type !== 'invoke' || cause.waited === true) return []
  const op = operationOf(context, cause.request.id)
  const template = op && requestTemplate('asks', op, context)
  if (!template) return []
  const sent = event.effects.flatMap(effect => (effect.type === 'sent' ? [effect.message] : []))
  const server =
    sent[0]?.to ?? event.effects.find(effect => effect.type === 'lost')?.message.to ?? context.homeServerOf(op.client)
  const values = {
    ...valuesOf(op, context),
    value: toPlaceholderValues(op.input),
    at: server === null ? [] : [context.nameOf(server)],
  }
  const arrows = sent.slice(0, 1).map(message => createStoryArrow(message))
  return [
    withClient(
      { kind: 'invocation', name: eventNameOf('asks', op, context), template, values, arrows },
      op.client,
      op,
      context,
    ),
  ]
}

const completionEntries = (
  effect: Extract<TraceEffect, { type: 'completed' }>,
  event: TraceEvent,
  context: StoryContext,
): readonly NewStoryEntry[] => {
  const op = operationOf(context, effect.op)
  if (op === undefined) return []
  const verb = outcomeNameOf({ ...op, outcome: effect.outcome })
  const isMismatch = verb === 'refused' && effect.outcome === 'ok'
  const own = (isMismatch && context.templateFor('mismatched', null)) || requestTemplate(verb, op, context)
  if (!own) return []
  const template = verb === 'answered' ? answerTemplateOf(own, op, context) : own
  const reason = effect.reason === undefined ? [] : [effect.reason]
  const values = { ...valuesOf(op, context), reason }
  return [
    withClient(
      {
        kind: 'completion',
        name: eventNameOf(verb, op, context),
        template,
        values,
        arrows: arrowsOfEvent(event),
      },
      op.client,
      op,
      context,
    ),
  ]
}

const lossEntries = (
  effect: Extract<TraceEffect, { type: 'lost' }>,
  context: StoryContext,
): readonly NewStoryEntry[] => {
  const { message, reason } = effect
  const op = operationOf(context, message.info.op)
  const isOwnLoss = (reason === 'dropped' || reason === 'send-omission') && op?.client === message.from
  if (op === undefined || !(isAwaitingReply(op) || isOwnLoss)) return []
  const key = reason === 'cut' ? 'cannot reach' : message.info.purpose === 'reply' ? 'lost answer' : 'lost request'
  const template = context.templateFor(`${key} ${reason}`, null) ?? context.templateFor(key, null)
  if (!template) return []
  // Omit `value` unless the sentence shows it, so that `isRepeatedLoss` treats identical sentences as repeats.
  const valueField = placeholdersIn(template).includes('value') ? { value: toPlaceholderValues(op.input) } : {}
  const values = { ...valueField, from: [context.nameOf(message.from)], to: [context.nameOf(message.to)] }
  const arrows = [createStoryArrow(message, true)]
  return [{ kind: 'lost', name: 'lost', template, values, arrows, ...marksOf(op, context) }]
}

/** What an experiment tells although its lab has no sentence for it, because the lab's own story never gets there. */
const experimentTemplateOf = (text: string, { effects }: TraceEvent, isOfPerson: boolean): string | undefined => {
  if (text === NOTE_TEXTS.rolledBack && isOfPerson) return "{node} {undoes|undo} {client}'s write"
  // A hint is sent until it is acknowledged, so it can arrive twice.
  const isNew = effects.some(effect => effect.type === 'note' && effect.text === NOTE_TEXTS.applied)
  return text === NOTE_TEXTS.handedOver && isNew
    ? '{from} kept a write for {node}, and {has|have} now handed it over'
    : undefined
}

/** A note is narrated only if the protocol or the lab has a template for its text. */
const noteEntries = (
  effect: Extract<TraceEffect, { type: 'note' }>,
  event: TraceEvent,
  context: StoryContext,
): readonly NewStoryEntry[] => {
  const { node, text, data } = effect
  const resumesLead =
    context.variation === 'hands-on' && text === NOTE_TEXTS.becomesPrimary && event.cause.type === 'start'
  if (resumesLead && event.atUs === 0) return []
  const own = resumesLead ? '{node} {starts|start} up as a leader' : context.templateFor(text, node)
  if (!own && context.variation !== 'hands-on') return []
  const fields = data !== null && typeof data === 'object' && !Array.isArray(data) ? Object.entries(data) : []
  const fieldValues = new Map(fields.map(([name, value]) => [name, toPlaceholderValues(value)]))
  // A key that the lab has never filled has no value worth a line.
  if (text === NOTE_TEXTS.cacheFill && fields.some(([name, value]) => name === 'value' && value === null)) return []
  const op = operationOf(context, fieldValues.get('op')?.[0])
  const template = own ?? experimentTemplateOf(text, event, op !== undefined && !context.isGroupOfPeople(op.client))
  if (!template) return []
  // A what-if plays on past the lab's deadline, after which a client's protocol may still retry.
  if (context.variation && op?.client === node && typeof op.gaveUpUs === 'number') return []
  const values: Record<string, readonly string[]> = {}
  for (const [name, words] of fieldValues) values[name] = words.map(word => context.nameOf(word as NodeId))
  if (op) Object.assign(values, valuesOf(op, context))
  // `{node}` is always the note's author, so a field `node` in its data, such as a suspected peer, becomes `{whom}`.
  values.whom = values.node ?? []
  values.node = [context.nameOf(node)]
  return [
    withClient(
      { kind: 'machine', name: text, template, values, arrows: arrowsOfEvent(event) },
      op?.client ?? node,
      op,
      context,
    ),
  ]
}

const forwardingEntries = ({ cause, effects }: TraceEvent, context: StoryContext): readonly NewStoryEntry[] => {
  if (cause.type !== 'deliver' || cause.message.info.purpose !== 'request') return []
  const template = context.templateFor('passes on', null)
  if (!template) return []
  const { op } = cause.message.info
  const mark = marksOf(operationOf(context, op), context)
  return effects.flatMap((effect): readonly NewStoryEntry[] => {
    if (effect.type !== 'sent' || effect.message.info.purpose !== 'request' || effect.message.info.op !== op) return []
    const { message } = effect
    const values = { from: [context.nameOf(message.from)], to: [context.nameOf(message.to)] }
    return [{ kind: 'machine', name: 'passes on', template, values, arrows: [createStoryArrow(message)], ...mark }]
  })
}

/** Puts an event into words, without regard to what the story has already told. */
export const storyEntriesOfEvent = (event: TraceEvent, context: StoryContext): readonly NewStoryEntry[] => {
  const entries = invocationEntries(event, context).concat(forwardingEntries(event, context))
  for (const effect of event.effects) {
    if (effect.type === 'completed') entries.push(...completionEntries(effect, event, context))
    else if (effect.type === 'lost') entries.push(...lossEntries(effect, context))
    else if (effect.type === 'note') entries.push(...noteEntries(effect, event, context))
  }
  return entries
}
