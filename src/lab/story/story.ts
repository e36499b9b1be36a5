import type { Finding } from '../../check/finding.ts'
import type { NodeId } from '../../kernel/ids.ts'
import type { Json } from '../../kernel/json.ts'
import { lookup } from '../../kernel/lookup.ts'
import { type History, isAwaitingReply, isRead, type Operation } from '../../kernel/operation.ts'
import type { NodeStatus, TraceEffect, TraceEvent } from '../../kernel/trace.ts'
import {
  arrowsOfEvent,
  createStoryArrow,
  isAmongArrows,
  type RelayedReply,
  type StoryArrow,
  withNewRelayedReplies,
  withPreviousHops,
} from './arrows.ts'
import { FINDING_SENTENCE_TEMPLATES, outcomeNameOf } from './default-sentences.ts'
import { formatRepeatedSentence, placeholdersIn, type TemplateValues } from './sentence.ts'

/** One sentence of the story of a run. */
export interface StoryLine {
  /** The simulated time at which it happened. */
  readonly atUs: number
  /** The `TraceEvent.index` of the event that the line describes. */
  readonly index: number
  /**
   * What the line is about:
   *
   * - `action`: a command or a fault.
   * - `invocation` and `completion`: the start and the end of a client's request.
   * - `lost`: a lost message.
   * - `machine`: something that a node does.
   * - `finding`: something that a detector found, such as a stale read.
   * - `aside`: a remark, such as that time passes. The screen does not show its `atUs`.
   */
  readonly kind: 'action' | 'invocation' | 'completion' | 'lost' | 'machine' | 'finding' | 'aside'
  /** True for a finding that is good news, such as convergence. */
  readonly good?: boolean
  readonly text: string
  /** The messages that the sequence diagram draws beside this line. */
  readonly arrows: readonly StoryArrow[]
  /** The links that were cut at that time. */
  readonly cuts: CutLinkSet
  /** The status of the nodes at that time. Nodes that are not listed were up. */
  readonly statuses?: { readonly [node: string]: NodeStatus } | undefined
}

/** The directed links that are cut, each as `n1>n2`. */
export type CutLinkSet = ReadonlySet<string>

export const NO_CUT_LINKS: CutLinkSet = new Set()

/** A story line before its template is filled in. */
interface StoryEntry extends Omit<StoryLine, 'text' | 'cuts' | 'statuses'> {
  readonly template: string
  readonly values: TemplateValues
  /** How many times in a row this sentence occurred. Identical consecutive entries are merged into one. */
  readonly times: number
}

/** A run told in sentences, plus the data that the sequence diagram needs to illustrate the sentences. Immutable. */
export interface Story {
  /**
   * One entry per sentence. An entry holds a template and its values instead of finished text, so that a later event
   * can still be merged into the sentence.
   */
  readonly entries: readonly StoryEntry[]
  /**
   * Replies that servers recently forwarded, so that the sequence diagram can draw each hop on the way to the client.
   */
  readonly relayedReplies: readonly RelayedReply[]
  /** The history of faults, oldest first: a snapshot of the cut links and the node statuses after each change. */
  readonly network: readonly Pick<StoryLine, 'atUs' | 'cuts' | 'statuses'>[]
}

export const EMPTY_STORY: Story = { entries: [], relayedReplies: [], network: [] }

/** What the story needs to know about a run and its lab to put an event into words. */
export interface StoryContext {
  readonly history: History
  /**
   * Looks up a sentence template, preferring the lab's own. Undefined if there is none of that name. A lab gives an
   * empty template to keep something out of the story.
   *
   * `templateName` says what happened: `asks write`, `stale-read`, or the text of a protocol's note, such as `steps
   * down`. For a note, `node` is the node that wrote it; otherwise it is null.
   */
  templateFor(templateName: string, node: NodeId | null): string | undefined
  /** A node's display name: `Alice`, `n1`, `the bank`. */
  nameOf(node: NodeId): string
  /** The server next to which the lab places a client, if any. */
  homeServerOf(client: NodeId): NodeId | null
}

