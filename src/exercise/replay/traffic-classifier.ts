import { type Exercise, LEARNER_CODE_KEYWORD } from '../../course/exercises/exercise.ts'
import type { ExercisePacket } from '../run/packet.ts'
import type { FaultGroupTag, RunLogEntry } from './run-log-entry.ts'

const repeatKeyOf = ({ kind, from, to, type }: ExercisePacket): string => `${from} ${to} ${kind} ${type}`

/** Returns the tag in `groups` that has the same `verbPhrase` as `tag`, after adding `tag` if there is none. */
const getOrAddGroup = (groups: Map<string, FaultGroupTag>, tag: FaultGroupTag): FaultGroupTag => {
  const group = groups.get(tag.verbPhrase) ?? tag
  groups.set(tag.verbPhrase, group)
  return group
}

/**
 * Decides how a run's summary treats each message. It recognises background traffic, such as gossip and polling, which
 * the summary hides. It also groups similar faults, which the summary tells in one sentence, such as "12 messages are
 * delayed". The log entries of such a group share a `FaultGroupTag`.
 */
export class TrafficClassifier {
  readonly #delayedPackets = new Set<ExercisePacket>()
  readonly #machines: Exercise['machines']
  /** The latest body for each combination of sender, receiver, kind and type, to detect repeats. */
  readonly #latestBodies = new Map<string, string>()
  /** The groups that new losses at a cut link or a crashed machine join, by `verbPhrase`. */
  readonly #unreachableReceiverGroups = new Map<string, FaultGroupTag>()
  /** The groups that new random losses, delays and duplicates join, by `verbPhrase`. */
  readonly #randomFaultGroups = new Map<string, FaultGroupTag>()

  constructor({ machines }: Exercise) {
    this.#machines = machines
  }

  isBetweenSolutionMachines({ from, to }: ExercisePacket): boolean {
    return this.#machines[from]?.runs === LEARNER_CODE_KEYWORD && this.#machines[to]?.runs === LEARNER_CODE_KEYWORD
  }

  recordDelay(packet: ExercisePacket): void {
    this.#delayedPackets.add(packet)
  }

  isDelayed(packet: ExercisePacket): boolean {
    return this.#delayedPackets.has(packet)
  }

  /**
   * Records a send, and returns the `importance` that decides whether the run's summary shows it. A message is
   * background traffic if it stems from a machine's own activity, such as a gossip timer, and repeats the body last
   * sent with that type to that receiver.
   */
  recordSend(packet: ExercisePacket): RunLogEntry['importance'] {
    const repeatKey = repeatKeyOf(packet)
    const isRepeat = this.#latestBodies.get(repeatKey) === packet.json
    this.#latestBodies.set(repeatKey, packet.json)
    if (isRepeat && this.#isSelfInitiated(packet)) return 'background'
    return this.isBetweenSolutionMachines(packet) ? 'peer-message' : 'main'
  }

  /**
   * Called when a call times out. Returns `background` to hide the timeout from the run's summary, or `main` to show
   * it. It is hidden if the call is between the solution's machines, and stems from something like a gossip timer
   * rather than from a client's request or a fault.
   */
  recordTimeout(call: ExercisePacket): RunLogEntry['importance'] {
    if (this.isBetweenSolutionMachines(call) && this.#isSelfInitiated(call)) return 'background'
    // `recordSend` may hide a message that repeats the previous body. Forget this body, so that a retry is shown.
    this.#latestBodies.delete(repeatKeyOf(call))
    return 'main'
  }

  /**
   * The tag for a message that is lost at a cut link or a crashed machine. `verbPhrase` is what happens, such as "are
   * lost at the cut". Losses with the same phrase get the same tag, so that the summary counts them in one sentence.
   * The count starts afresh whenever a link or a machine goes down or comes back.
   */
  unreachableReceiverGroup(verbPhrase: string): FaultGroupTag {
    return getOrAddGroup(this.#unreachableReceiverGroups, { verbPhrase, cause: 'unreachable-receiver' })
  }

  /**
   * The tag for a packet that a random fault has struck. `verbPhrase` is what happens, such as "are delayed". Faults
   * with the same phrase get the same tag, so that the summary counts them in one sentence. The count starts afresh at
   * each request, crash or other event of the scenario.
   *
   * Only packets between the solution's machines get a tag. A fault of any other packet has its own sentence.
   */
  randomFaultGroup(packet: ExercisePacket, verbPhrase: string): FaultGroupTag | undefined {
    return this.isBetweenSolutionMachines(packet)
      ? getOrAddGroup(this.#randomFaultGroups, { verbPhrase, cause: 'random' })
      : undefined
  }

  /**
   * Starts a new count of the messages that are lost at a cut link or a crashed machine. Call it with the `machine`
   * that has crashed, paused or come back, or without one when links are cut or healed.
   */
  onReachabilityChange(machine?: string): void {
    this.#unreachableReceiverGroups.clear()
    if (machine === undefined) return
    // Forget the bodies that `machine` last sent, so that its next messages are not hidden as repeats.
    for (const repeatKey of this.#latestBodies.keys())
      if (repeatKey.startsWith(`${machine} `)) this.#latestBodies.delete(repeatKey)
  }

  /**
   * Starts new counts for sentences such as "12 messages are delayed". It is called at each request, crash or other
   * event of the scenario, so that no count mixes messages from before and after that event.
   */
  startNewRandomFaultGroups(): void {
    this.#randomFaultGroups.clear()
  }

  /**
   * Whether the message stems from a machine's own activity, such as a gossip timer that the machine set when it
   * started, rather than from the scenario.
   */
  #isSelfInitiated({ originId }: ExercisePacket): boolean {
    return Object.hasOwn(this.#machines, originId)
  }
}
