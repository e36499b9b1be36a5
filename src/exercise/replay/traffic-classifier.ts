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
 * Decides how the summary of a run treats each message. It recognises background traffic, such as gossip and polling,
 * and sorts message faults into groups that get one sentence each.
 */
export class TrafficClassifier {
  /** The messages that a fault has delayed. The `Recorder` adds them. */
  readonly delayedPackets = new Set<ExercisePacket>()
  readonly #machines: Exercise['machines']
  /** The latest body by sender, receiver, kind (such as `call`) and type (such as `gossip`), to detect repeats. */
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
   * Records a send, and returns how the summary of the run should treat it. A message is background traffic if it
   * repeats the previous one of its type to that receiver, and does not stem from one of the scenario's requests or
   * events.
   */
  classifySend(packet: ExercisePacket): RunLogEntry['role'] {
    const repeatKey = repeatKeyOf(packet)
    const isRepeat = this.#latestBodies.get(repeatKey) === packet.json
    this.#latestBodies.set(repeatKey, packet.json)
    if (isRepeat && this.#isSelfInitiated(packet)) return 'background'
    return this.isBetweenSolutionMachines(packet) ? 'peer-message' : 'main'
  }

  /**
   * Records a timeout, and returns how the summary of the run should treat it. The summary omits the timeout if the
   * call is between the solution's machines, and does not stem from one of the scenario's requests or events.
   */
  classifyTimeout(call: ExercisePacket): RunLogEntry['role'] {
    if (this.isBetweenSolutionMachines(call) && this.#isSelfInitiated(call)) return 'background'
    // The caller may retry after the timeout. Forget the call, so that the retry is not taken for background traffic.
    this.#latestBodies.delete(repeatKeyOf(call))
    return 'main'
  }

  /**
   * The group for messages lost at a cut link or a crashed machine. Losses with the same `verbPhrase` share one
   * sentence, such as "12 messages are lost at the cut", until `onReachabilityChange`.
   */
  unreachableGroup(verbPhrase: string): FaultGroup {
    return getOrCreateGroup(this.#unreachableGroups, verbPhrase, true)
  }

  /**
   * The group for a random message fault. Faults with the same `verbPhrase` share one sentence, such as "12 messages
   * are delayed", until `startNewRandomFaultGroups`. Undefined unless the packet is between the solution's machines.
   */
  randomFaultGroup(packet: ExercisePacket, verbPhrase: string): FaultGroup | undefined {
    return this.isBetweenSolutionMachines(packet)
      ? getOrCreateGroup(this.#randomFaultGroups, verbPhrase, false)
      : undefined
  }

  /**
   * Called when links are cut or healed, or when `machine` crashes, pauses or comes back. Later losses are counted in
   * new sentences, and that machine's next messages are not background traffic, even if they repeat earlier ones.
   */
  onReachabilityChange(machine?: string): void {
    this.#unreachableGroups.clear()
    for (const repeatKey of this.#latestBodies.keys())
      if (repeatKey.startsWith(`${machine} `)) this.#latestBodies.delete(repeatKey)
  }

  /** Restarts counts such as "12 messages are lost". It is called at each of the scenario's requests and faults. */
  startNewRandomFaultGroups(): void {
    this.#randomFaultGroups.clear()
  }

  /**
   * Whether the message stems from a machine's start-up code, such as a gossip timer. Only then is its correlation id
   * the id of a machine.
   */
  #isSelfInitiated({ correlationId }: ExercisePacket): boolean {
    return Object.hasOwn(this.#machines, correlationId)
  }
}
