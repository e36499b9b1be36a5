import { toDisplayName } from '../../check/format.ts'
import { type Exercise, LEARNER_PROGRAM } from '../../course/exercises/exercise.ts'
import type { ExercisePacket } from '../run/packet.ts'
import type { FaultGroup, RunLogEntry } from './run-log-entry.ts'

const repeatKeyOf = ({ kind, from, to, type }: ExercisePacket): string => `${from} ${to} ${kind} ${type}`

const getOrCreateGroup = (groups: Map<string, FaultGroup>, verbPhrase: string, isOutage: boolean): FaultGroup => {
  const group = groups.get(verbPhrase) ?? { verbPhrase, isOutage }
  groups.set(verbPhrase, group)
  return group
}

/**
 * Decides how the summary of a run treats each message. It tells meaningful messages from background traffic, such as
 * gossip and polling, and groups similar message faults.
 */
export class TrafficClassifier {
  /** The messages that a fault has delayed. The `Recorder` adds them. */
  readonly delayedPackets = new Set<ExercisePacket>()
  readonly #machines: Exercise['machines']
  /** The latest body for each combination of sender, receiver, kind and type, to detect messages that repeat. */
  readonly #latestBodies = new Map<string, string>()
  readonly #outageGroups = new Map<string, FaultGroup>()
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
   * Records a send, and returns how the summary of the run should treat it. A message is background traffic if it
   * repeats the previous one of its type to that receiver, and the scenario has not prompted it.
   */
  classifySend(packet: ExercisePacket): RunLogEntry['role'] {
    const repeatKey = repeatKeyOf(packet)
    const isRepeat = this.#latestBodies.get(repeatKey) === packet.json
    this.#latestBodies.set(repeatKey, packet.json)
    if (isRepeat && this.#isSelfInitiated(packet)) return 'background'
    return this.isBetweenSolutionMachines(packet) ? 'peer-message' : 'main'
  }

  /**
   * Records a timeout, and returns how the summary of the run should treat it. The timeout is background if the call is
   * between machines that run the solution, and the scenario has not prompted it.
   */
  classifyTimeout(call: ExercisePacket): RunLogEntry['role'] {
    if (this.isBetweenSolutionMachines(call) && this.#isSelfInitiated(call)) return 'background'
    // Forget the call, so that its retry is not mistaken for repetitive background traffic.
    this.#latestBodies.delete(repeatKeyOf(call))
    return 'main'
  }

  /**
   * The current group of messages lost at a cut link or a crashed machine. `verbPhrase` is, for example, "are lost at
   * the cut".
   */
  outageGroup(verbPhrase: string): FaultGroup {
    return getOrCreateGroup(this.#outageGroups, verbPhrase, true)
  }

  /**
   * The current group of random faults that `verbPhrase` describes, such as "are delayed". Only messages between
   * machines that run the solution are grouped. For any other message it returns undefined, and the fault gets its own
   * sentence.
   */
  randomFaultGroup(packet: ExercisePacket, verbPhrase: string): FaultGroup | undefined {
    return this.isBetweenSolutionMachines(packet)
      ? getOrCreateGroup(this.#randomFaultGroups, verbPhrase, false)
      : undefined
  }

  /**
   * Starts new groups of lost messages. It is called when links are cut or healed, and when `machine` goes down, pauses
   * or comes back. That machine's next messages are not taken for background traffic, even if they repeat earlier ones.
   */
  startNewOutageGroups(machine?: string): void {
    this.#outageGroups.clear()
    for (const repeatKey of this.#latestBodies.keys())
      if (repeatKey.startsWith(`${machine} `)) this.#latestBodies.delete(repeatKey)
  }

  /**
   * Called at each of the scenario's requests and faults, so that a sentence such as "12 messages are lost" covers only
   * the time between two of them.
   */
  startNewRandomFaultGroups(): void {
    this.#randomFaultGroups.clear()
  }

  /**
   * Whether the message traces back to a machine's start-up code, such as a gossip timer, rather than to one of the
   * scenario's requests or events.
   */
  #isSelfInitiated({ rootCause }: ExercisePacket): boolean {
    return Object.hasOwn(this.#machines, rootCause)
  }
}