/** A story drops its oldest entries beyond this number, which bounds its size in a long run. */
const MAX_STORY_ENTRIES = 600

/**
 * Appends an item to one of a story's lists, and drops the oldest item if the list would exceed `MAX_STORY_ENTRIES`.
 */
export const appendToStoryList = <T>(list: readonly T[], item: T): readonly T[] => [
  ...list.slice(1 - MAX_STORY_ENTRIES),
  item,
]

/**
 * How many recent story entries are searched to see whether a lost message has already been narrated, or whether a
 * message's arrow has already been drawn. The number is a heuristic.
 */
const LOOKBACK_ENTRIES = 24

/**
 * The words that fill a placeholder such as `{value}` in a sentence template, one for each element of an array. Null
 * and `[]` are data, and become the word `nothing`. Undefined is the absence of data, and leaves the placeholder blank.
 */
export const toPlaceholderValues = (value: Json | undefined): readonly string[] => {
  if (value === undefined) return []
  if (Array.isArray(value)) return value.length === 0 ? ['nothing'] : value.flatMap(toPlaceholderValues)
  return [value === null ? 'nothing' : typeof value === 'object' ? JSON.stringify(value) : String(value)]
}

const operationOf = (context: StoryContext, id: string | undefined): Operation | undefined =>
  id === undefined ? undefined : context.history.findLast(op => op.id === id)

const valuesOf = (op: Operation, context: StoryContext): TemplateValues => ({
  client: [context.nameOf(op.client)],
  kind: [op.kind],
  key: [op.key],
  value: toPlaceholderValues(isRead(op) ? op.output : op.input),
})

/**
 * The most specific sentence template for a request. With the verb `asks`, the names looked up are `alice asks read`,
 * `alice asks`, `asks read` and `asks`.
 */
const requestTemplate = (
  verb: string,
  { client, kind }: Operation,
  { templateFor }: StoryContext,
): string | undefined =>
  templateFor(`${client} ${verb} ${kind}`, null) ??
  templateFor(`${client} ${verb}`, null) ??
  templateFor(`${verb} ${kind}`, null) ??
  templateFor(verb, null)

type NewEntry = Pick<StoryEntry, 'kind' | 'template' | 'values' | 'arrows'>

const invocationEntries = (event: TraceEvent, context: StoryContext): readonly NewEntry[] => {
  const { cause } = event
  // A request to a paused or busy node appears in the trace twice. The second event has `waited`, and is not narrated
  // again.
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
  return [{ kind: 'invocation', template, values, arrows: sent.slice(0, 1).map(message => createStoryArrow(message)) }]
}

const completionEntries = (
  effect: Extract<TraceEffect, { type: 'completed' }>,
  event: TraceEvent,
  context: StoryContext,
): readonly NewEntry[] => {
  const op = operationOf(context, effect.op)
  if (op === undefined) return []
  const verb = outcomeNameOf({ ...op, outcome: effect.outcome })
  const template = requestTemplate(verb, op, context)
  if (!template) return []
  const reason = effect.reason === undefined ? [] : [effect.reason]
  return [{ kind: 'completion', template, values: { ...valuesOf(op, context), reason }, arrows: arrowsOfEvent(event) }]
}

/** The story entry for a lost message. Returns an empty list if the story does not mention this loss. */
const lossEntries = (effect: Extract<TraceEffect, { type: 'lost' }>, context: StoryContext): readonly NewEntry[] => {
  const { message, reason } = effect
  const op = operationOf(context, message.info.op)
  if (op === undefined || !(isAwaitingReply(op) || (reason === 'dropped' && op.client === message.from))) return []
  const key = reason === 'cut' ? 'cannot reach' : message.info.purpose === 'reply' ? 'lost answer' : 'lost request'
  const template = context.templateFor(key, null)
  if (!template) return []
  // Omit `value` unless the sentence shows it, so that `isRepeatedLoss` treats identical sentences as repeats.
  const valueField = placeholdersIn(template).includes('value') ? { value: toPlaceholderValues(op.input) } : {}
  const values = { ...valueField, from: [context.nameOf(message.from)], to: [context.nameOf(message.to)] }
  return [{ kind: 'lost', template, values, arrows: [createStoryArrow(message, true)] }]
}

