import type { ExercisePacket } from '../run/packet.ts'
import type { ClusterState, ReplayStep } from '../run/recording.ts'

/**
 * Similar message faults that the summary of a run reports in one sentence, such as "12 messages are delayed". Groups
 * are compared by reference.
 */
export interface FaultGroup {
  /** What happens to the messages, such as "are delayed". */
  readonly verbPhrase: string
  /** Whether the group's messages were lost to a cut link or a crashed machine, not to a random message fault. */
  readonly isUnreachable: boolean
}

/** An entry in the `Recorder`'s full log of a run. `abridgeEntries` turns the important ones into `ReplayStep`s. */
export interface RunLogEntry extends Pick<ReplayStep, 'atUs' | 'kind' | 'line' | 'machine'> {
  /**
   * How the summary of the run treats the entry:
   * - `scenario`: one of the scenario's requests, or a fault such as a crash or a cut link, which is always shown
   * - `main`: shown, but replaced by a count if it repeats
   * - `peer-message`: a message between the solution's machines, shown only if the run shows no variable changing
   * - `background`: left out
   */
  readonly role: 'scenario' | 'main' | 'peer-message' | 'background'
  /** The entry's sentence in the story, if any. Sentences about messages are lazy, as most are never needed. */
  readonly text: string | (() => string) | null
  /** Appended to `text` in the summary of the run only, for example ` and loses 3 unsynced keys`. */
  readonly foldedSuffix?: string
  /** Entries that share this key are repeats of each other, and exact repeats if they share `detail` too. */
  readonly repeatKey: string
  readonly detail: string
  /** The type of the request or `world.note` call that the entry describes, if any, for `restrictToOutline`. */
  readonly requestOrNoteType?: string
  /** How much a fault has delayed the entry's message, on top of its latency. */
  readonly lateMs?: number
  /** Set on a message fault that may be merged with similar ones, as in "12 messages are delayed". */
  readonly faultGroup?: FaultGroup | undefined
  /** The message that the entry is about, or that caused it. */
  readonly packet: ExercisePacket | null
  /** Set on the entry that sends `packet`: its latency, then that of each duplicate. Empty if the packet is lost. */
  readonly latenciesMs?: readonly number[]
  /** The kind of arrow to draw for the message in the timeline view, a space-time diagram. */
  readonly arrow?: 'lost' | 'arrives' | undefined
  /** The state of the cluster after this entry. */
  readonly clusterState: Omit<ClusterState, 'atUs' | 'stepCount'>
}

/** Evaluates the entry's `text`. Empty if it has none. */
export const entryTextOf = ({ text }: RunLogEntry): string => (typeof text === 'function' ? text() : (text ?? ''))
