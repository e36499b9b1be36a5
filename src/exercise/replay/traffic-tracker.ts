import { type Exercise, RUNS_LEARNER_CODE } from '../../course/exercises/exercise.ts'
import type { ExercisePacket } from '../run/packet.ts'
import type { FaultGroupTag, RunLogEntry } from './run-log-entry.ts'

const repeatKeyOf = ({ kind, from, to, type }: ExercisePacket): string => `${from} ${to} ${kind} ${type}`

const getOrCreateGroup = (
  groups: Map<string, FaultGroupTag>,
  verbPhrase: string,
  isUnreachable: boolean,
): FaultGroupTag => {
  const group = groups.get(verbPhrase) ?? { verbPhrase, isUnreachable }
  groups.set(verbPhrase, group)
  return group
}

/**
 * Follows the messages of a run, to decide how its summary treats each. It recognises background traffic, such as
 * gossip and polling, and sorts message faults into groups that get one sentence each.
 */
export class TrafficTracker {
  readonly #delayedPackets = new Set<ExercisePacket>()
  readonly #machines: Exercise['machines']
  /** The latest body for each combination of sender, receiver, kind and type, to detect repeats. */
  readonly #latestBodies = new Map<string, string>()
  readonly #unreachableGroups = new Map<string, FaultGroupTag>()
  readonly #randomFaultGroups = new Map<string, FaultGroupTag>()

  constructor({ machines }: Exercise) {
    this.#machines = machines
  }

  isBetweenSolutionMachines({ from, to }: ExercisePacket): boolean {
    return this.#machines[from]?.runs === RUNS_LEARNER_CODE && this.#machines[to]?.runs === RUNS_LEARNER_CODE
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
   * Records a timeout, and returns `background` to hide it from the run's summary or `main` to show it. A timeout is
   * hidden if the call is between the solution's machines and stems from their own activity, such as a gossip timer.
   */
  recordTimeout(call: ExercisePacket): RunLogEntry['importance'] {
    if (this.isBetweenSolutionMachines(call) && this.#isSelfInitiated(call)) return 'background'
    // Forget the call's body, so that `recordSend` does not take a retry for repetitive background traffic.
    this.#latestBodies.delete(repeatKeyOf(call))
    return 'main'
  }

  /**
   * The group in which the summary merges messages lost at a cut link or a crashed machine. Losses with the same
   * `verbPhrase` share a group until `onReachabilityChange` is called.
   */
  unreachableGroup(verbPhrase: string): FaultGroupTag {
    return getOrCreateGroup(this.#unreachableGroups, verbPhrase, true)
  }

  /**
   * The group in which the summary merges random faults with the same `verbPhrase`, until `startNewRandomFaultGroups`
   * is called. Undefined unless the packet is between the solution's machines: other faults get their own sentences.
   */
  randomFaultGroup(packet: ExercisePacket, verbPhrase: string): FaultGroupTag | undefined {
    return this.isBetweenSolutionMachines(packet)
      ? getOrCreateGroup(this.#randomFaultGroups, verbPhrase, false)
      : undefined
  }

  /** Called when links are cut or healed, or when `machine` crashes, pauses or comes back. */
  onReachabilityChange(machine?: string): void {
    this.#unreachableGroups.clear()
    // Forget the bodies that `machine` last sent, so that its next messages are not hidden as repeats.
    for (const repeatKey of this.#latestBodies.keys())
      if (repeatKey.startsWith(`${machine} `)) this.#latestBodies.delete(repeatKey)
  }

  /**
   * Called at each of the scenario's requests and faults, so that a count such as "12 messages are delayed" covers only
   * the messages up to the next one.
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
