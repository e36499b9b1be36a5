import type { TraceEvent } from '../../kernel/trace.ts'
import { isAmongArrows, type StoryArrow, withNewRelayedReplies, withPreviousHops } from './arrows.ts'
import { type NewStoryEntry, storyEntriesOfEvent } from './event-entries.ts'
import {
  appendToStoryList,
  differingPlaceholders,
  mergeCrowds,
  type Story,
  type StoryContext,
  type StoryEntry,
} from './story.ts'

/**
 * How many recent story entries are searched to see whether a lost message has already been narrated, or whether a
 * message's arrow has already been drawn. The number is a heuristic.
 */
const LOOKBACK_ENTRIES = 24

const MAX_ARROWS_PER_LINE = 8
/**
 * `n1 cannot reach n3` and `n1 cannot reach n4` merge into `n1 cannot reach n3 and n4` only if the second happens
 * within this time of the first.
 */
const MAX_LIST_SPAN_US = 50_000

/**
 * Whether `event` delivers a message that was sent during or after the first event of `entry`. The entry may then
 * describe the cause of `event`, as when n1 stores a value and sends n2 a copy. Merging the two into `n1 and n2 have 5`
 * would hide the cause, and would date n2's copy before its arrival.
 */
const mayResultFrom = ({ cause }: TraceEvent, entry: StoryEntry): boolean =>
  cause.type === 'deliver' && cause.message.sentAt >= entry.index

/**
 * Merges a new sentence (`entry`) into the story's previous sentence (`last`), or returns null if they must stay
 * separate. Sentences about commands, faults and findings are never merged here.
 *
 * An exact repeat only increments `last.times`. Two sentences about lost messages or about what nodes do may also
 * differ in one placeholder: `n1 cannot reach n3` and `n1 cannot reach n4` become `n1 cannot reach n3 and n4`.
 */
const mergeEntries = (last: StoryEntry, entry: NewStoryEntry, event: TraceEvent): StoryEntry | null => {
  if (last.template !== entry.template || last.kind === 'action' || last.kind === 'finding') return null
  const crowd = mergeCrowds(last.crowd, entry.crowd)
  if (crowd === null) return null
  const different = differingPlaceholders(last, entry)
  const [name] = different
  const next = { ...last, crowd, arrows: [...last.arrows, ...entry.arrows].slice(0, MAX_ARROWS_PER_LINE) }
  if (name === undefined) return { ...next, times: last.times + 1 }
  const mergeable = (last.kind === 'lost' || last.kind === 'machine') && different.length === 1 && last.times === 1
  if (!mergeable || event.atUs - last.atUs > MAX_LIST_SPAN_US || mayResultFrom(event, last)) return null
  const both = [...new Set([...(last.values[name] ?? []), ...(entry.values[name] ?? [])])]
  return { ...next, values: { ...last.values, [name]: both } }
}

/** Whether this loss has already been narrated, as happens when a message is retransmitted. */
const isRepeatedLoss = (entries: readonly StoryEntry[], entry: NewStoryEntry): boolean =>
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
 * Drops from `entry` the message arrows that an earlier entry already has, so that each message is drawn only once
 * beside the story.
 */
const withoutRepeatedArrows = (entries: readonly StoryEntry[], entry: NewStoryEntry): NewStoryEntry => {
  const isDrawn = (candidate: StoryArrow): boolean =>
    entries.slice(-LOOKBACK_ENTRIES).some(({ arrows }) => isAmongArrows(candidate, arrows))
  return { ...entry, arrows: entry.arrows.filter(candidate => !isDrawn(candidate)) }
}

/**
 * Removes a message's arrow from earlier entries when a new entry reports the message as lost. The earlier arrow would
 * otherwise show the message arriving.
 */
const withoutLostArrows = (entries: readonly StoryEntry[], { arrows }: NewStoryEntry): readonly StoryEntry[] => {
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
const withEntry = (entries: readonly StoryEntry[], entry: NewStoryEntry, event: TraceEvent): readonly StoryEntry[] => {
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
  for (const entry of storyEntriesOfEvent(event, context)) {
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
