import { formatWithCommas } from '../../kernel/format-number.ts'
import { groupBy } from '../../kernel/group-by.ts'
import type { ExercisePacket } from '../run/packet.ts'
import { formatRoughDurationMs } from './exercise-narrator.ts'
import { type FaultGroupTag, type RunLogEntry, textOfRunLogEntry } from './run-log-entry.ts'

/** The summary replaces similar entries with a count once there are this many. */
const MIN_REPEATS = 4
/** The fewest failures, such as timeouts, in a retry loop of `MIN_REPEATS` attempts. The last attempt may succeed. */
const MIN_REPEATED_FAILURES = MIN_REPEATS - 1
/** If at least this many faults share a `FaultGroupTag`, the summary merges them into one sentence. */
const MIN_GROUPED_FAULTS = 3

/**
 * The log entries that a run's summary shows. Where one sentence covers several entries, only the first of them is in
 * the map, with that sentence as its `mergedText`.
 */
export type SummaryEntries = Map<RunLogEntry, { readonly mergedText?: string }>

/** The packet that began the exchange that an entry is about: for a reply its call, and otherwise the packet itself. */
const initiatingPacketOf = ({ packet }: RunLogEntry): ExercisePacket | null => packet?.call ?? packet

const sendsInitiatingPacket = ({ packet, latenciesMs }: RunLogEntry): boolean =>
  latenciesMs !== undefined && packet?.call === null

const describeRepeats = (repeats: readonly RunLogEntry[]): string => {
  const [first] = repeats as [RunLogEntry]
  const isExact = repeats.every(
    ({ kind, exactRepeatKey }) => kind !== 'change' && exactRepeatKey === first.exactRepeatKey,
  )
  const count = isExact
    ? `${formatWithCommas(repeats.length)} more times`
    : `and ${formatWithCommas(repeats.length - 1)} more like it`
  return `${textOfRunLogEntry(first)}, ${count}`
}

/**
 * Adds one segment of the log to the summary. If `MIN_REPEATS` or more of its entries share a `repeatKey`, the first
 * and the last are kept, and a count replaces the rest.
 *
 * A segment runs from one of the scenario's requests or faults to the next, so a count never reaches across a crash,
 * for example.
 */
const addSegment = (segment: readonly RunLogEntry[], summary: SummaryEntries): void => {
  const groups = [...groupBy(segment, ({ repeatKey }) => repeatKey).values()]
  const retries = groups.filter(group => group.length >= MIN_REPEATS && sendsInitiatingPacket(group[0]!))
  const summarisedAttempts = new Set(retries.flatMap(group => group.slice(1, -1).map(initiatingPacketOf)))
  for (const group of groups) {
    // A count such as "5 more times" replaces the middle attempts of a retry loop, so hide what became of those
    // attempts too, such as their timeouts. A group too small to be the loop's routine failures stays whole.
    const visible =
      group.length < MIN_REPEATED_FAILURES
        ? group
        : group.filter(entry => sendsInitiatingPacket(entry) || !summarisedAttempts.has(initiatingPacketOf(entry)))
    const repeats = visible.length < MIN_REPEATS ? [] : visible.slice(1, -1)
    for (const entry of repeats.length === 0 ? visible : [visible[0]!, visible.at(-1)!]) summary.set(entry, {})
    if (repeats.length > 0) summary.set(repeats[0]!, { mergedText: describeRepeats(repeats) })
  }
}

/**
 * Selects the entries for a run's summary, the short form of its story: requests, faults, changes of variables and what
 * the machines do. Background traffic is left out, and a count replaces repeats.
 */
export const summariseRunLog = (entries: readonly RunLogEntry[]): SummaryEntries => {
  const summary: SummaryEntries = new Map()
  // A change of variables names the message that caused it: "n1 gets n2's gossip: term = 2". So the messages between
  // the solution's machines need rows of their own only if the run has no such changes.
  const showsPeerMessages = entries.every(({ kind, text }) => kind !== 'change' || text === null)
  const summarisedGroups = new Set<FaultGroupTag | undefined>()
  for (const [faultGroup, faults] of groupBy(entries, entry => entry.faultGroup)) {
    if (faultGroup === undefined || faults.length < MIN_GROUPED_FAULTS) continue
    summarisedGroups.add(faultGroup)
    const maxDelayMs = faults.reduce((max, entry) => Math.max(max, entry.extraDelayMs ?? 0), 0)
    const amount = maxDelayMs > 0 ? ` by up to ${formatRoughDurationMs(maxDelayMs)}` : ''
    const mergedText = `${formatWithCommas(faults.length)} messages ${faultGroup.verbPhrase}${amount}`
    summary.set(faults[0]!, { mergedText })
  }
  // The scenario's requests and faults are always shown. They split the log into segments, and repeats are counted
  // within each segment.
  let segment: RunLogEntry[] = []
  for (const entry of entries) {
    const { importance, text, faultGroup } = entry
    if (importance === 'scenario') {
      addSegment(segment, summary)
      segment = []
      if (text !== null) summary.set(entry, {})
    } else if (
      text !== null &&
      !summarisedGroups.has(faultGroup) &&
      (importance === 'main' || (importance === 'peer-message' && showsPeerMessages))
    )
      segment.push(entry)
  }
  addSegment(segment, summary)
  return summary
}