/** Narrates what a protocol logged with `out.note`, if the protocol or the lab has a template for that text. */
const noteEntries = (
  effect: Extract<TraceEffect, { type: 'note' }>,
  event: TraceEvent,
  context: StoryContext,
): readonly NewEntry[] => {
  const { node, text, data } = effect
  const template = context.templateFor(text, node)
  if (!template) return []
  const fields = data !== null && typeof data === 'object' && !Array.isArray(data) ? Object.entries(data) : []
  const fieldValues = new Map(fields.map(([name, value]) => [name, toPlaceholderValues(value)]))
  const op = operationOf(context, fieldValues.get('op')?.[0])
  const displayValues = [...fieldValues].map(
    ([name, value]) => [name, value.map(word => context.nameOf(word as NodeId))] as const,
  )
  const noteValues = { ...Object.fromEntries(displayValues), ...(op ? valuesOf(op, context) : {}) }
  // The placeholder `{node}` always means the node that wrote the note. If the note's data has its own field `node`,
  // such as a suspected peer, templates refer to that field as `{whom}`.
  const values = { ...noteValues, whom: noteValues.node ?? [], node: [context.nameOf(node)] }
  return [{ kind: 'machine', template, values, arrows: arrowsOfEvent(event) }]
}

/** Narrates that a server passes a request on to another server. */
const forwardingEntries = ({ cause, effects }: TraceEvent, context: StoryContext): readonly NewEntry[] => {
  if (cause.type !== 'deliver' || cause.message.info.purpose !== 'request') return []
  const template = context.templateFor('passes on', null)
  if (!template) return []
  const { op } = cause.message.info
  return effects.flatMap((effect): readonly NewEntry[] => {
    if (effect.type !== 'sent' || effect.message.info.purpose !== 'request' || effect.message.info.op !== op) return []
    const { message } = effect
    const values = { from: [context.nameOf(message.from)], to: [context.nameOf(message.to)] }
    return [{ kind: 'machine', template, values, arrows: [createStoryArrow(message)] }]
  })
}

const entriesOf = (event: TraceEvent, context: StoryContext): readonly NewEntry[] => [
  ...invocationEntries(event, context),
  ...forwardingEntries(event, context),
  ...event.effects.flatMap(effect => {
    if (effect.type === 'completed') return completionEntries(effect, event, context)
    if (effect.type === 'lost') return lossEntries(effect, context)
    return effect.type === 'note' ? noteEntries(effect, event, context) : []
  }),
]

const sameValues = (a: readonly string[] = [], b: readonly string[] = []): boolean => a.join('\n') === b.join('\n')

/** The placeholders whose values differ between two entries with the same template. */
const differingPlaceholders = (a: StoryEntry, b: NewEntry): readonly string[] =>
  placeholdersIn(b.template).filter(name => !sameValues(lookup(a.values, name), lookup(b.values, name)))

const MAX_ARROWS_PER_LINE = 8
/**
 * `n1 cannot reach n3` and `n1 cannot reach n4` merge into `n1 cannot reach n3 and n4` only if the second happens
 * within this time of the first.
 */
const MAX_LIST_SPAN_US = 50_000

/**
 * Merges a new sentence (`entry`) into the story's previous sentence (`last`), or returns null if they must stay
 * separate. Sentences about commands, faults and findings are never merged here.
 *
 * An exact repeat only increments `last.times`. Two sentences about lost messages or about what nodes do may also
 * differ in one placeholder: `n1 cannot reach n3` and `n1 cannot reach n4` become `n1 cannot reach n3 and n4`.
 */
