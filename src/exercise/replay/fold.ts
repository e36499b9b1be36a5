import { formatWithCommas } from '../../kernel/format-number.ts'
import { groupBy } from '../../kernel/group-by.ts'
import type { ExercisePacket } from '../run/packet.ts'
import { formatRoughDurationMs } from './exercise-narrator.ts'
import { entryTextOf, type FaultGroup, type RunLogEntry } from './run-log-entry.ts'

/** How many similar entries, or faults of one `FaultGroup`, it takes for the story to replace them with a count. */
const MIN_REPEATS = 4
const MIN_GROUPED_FAULTS = 3

/**
 * The entries that appear in the folded (summarised) story. The value is a summary sentence if the entry stands for
 * several, and null if the entry keeps its own sentence.
 */
export type FoldedEntries = Map<RunLogEntry, string | null>

/** The entry's message or, if that is a reply, the call that it replies to. */
const callOrMessageOf = ({ packet }: RunLogEntry): ExercisePacket | null => packet?.call ?? packet

const sendsCallOrMessage = ({ packet, latenciesMs }: RunLogEntry): boolean =>
  latenciesMs !== undefined && packet?.call === null

const describeRepeats = (repeats: readonly RunLogEntry[]): string => {
  const [first] = repeats as [RunLogEntry]
  const isExact = repeats.every(({ kind, detail }) => kind !== 'change' && detail === first.detail)
  const count = isExact
    ? `${formatWithCommas(repeats.length)} more times`
    : `and ${formatWithCommas(repeats.length - 1)} more like it`
  return `${entryTextOf(first)}, ${count}`
}

/**
 * Adds the entries between two of the scenario's requests or faults to `foldedStory`. Of `MIN_REPEATS` or more similar
 * entries, the first and the last are kept, and a count replaces the rest.
 */
const foldRepeats = (segment: readonly RunLogEntry[], foldedStory: FoldedEntries): void => {
  const groups = [...groupBy(segment, ({ repeatKey }) => repeatKey).values()]
  const retries = groups.filter(group => group.length >= MIN_REPEATS && sendsCallOrMessage(group[0]!))
  const summarisedAttempts = new Set(retries.flatMap(group => group.slice(1, -1).map(callOrMessageOf)))
  for (const group of groups) {
    // When a count such as "5 more times" replaces the attempts of a retry loop, hide their losses and timeouts too.
    // The threshold is one lower for those, because the last attempt may succeed.
    const visible =
      group.length < MIN_REPEATS - 1
        ? group
        : group.filter(entry => sendsCallOrMessage(entry) || !summarisedAttempts.has(callOrMessageOf(entry)))
    const repeats = visible.length < MIN_REPEATS ? [] : visible.slice(1, -1)
    for (const entry of repeats.length === 0 ? visible : [visible[0]!, visible.at(-1)!]) foldedStory.set(entry, null)
    if (repeats.length > 0) foldedStory.set(repeats[0]!, describeRepeats(repeats))
  }
}

/**
 * Selects the entries of the folded story, a summary of the run. It shows requests, faults and changes of variables,
 * omits background traffic, and replaces repeats with a count.
 */
export const foldEntries = (entries: readonly RunLogEntry[]): FoldedEntries => {
  const foldedStory: FoldedEntries = new Map()
  // Messages between machines that run the solution are shown only if there are no changes of variables to show
  // instead.
  const showsPeerMessages = entries.every(({ kind, text }) => kind !== 'change' || text === null)
  const summarisedGroups = new Set<FaultGroup | undefined>()
  for (const [faultGroup, faults] of groupBy(entries, entry => entry.faultGroup)) {
    if (faultGroup === undefined || faults.length < MIN_GROUPED_FAULTS) continue
    summarisedGroups.add(faultGroup)
    const lateMs = faults.reduce((max, entry) => Math.max(max, entry.lateMs ?? 0), 0)
    const amount = lateMs > 0 ? ` by up to ${formatRoughDurationMs(lateMs)}` : ''
    foldedStory.set(faults[0]!, `${formatWithCommas(faults.length)} messages ${faultGroup.verbPhrase}${amount}`)
  }
  let segment: RunLogEntry[] = []
  for (const entry of entries) {
    const { role, text, faultGroup } = entry
    if (role === 'scenario') {
      foldRepeats(segment, foldedStory)
      segment = []
      if (text !== null) foldedStory.set(entry, null)
    } else if (
      text !== null &&
      !summarisedGroups.has(faultGroup) &&
      (role === 'main' || (role === 'peer-message' && showsPeerMessages))
    )
      segment.push(entry)
  }
  foldRepeats(segment, foldedStory)
  return foldedStory
}
