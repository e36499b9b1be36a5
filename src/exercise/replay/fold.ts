import { formatWithCommas } from '../../kernel/format-number.ts'
import { groupBy } from '../../kernel/group-by.ts'
import type { ExercisePacket } from '../run/packet.ts'
import { formatRoughDurationMs } from './exercise-narrator.ts'
import { entryTextOf, type FaultGroup, type RunLogEntry } from './run-log-entry.ts'

/** The summary of a run replaces similar entries with a count once there are this many. */
const MIN_REPEATS = 4
/** The summary reports the faults of a `FaultGroup` in one sentence once there are this many. */
const MIN_GROUPED_FAULTS = 3

/** Maps each entry in the run's summary to a sentence that covers several entries, or to null to keep its own. */
export type FoldedEntries = Map<RunLogEntry, string | null>

/** The packet that the entry is about or, if that is a reply, the call that it replies to. */
const initiatingPacketOf = ({ packet }: RunLogEntry): ExercisePacket | null => packet?.call ?? packet

const sendsInitiatingPacket = ({ packet, latenciesMs }: RunLogEntry): boolean =>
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
 * Adds a segment, the entries between two of the scenario's requests or faults, to the summary. Of `MIN_REPEATS` or
 * more entries with the same `repeatKey`, the first and the last are kept, and a count replaces the rest.
 */
const foldRepeats = (segment: readonly RunLogEntry[], foldedStory: FoldedEntries): void => {
  const groups = [...groupBy(segment, ({ repeatKey }) => repeatKey).values()]
  const retries = groups.filter(group => group.length >= MIN_REPEATS && sendsInitiatingPacket(group[0]!))
  const summarisedAttempts = new Set(retries.flatMap(group => group.slice(1, -1).map(initiatingPacketOf)))
  for (const group of groups) {
    // When a count such as "5 more times" replaces the attempts of a retry loop, hide their losses and timeouts too.
    // `MIN_REPEATS` attempts cause only `MIN_REPEATS - 1` losses if the last attempt succeeds.
    const visible =
      group.length < MIN_REPEATS - 1
        ? group
        : group.filter(entry => sendsInitiatingPacket(entry) || !summarisedAttempts.has(initiatingPacketOf(entry)))
    const repeats = visible.length < MIN_REPEATS ? [] : visible.slice(1, -1)
    for (const entry of repeats.length === 0 ? visible : [visible[0]!, visible.at(-1)!]) foldedStory.set(entry, null)
    if (repeats.length > 0) foldedStory.set(repeats[0]!, describeRepeats(repeats))
  }
}

/**
 * Selects the entries of the folded story, the summary that the screen shows with its details collapsed. It has
 * requests, faults and changes of variables, omits background traffic, and replaces repeats with a count.
 */
export const foldEntries = (entries: readonly RunLogEntry[]): FoldedEntries => {
  const foldedStory: FoldedEntries = new Map()
  // If the run shows any variables changing, those changes replace all messages between the solution's machines.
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
