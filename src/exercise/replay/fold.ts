import { formatWithCommas } from '../../kernel/format-number.ts'
import { groupBy } from '../../kernel/group-by.ts'
import type { ExercisePacket } from '../run/packet.ts'
import { formatRoughDurationMs } from './exercise-narrator.ts'
import { entryTextOf, type FaultGroup, type RunLogEntry } from './run-log-entry.ts'

/** The folded story, a run's summary, replaces similar entries with a count once there are this many. */
const MIN_REPEATS = 4
/** The run's summary reports the faults of a `FaultGroup` in one sentence once there are this many. */
const MIN_GROUPED_FAULTS = 3

/**
 * The log entries that appear in the folded story, a short summary of the run. An entry that is not in the map is
 * omitted. An entry that maps to null keeps its own text. Where several entries are merged, the first of them maps to a
 * sentence that covers them all.
 */
export type FoldedEntries = Map<RunLogEntry, string | null>

/** For an entry about a reply, the call that the reply answers. For any other entry, its own packet. */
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
 * Adds a segment of the log to the run's summary, `foldedStory`. A segment is the entries between two of the scenario's
 * requests or faults.
 *
 * Similar entries share a `repeatKey`, as do all `charge` calls from shop to bank. If there are `MIN_REPEATS` or more,
 * the first and the last are kept, and a count replaces the rest.
 */
const foldRepeats = (segment: readonly RunLogEntry[], foldedStory: FoldedEntries): void => {
  const groups = [...groupBy(segment, ({ repeatKey }) => repeatKey).values()]
  const retries = groups.filter(group => group.length >= MIN_REPEATS && sendsInitiatingPacket(group[0]!))
  const summarisedAttempts = new Set(retries.flatMap(group => group.slice(1, -1).map(initiatingPacketOf)))
  for (const group of groups) {
    // When a count such as "5 more times" replaces the attempts of a retry loop, hide their losses and timeouts too.
    // The threshold is one less than `MIN_REPEATS`, because four attempts cause only three losses if the last attempt
    // succeeds.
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
 * Selects the log entries for the folded story, a short summary of the run. The folded story has requests, faults,
 * changes of variables and what the machines do. It omits background traffic, and replaces repeats with a count.
 */
export const foldEntries = (entries: readonly RunLogEntry[]): FoldedEntries => {
  const foldedStory: FoldedEntries = new Map()
  // The summary shows messages between the solution's machines only if the run has no change of variables to show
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