const mergeEntries = (last: StoryEntry, entry: NewEntry, event: TraceEvent): StoryEntry | null => {
  if (last.template !== entry.template || last.kind === 'action' || last.kind === 'finding') return null
  const different = differingPlaceholders(last, entry)
  const [name] = different
  const next = { ...last, arrows: [...last.arrows, ...entry.arrows].slice(0, MAX_ARROWS_PER_LINE) }
  if (name === undefined) return { ...next, times: last.times + 1 }
  const mergeable = (last.kind === 'lost' || last.kind === 'machine') && different.length === 1 && last.times === 1
  if (!mergeable || event.atUs - last.atUs > MAX_LIST_SPAN_US) return null
  const both = [...new Set([...(last.values[name] ?? []), ...(entry.values[name] ?? [])])]
  return { ...next, values: { ...last.values, [name]: both } }
}

/** Whether this loss has already been narrated, as happens when a message is retransmitted. */
const isRepeatedLoss = (entries: readonly StoryEntry[], entry: NewEntry): boolean =>
  entry.kind === 'lost' &&
  entries
    .slice(-LOOKBACK_ENTRIES)
    .some(
      earlier =>
        earlier.template === entry.template &&
        Object.entries(entry.values).every(([name, value]) =>
          value.every(word => earlier.values[name]?.includes(word)),
        ),
    )

/**
 * Appends an entry of kind `action`: a sentence about a command or a fault. Braces in `text` are removed, because they
 * would mark placeholders.
 */
export const withActionEntry = (story: Story, text: string, at: Pick<StoryLine, 'atUs' | 'index'>): Story => ({
  ...story,
  entries: appendToStoryList(story.entries, {
    ...at,
    kind: 'action',
    template: text.replace(/[{}]/g, ''),
    values: {},
    times: 1,
    arrows: [],
  }),
})

/**
 * Drops from `entry` the message arrows that an earlier entry already has, so that each message is drawn only once
 * beside the story.
 */
const withoutRepeatedArrows = (entries: readonly StoryEntry[], entry: NewEntry): NewEntry => {
  const isDrawn = (candidate: StoryArrow): boolean =>
    entries.slice(-LOOKBACK_ENTRIES).some(({ arrows }) => isAmongArrows(candidate, arrows))
  return { ...entry, arrows: entry.arrows.filter(candidate => !isDrawn(candidate)) }
}

/**
 * Removes a message's arrow from earlier entries when a new entry reports the message as lost. The earlier arrow would
 * otherwise show the message arriving.
 */
const withoutLostArrows = (entries: readonly StoryEntry[], { arrows }: NewEntry): readonly StoryEntry[] => {
  const lost = arrows.filter(candidate => candidate.lost)
  const isLost = (candidate: StoryArrow): boolean => isAmongArrows(candidate, lost)
  // To save time, give up unless one of the recent entries has an arrow to remove.
  if (lost.length === 0 || !entries.slice(-LOOKBACK_ENTRIES).some(earlier => earlier.arrows.some(isLost)))
    return entries
  return entries.map(earlier =>
    earlier.arrows.some(isLost)
      ? { ...earlier, arrows: earlier.arrows.filter(candidate => !isLost(candidate)) }
      : earlier,
  )
}

/** Merges `entry` into the last entry if the two fit into one sentence, and otherwise appends it. */
const withEntry = (entries: readonly StoryEntry[], entry: NewEntry, event: TraceEvent): readonly StoryEntry[] => {
  const last = entries.at(-1)
  const merged = last === undefined ? null : mergeEntries(last, entry, event)
  if (merged !== null) return entries.with(-1, merged)
  return appendToStoryList(entries, { atUs: event.atUs, index: event.index, times: 1, ...entry })
}

/**
 * Returns the story with the sentences for an event added, one `StoryEntry` per sentence. An entry also lists the
 * messages to draw as arrows beside its sentence. Returns the same object if the event changes nothing.
 */
