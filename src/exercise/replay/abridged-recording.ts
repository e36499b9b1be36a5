import { formatWithCommas } from '../../kernel/format-number.ts'
import { msToUs } from '../../kernel/time.ts'
import { sanitizeAndTruncate } from '../code/code-error.ts'
import type { ExercisePacket } from '../run/packet.ts'
import type {
  ExerciseRecording,
  RecordedClusterState,
  RecordedPacketBody,
  RecordedPacketFlight,
  ReplayStep,
} from '../run/recording.ts'
import { type ExerciseNarrator, packetLabelOf } from './exercise-narrator.ts'
import { type RunLogEntry, textOfRunLogEntry } from './run-log-entry.ts'
import { type SummaryEntries, summariseRunLog } from './summarise-run-log.ts'

/**
 * The number of log entries to which a recording is reduced. The scenario's requests and faults, and the last
 * `FINAL_ENTRIES_ALWAYS_KEPT` entries, are kept even beyond this.
 */
const MAX_ENTRIES = 4000
const FINAL_ENTRIES_ALWAYS_KEPT = 1000

/**
 * `totalChars` is the budget for complete message bodies. It goes first to the messages in the run's summary, then to
 * the newest messages. Other bodies are cut to `truncatedChars`.
 */
const BODY_LIMITS = { totalChars: 2e6, truncatedChars: 200 }

const MAX_SENTENCE_LENGTH = 120
const MAX_SUMMARY_SENTENCE_LENGTH = 240

const selectEntries = (entries: readonly RunLogEntry[], summary: SummaryEntries): ReadonlySet<RunLogEntry> => {
  // An entry's priority. Rank 0 is always kept: the scenario's requests, its faults such as crashes, and the end of the
  // run. The other ranks are kept in this order while there is room:
  // 1. entries that the run's summary shows
  // 2. changes of variables
  // 3. other entries of importance `main`, except message faults in a `faultGroup`
  // 4. the remaining message faults, and the sends of the messages that they affect
  // 5. the rest
  const rankOf = (entry: RunLogEntry, index: number): number => {
    if (entry.importance === 'scenario' || index >= entries.length - FINAL_ENTRIES_ALWAYS_KEPT) return 0
    if (summary.has(entry)) return 1
    if (entry.kind === 'change') return 2
    if (entry.importance === 'main' && entry.faultGroup === undefined) return 3
    const next = entries[index + 1]
    return entry.kind === 'fault' || (next?.kind === 'fault' && next.packet === entry.packet) ? 4 : 5
  }
  const ranks: RunLogEntry[][] = [[], [], [], [], [], []]
  for (const [index, entry] of entries.entries()) ranks[rankOf(entry, index)]!.push(entry)
  const kept = new Set(ranks.shift())
  // Fill the remaining room rank by rank. If a rank does not fit entirely, keep its latest entries.
  for (const entry of ranks.flatMap(rank => rank.reverse())) if (kept.size < MAX_ENTRIES) kept.add(entry)
  return kept
}

/** The message bodies for the recording. Those for which no room is left are truncated. */
const bodiesOf = (
  entriesByPriority: readonly RunLogEntry[],
  narrator: ExerciseNarrator,
): ReadonlyMap<ExercisePacket | null, RecordedPacketBody> => {
  const bodies = new Map<ExercisePacket | null, RecordedPacketBody>()
  let room = BODY_LIMITS.totalChars
  for (const { packet } of entriesByPriority) {
    if (packet === null || bodies.has(packet)) continue
    const { length: fullLength } = packet.json
    const json = fullLength <= room ? packet.json : packet.json.slice(0, BODY_LIMITS.truncatedChars)
    if (fullLength <= room) room -= fullLength
    bodies.set(packet, { title: sanitizeAndTruncate(narrator.describePacket(packet)), json, fullLength })
  }
  return bodies
}

const recordedMessageOf = (
  packet: ExercisePacket,
  latencyMs: number | null,
  isHiddenInSummary: boolean,
): RecordedPacketFlight => {
  const { from, to, atMs } = packet
  const arrivesUs = latencyMs === null ? null : msToUs(atMs) + msToUs(latencyMs)
  return { from, to, label: packetLabelOf(packet), sentUs: msToUs(atMs), arrivesUs, isHiddenInSummary }
}

/** The fields of a `ReplayStep` that has no details beyond its time, kind and text. */
export const REPLAY_STEP_DEFAULTS = {
  summaryText: null,
  line: null,
  machine: null,
  arrow: null,
  messageBody: null,
} as const

/**
 * Turns the full log of a run into a recording of bounded size. If the log is too long, routine entries such as
 * background traffic are dropped first (see `selectEntries`).
 *
 * Each kept entry that has text becomes a `ReplayStep`, and a step of kind `gap` stands for dropped entries. The
 * `messages` are the messages that the map draws in flight.
 */
export const buildAbridgedRecording = (
  entries: readonly RunLogEntry[],
  narrator: ExerciseNarrator,
): Pick<ExerciseRecording, 'steps' | 'messages' | 'clusterStates'> => {
  const summary = summariseRunLog(entries)
  const kept = selectEntries(entries, summary)
  const keptLatestFirst = entries.filter(entry => kept.has(entry)).reverse()
  const summaryEntries = keptLatestFirst.filter(entry => summary.has(entry))
  const bodies = bodiesOf([...summaryEntries, ...keptLatestFirst.filter(entry => !summary.has(entry))], narrator)
  const summaryPackets = new Set(summaryEntries.map(({ packet }) => packet))
  const [steps, messages, clusterStates]: [ReplayStep[], RecordedPacketFlight[], RecordedClusterState[]] = [[], [], []]
  let skipped = 0
  let latestState: RunLogEntry['clusterState'] | null = null
  for (const entry of entries) {
    const { atUs, kind, line, machine, packet, latenciesMs = [], arrowKind, clusterState } = entry
    if (packet !== null && (kept.has(entry) || summaryPackets.has(packet))) {
      const isHiddenInSummary = !summaryPackets.has(packet) && !summaryPackets.has(packet.call ?? packet)
      messages.push(...latenciesMs.map(ms => recordedMessageOf(packet, ms, isHiddenInSummary)))
    }
    // `latestState` is null only at the first entry, which is kept to give the recording an initial state.
    if (!kept.has(entry) && latestState !== null) {
      if (entry.text !== null) skipped++
      continue
    }
    const text = sanitizeAndTruncate(textOfRunLogEntry(entry), MAX_SENTENCE_LENGTH)
    if (text !== '') {
      const gap = skipped === 1 ? '1 step is left out' : `${formatWithCommas(skipped)} steps are left out`
      if (skipped > 0) steps.push({ ...REPLAY_STEP_DEFAULTS, atUs, kind: 'gap', text: gap })
      skipped = 0
      const sentence = summary.get(entry)?.mergedText ?? text + (entry.summarySuffix ?? '')
      const summaryText = summary.has(entry) ? sanitizeAndTruncate(sentence, MAX_SUMMARY_SENTENCE_LENGTH) : null
      const latencyMs = arrowKind === 'lost' ? null : (latenciesMs[0] ?? atUs / 1000 - (packet?.atMs ?? 0))
      const arrow = packet && arrowKind ? recordedMessageOf(packet, latencyMs, false) : null
      steps.push({ atUs, kind, text, summaryText, line, machine, arrow, messageBody: bodies.get(packet) ?? null })
    }
    if (clusterState !== latestState) clusterStates.push({ ...clusterState, atUs, stepCount: steps.length })
    latestState = clusterState
  }
  return { steps, messages, clusterStates }
}
