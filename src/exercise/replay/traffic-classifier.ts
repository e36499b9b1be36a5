import { toDisplayName } from '../../check/format.ts'
import { type Exercise, LEARNER_PROGRAM } from '../../course/exercises/exercise.ts'
import type { ExercisePacket } from '../run/packet.ts'
import type { FaultGroup, RunLogEntry } from './run-log-entry.ts'

const repeatKeyOf = ({ kind, from, to, type }: ExercisePacket): string => `${from} ${to} ${kind} ${type}`

const getOrCreateGroup = (groups: Map<string, FaultGroup>, verbPhrase: string, isUnreachable: boolean): FaultGroup => {
  const group = groups.get(verbPhrase) ?? { verbPhrase, isUnreachable }
  groups.set(verbPhrase, group)
  return group
}

/**
 * Decides how the folded story, a short summary of the run, treats each message. It recognises background traffic, such
 * as gossip and polling, and sorts message faults into groups that get one sentence each.
 */
export class TrafficClassifier {
  /** The messages that a fault has delayed. The `Recorder` adds them. */
  readonly delayedPackets = new Set<ExercisePacket>()
  readonly #machines: Exercise['machines']
  /**
   * The latest message body, kept to detect repeats. The key joins the sender, the receiver, the kind (such as `call`)
   * and the type (such as `gossip`).
   */
  readonly #latestBodies = new Map<string, string>()
  readonly #unreachableGroups = new Map<string, FaultGroup>()
  readonly #randomFaultGroups = new Map<string, FaultGroup>()

  constructor({ machines }: Exercise) {
    this.#machines = machines
  }

  isBetweenSolutionMachines({ from, to }: ExercisePacket): boolean {
    return this.#machines[from]?.runs === LEARNER_PROGRAM && this.#machines[to]?.runs === LEARNER_PROGRAM
  }

  /** Names a message in a sentence: `n2's gossip`, or `n2's late gossip` if a fault has delayed it. */
  describe(packet: ExercisePacket): string {
    const { from, kind, type, call } = packet
    return `${this.#machines[from]?.client ? toDisplayName(from) : from}'s ${this.delayedPackets.has(packet) ? 'late ' : ''}${call === null ? type : kind}`
  }

  /**
   * Records a send, and returns the `role` that decides whether the run's summary shows it. A message is background
   * traffic if it stems from a machine's own activity, such as a gossip timer, and repeats the body last sent with that
   * type to that receiver.
   */
  classifySend(packet: ExercisePacket): RunLogEntry['role'] {
    const repeatKey = repeatKeyOf(packet)
    const isRepeat = this.#latestBodies.get(repeatKey) === packet.json
    this.#latestBodies.set(repeatKey, packet.json)
    if (isRepeat && this.#isSelfInitiated(packet)) return 'background'
    return this.isBetweenSolutionMachines(packet) ? 'peer-message' : 'main'
  }

  /**
   * Records a timeout, and returns `background` to hide it from the run's summary or `main` to show it. A timeout is
   * hidden if the call is between the solution's machines and stems from their own activity, such as a gossip timer.
   */
  classifyTimeout(call: ExercisePacket): RunLogEntry['role'] {
    if (this.isBetweenSolutionMachines(call) && this.#isSelfInitiated(call)) return 'background'
    // Forget the call's body, so that `classifySend` does not take a retry for repetitive background traffic.
    this.#latestBodies.delete(repeatKeyOf(call))
    return 'main'
  }

  /**
   * Returns the current group for messages lost at a cut link or a crashed machine. The run's summary reports a group
   * in one sentence, such as "12 messages are lost at the cut". Losses with the same `verbPhrase` join the same group
   * until `onReachabilityChange` is called.
   */
  unreachableGroup(verbPhrase: string): FaultGroup {
    return getOrCreateGroup(this.#unreachableGroups, verbPhrase, true)
  }

  /**
   * Returns the group to which a random message fault belongs. The run's summary reports a group in one sentence, such
   * as "12 messages are delayed". Faults with the same `verbPhrase` join the same group until
   * `startNewRandomFaultGroups` is called. Returns undefined unless the packet is between the solution's machines.
   */
  randomFaultGroup(packet: ExercisePacket, verbPhrase: string): FaultGroup | undefined {
    return this.isBetweenSolutionMachines(packet)
      ? getOrCreateGroup(this.#randomFaultGroups, verbPhrase, false)
      : undefined
  }

  /**
   * Called when links are cut or healed, or when `machine` crashes, pauses or comes back. The summary then counts lost
   * messages afresh. What `machine` has sent is forgotten, so that its next messages are not hidden as repeats.
   */
  onReachabilityChange(machine?: string): void {
    this.#unreachableGroups.clear()
    for (const repeatKey of this.#latestBodies.keys())
      if (repeatKey.startsWith(`${machine} `)) this.#latestBodies.delete(repeatKey)
  }

  /** Makes the summary count random message faults afresh. Called at each of the scenario's requests and faults. */
  startNewRandomFaultGroups(): void {
    this.#randomFaultGroups.clear()
  }

  /**
   * Whether the message stems from a machine's own activity, such as a gossip timer that the machine set when it
   * started, rather than from the scenario. A correlation id names a message's origin, which for such activity is the
   * machine's id.
   */
  #isSelfInitiated({ correlationId }: ExercisePacket): boolean {
    return Object.hasOwn(this.#machines, correlationId)
  }
}
