import { formatWithCommas } from '../../kernel/format-number.ts'
import { groupBy } from '../../kernel/group-by.ts'
import type { ExercisePacket } from '../run/packet.ts'
import { formatRoughDurationMs } from './exercise-narrator.ts'
import { entryTextOf, type FaultTally, type RecordedEntry } from './recorded-entry.ts'

/**
 * How many entries it takes before they are folded into a count: `MIN_REPEATS` with the same `topic`, or `MIN_TALLY`
 * faults of the same `FaultTally`.
 */
const MIN_REPEATS = 4
const MIN_TALLY = 3

/**
 * The entries of the folded story, the condensed view of a run. An entry that stands for several maps to a summary
 * sentence, and any other to null.
 */
export type FoldedEntries = Map<RecordedEntry, string | null>

/** The call or message that started the entry's exchange. */
const initialPacketOf = ({ packet }: RecordedEntry): ExercisePacket | null => packet?.call ?? packet

const startsExchange = ({ packet, latenciesMs }: RecordedEntry): boolean =>
  latenciesMs !== undefined && packet?.call === null

const describeRepeats = (repeats: readonly RecordedEntry[]): string => {
  const [first] = repeats as [RecordedEntry]
  const isExact = repeats.every(({ kind, detail }) => kind !== 'change' && detail === first.detail)
  const count = isExact
    ? `${formatWithCommas(repeats.length)} more times`
    : `and ${formatWithCommas(repeats.length - 1)} more like it`
  return `${entryTextOf(first)}, ${count}`
}

/**
 * Adds a segment (the entries between two requests or planned faults) to `fold`. Repeats are entries with the same
 * `topic`. Of each large group of them it keeps the first and the last, and replaces those in between with a count.
 */
const foldRepeats = (segment: readonly RecordedEntry[], fold: FoldedEntries): void => {
  const groups = [...groupBy(segment, ({ topic }) => topic).values()]
  const retries = groups.filter(group => group.length >= MIN_REPEATS && startsExchange(group[0]!))
  const counted = new Set(retries.flatMap(group => group.slice(1, -1).map(initialPacketOf)))
  for (const group of groups) {
    // The count of a retry loop also covers the loss and the timeout of each attempt. These can be one fewer than the
    // attempts, because the last one may succeed.
    const visible =
      group.length < MIN_REPEATS - 1
        ? group
        : group.filter(entry => startsExchange(entry) || !counted.has(initialPacketOf(entry)))
    const repeats = visible.length < MIN_REPEATS ? [] : visible.slice(1, -1)
    for (const entry of repeats.length === 0 ? visible : [visible[0]!, visible.at(-1)!]) fold.set(entry, null)
    if (repeats.length > 0) fold.set(repeats[0]!, describeRepeats(repeats))
  }
}

/**
 * Selects the entries of the folded story, the condensed view of a run: its requests, faults and changes, with a count
 * in place of repeats.
 */
export const foldEntries = (entries: readonly RecordedEntry[]): FoldedEntries => {
  const fold: FoldedEntries = new Map()
  // Messages between machines that run the solution (`news`) are shown only if there are no changes of variables to
  // show.
  const includesNews = entries.every(({ kind, text }) => kind !== 'change' || text === null)
  const tallied = new Set<FaultTally | undefined>()
  for (const [tally, group] of groupBy(entries, entry => entry.tally)) {
    if (tally === undefined || group.length < MIN_TALLY) continue
    tallied.add(tally)
    const lateMs = group.reduce((max, entry) => Math.max(max, entry.lateMs ?? 0), 0)
    const amount = lateMs > 0 ? ` by up to ${formatRoughDurationMs(lateMs)}` : ''
    fold.set(group[0]!, `${formatWithCommas(group.length)} messages ${tally.predicate}${amount}`)
  }
  let segment: RecordedEntry[] = []
  for (const entry of entries) {
    const { role, text, tally } = entry
    if (role === 'landmark') {
      foldRepeats(segment, fold)
      segment = []
      if (text !== null) fold.set(entry, null)
    } else if (text !== null && !tallied.has(tally) && (role === 'main' || (role === 'news' && includesNews)))
      segment.push(entry)
  }
  foldRepeats(segment, fold)
  return fold
}
