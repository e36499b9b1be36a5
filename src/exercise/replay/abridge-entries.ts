import { formatWithCommas } from '../../kernel/format-number.ts'
import { msToUs } from '../../kernel/time.ts'
import { toShortLine } from '../code/code-error.ts'
import type { ExercisePacket } from '../run/packet.ts'
import type { ClusterState, ExerciseRecording, MessageBody, RecordedEnvelope, ReplayStep } from '../run/recording.ts'
import { type ExerciseNarrator, packetLabelOf } from './exercise-narrator.ts'
import { type FoldedEntries, foldEntries } from './fold.ts'
import { entryTextOf, type RecordedEntry } from './recorded-entry.ts'

/**
 * A recording keeps all landmarks (the plan's requests and faults) and the last `LAST_ENTRIES` entries, and fills up to
 * this limit with the most important others.
 */
const MAX_ENTRIES = 4000
const LAST_ENTRIES = 1000

/**
 * In characters: the total for the message bodies that are kept in full, and the length to which each further body is
 * truncated.
 */
const BODY_LIMITS = { total: 2e6, truncated: 200 }

const MAX_SENTENCE_LENGTH = 120

const selectEntries = (entries: readonly RecordedEntry[], fold: FoldedEntries): ReadonlySet<RecordedEntry> => {
  // Rank 0 is always kept. The others are kept in order while there is room, the latest entries of a rank first: 1 is
  // the folded story (the condensed view of a run), 2 changes of variables, 3 other `main` entries that are not counted
  // in a tally, 4 faults and the entries that lead to them, and 5 the rest.
  const rankOf = (entry: RecordedEntry, index: number): number => {
    if (entry.role === 'landmark' || index >= entries.length - LAST_ENTRIES) return 0
    if (fold.has(entry)) return 1
    if (entry.kind === 'change') return 2
    if (entry.role === 'main' && entry.tally === undefined) return 3
    const next = entries[index + 1]
    return entry.kind === 'fault' || (next?.kind === 'fault' && next.packet === entry.packet) ? 4 : 5
  }
  const ranks: RecordedEntry[][] = [[], [], [], [], [], []]
  for (const [index, entry] of entries.entries()) ranks[rankOf(entry, index)]!.push(entry)
  const kept = new Set(ranks.shift())
  for (const entry of ranks.flatMap(rank => rank.reverse())) if (kept.size < MAX_ENTRIES) kept.add(entry)
  return kept
}

/**
 * The message bodies to keep. Later entries get room first, so the caller puts those of the folded story last. A body
 * that finds no room is truncated.
 */
const bodiesOf = (
  entries: readonly RecordedEntry[],
  narrator: ExerciseNarrator,
): ReadonlyMap<ExercisePacket | null, MessageBody> => {
  const bodies = new Map<ExercisePacket | null, MessageBody>()
  let room = BODY_LIMITS.total
  for (const { packet } of entries.toReversed()) {
    if (packet === null || bodies.has(packet)) continue
    const { length } = packet.json
    const json = length <= room ? packet.json : packet.json.slice(0, BODY_LIMITS.truncated)
    if (length <= room) room -= length
    bodies.set(packet, { title: toShortLine(narrator.describePacket(packet)), json, length })
  }
  return bodies
}

const envelopeOf = (packet: ExercisePacket, latencyMs: number | null, isBackground: boolean): RecordedEnvelope => {
  const { from, to, atMs } = packet
  const arrivesUs = latencyMs === null ? null : msToUs(atMs) + msToUs(latencyMs)
  return { from, to, label: packetLabelOf(packet), sentUs: msToUs(atMs), arrivesUs, isBackground }
}

/**
 * The fields of a `ReplayStep` that is about no machine, line of code or message, and is not in the folded story (the
 * condensed view of a run).
 */
export const REPLAY_STEP_DEFAULTS = { folded: null, line: null, machine: null, envelope: null, message: null } as const

/**
 * Turns all entries (logged events) of a run into a recording of bounded size: the steps of its story, the messages in
 * flight (`envelopes`) and the states of the cluster. A `gap` step marks each place where entries are left out.
 */
export const abridgeEntries = (
  entries: readonly RecordedEntry[],
  narrator: ExerciseNarrator,
): Pick<ExerciseRecording, 'steps' | 'envelopes' | 'clusterStates'> => {
  const fold = foldEntries(entries)
  const kept = selectEntries(entries, fold)
  const storyEntries = entries.filter(entry => kept.has(entry) && fold.has(entry))
  const bodies = bodiesOf([...entries.filter(entry => kept.has(entry)), ...storyEntries], narrator)
  const storyPackets = new Set(storyEntries.map(({ packet }) => packet))
  const [steps, envelopes, clusterStates]: [ReplayStep[], RecordedEnvelope[], ClusterState[]] = [[], [], []]
  let skipped = 0
  let latestState: RecordedEntry['clusterState'] | null = null
  for (const entry of entries) {
    const { atUs, kind, line, machine, packet, latenciesMs = [], arrow, clusterState } = entry
    if (packet !== null && (kept.has(entry) || storyPackets.has(packet))) {
      const isBackground = !storyPackets.has(packet) && !storyPackets.has(packet.call ?? packet)
      envelopes.push(...latenciesMs.map(ms => envelopeOf(packet, ms, isBackground)))
    }
    // The first entry is never skipped, so that the recording has an initial state.
    if (!kept.has(entry) && latestState !== null) {
      if (entry.text !== null) skipped++
      continue
    }
    const text = toShortLine(entryTextOf(entry), MAX_SENTENCE_LENGTH)
    if (text !== '') {
      const gap = skipped === 1 ? '1 step is left out' : `${formatWithCommas(skipped)} steps are left out`
      if (skipped > 0) steps.push({ ...REPLAY_STEP_DEFAULTS, atUs, kind: 'gap', text: gap })
      skipped = 0
      const folded = fold.has(entry) ? toShortLine(fold.get(entry) ?? text + (entry.foldedSuffix ?? ''), 240) : null
      const latencyMs = arrow === 'lost' ? null : (latenciesMs[0] ?? atUs / 1000 - (packet?.atMs ?? 0))
      const envelope = packet && arrow ? envelopeOf(packet, latencyMs, false) : null
      steps.push({ atUs, kind, text, folded, line, machine, envelope, message: bodies.get(packet) ?? null })
    }
    if (clusterState !== latestState) clusterStates.push({ ...clusterState, atUs, steps: steps.length })
    latestState = clusterState
  }
  return { steps, envelopes, clusterStates }
}