export const narrateEvent = (story: Story, event: TraceEvent, context: StoryContext): Story => {
  let { entries } = story
  for (const entry of entriesOf(event, context)) {
    // Skip a message loss that was narrated recently. Otherwise every retransmission would repeat the sentence.
    if (isRepeatedLoss(entries, entry)) continue
    // A message that turns out to be lost must no longer be drawn as arriving.
    entries = withoutLostArrows(entries, entry)
    // If a server only passed the reply on to the client, also draw how the reply reached that server.
    const arrows = entry.kind === 'completion' ? withPreviousHops(entry.arrows, story.relayedReplies) : entry.arrows
    entries = withEntry(entries, withoutRepeatedArrows(entries, { ...entry, arrows }), event)
  }
  const relayed = withNewRelayedReplies(story.relayedReplies, event)
  return entries === story.entries && relayed === story.relayedReplies
    ? story
    : { ...story, entries, relayedReplies: relayed }
}

/**
 * Caches formatted lines, because playback requests the whole story for every frame, and only the last few lines are
 * new.
 */
const lineCache = new WeakMap<StoryEntry, StoryLine>()

const lineOf = (entry: StoryEntry, { network }: Story): StoryLine => {
  const { cuts = NO_CUT_LINKS, statuses } = network.findLast(({ atUs }) => atUs <= entry.atUs) ?? {}
  const cached = lineCache.get(entry)
  if (cached?.cuts === cuts) return cached
  const { template, values, times, ...rest } = entry
  const line = { cuts, statuses, text: formatRepeatedSentence(template, values, times), ...rest }
  lineCache.set(entry, line)
  return line
}

const findingEntry = (finding: Finding, context: StoryContext): StoryEntry => {
  const nodes = [...new Set(finding.nodes)].map(node => context.nameOf(node))
  const by = finding.by === undefined ? [] : [context.nameOf(finding.by)]
  return {
    atUs: finding.atUs,
    index: finding.atIndex,
    kind: 'finding',
    good: finding.name === 'converged',
    template: context.templateFor(finding.name, null) ?? FINDING_SENTENCE_TEMPLATES[finding.name],
    values: { by, key: toPlaceholderValues(finding.key), node: nodes.slice(0, 1), others: nodes.slice(1), nodes },
    times: 1,
    arrows: [],
  }
}

/**
 * Merges two adjacent findings that share a template and differ in at most one placeholder: `n3 and n4 are up, but seem
 * dead`. Returns null if they cannot be merged.
 */
const mergeFindings = (last: StoryEntry | undefined, entry: StoryEntry): StoryEntry | null => {
  if (entry.kind !== 'finding' || last?.kind !== 'finding' || last.template !== entry.template) return null
  const [name, ...more] = differingPlaceholders(last, entry)
  if (name === undefined) return { ...last, times: last.times + 1 }
  // A placeholder that already lists several nodes cannot be merged. If n1 and n2 both think they lead, and later n2
  // and n3 do, then `n1, n2 and n3 both think they lead` would be false.
  const isGroup = (entry.values[name]?.length ?? 0) > 1
  if (more.length > 0 || last.times > 1 || isGroup) return null
  const both = [...new Set([...(last.values[name] ?? []), ...(entry.values[name] ?? [])])]
  return { ...last, values: { ...last.values, [name]: both } }
}

/** The lines of a story, with a line for each finding inserted in event order. */
export const storyLinesWithFindings = (
  story: Story,
  findings: readonly Finding[],
  context: StoryContext,
): readonly StoryLine[] => {
  const findingEntries = findings
    .map(finding => findingEntry(finding, context))
    .filter(({ template }) => template !== '')
  const lines: StoryEntry[] = []
  for (const entry of [...story.entries, ...findingEntries].sort(
    (a, b) => a.index - b.index || Number(a.kind === 'finding') - Number(b.kind === 'finding'),
  )) {
    const merged = mergeFindings(lines.at(-1), entry)
    if (merged === null) lines.push(entry)
    else lines[lines.length - 1] = merged
  }
  return lines.map(entry => lineOf(entry, story))
}
