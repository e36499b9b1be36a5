import type { ExercisePacket } from '../run/packet.ts'
import type { ClusterState, ReplayStep } from '../run/recording.ts'

/**
 * Similar message faults that the summary of a run reports in one sentence, such as "12 messages are lost at the cut".
 * The entries of a group all refer to the same object.
 */
export interface FaultGroup {
  /** What happens to the messages, such as "are delayed". */
  readonly verbPhrase: string
  /** Whether the messages are lost to a cut link or a crashed machine, rather than struck at random. */
  readonly isOutage: boolean
}

/** An entry in the `Recorder`'s full log of a run. Only some entries become steps of the final recording. */
export interface RunLogEntry extends Pick<ReplayStep, 'atUs' | 'kind' | 'line' | 'machine'> {
  /**
   * How the folded (summarised) story treats the entry:
   * - `scenario`: one of the scenario's requests, or a fault such as a crash or a cut link, which is always shown
   * - `main`: shown, but replaced by a count if it repeats
   * - `peer-message`: a message between machines that run the solution, shown only if there are no changes of variables
   *   to show instead
   * - `background`: left out
   */
  readonly role: 'scenario' | 'main' | 'peer-message' | 'background'
  /**
   * The entry's sentence in the story, or null if it has none. Most sentences about messages are never needed, so those
   * are built lazily.
   */
  readonly text: string | (() => string) | null
  /** Text that is appended to the sentence only while the story is folded into a summary. */
  readonly foldedSuffix?: string
  /**
   * The summary of a run counts entries with the same key as repeats, and as exact repeats if `detail` is the same too.
   */
  readonly repeatKey: string
  readonly detail: string
  /**
   * Set if the entry describes a request or a `world.note`. The `outline` in exercise.yaml selects entries by this
   * type.
   */
  readonly requestOrNoteType?: string
  /** How much a fault has delayed the entry's message, on top of its latency. */
  readonly lateMs?: number
  /** Set if the entry is a message fault that the summary may report together with similar ones. */
  readonly faultGroup?: FaultGroup | undefined
  /** The message that the entry is about, or that caused it. */
  readonly packet: ExercisePacket | null
  /**
   * Set on the entry that sends `packet`: its latency, followed by that of each duplicate. Empty if the packet is lost.
   */
  readonly latenciesMs?: readonly number[]
  /** The kind of arrow to draw for the message in the timeline view, a space-time diagram. */
  readonly arrow?: 'lost' | 'arrives' | undefined
  /** The state of the cluster after this entry. */
  readonly clusterState: Omit<ClusterState, 'atUs' | 'stepCount'>
}

/** The entry's sentence, which is built now if it was left for later. Empty if it has none. */
export const entryTextOf = ({ text }: RunLogEntry): string => (typeof text === 'function' ? text() : (text ?? ''))
