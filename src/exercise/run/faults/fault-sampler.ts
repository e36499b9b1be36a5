import type { Aimed, MachineFault, MessageFault } from '../../../../lessons/exercises/netsplit-judge.d.ts'
import type { Exercise } from '../../../course/exercises/exercise.ts'
import type { Word64 } from '../../../sim/fnv.ts'
import { RANDOM_STREAMS, randomSubstreamOf, sampleUniform } from '../../../sim/random.ts'
import type { ExercisePacket, PacketFate } from '../packet.ts'
import { type ExerciseScenario, isAfterActionFault, isMessageFault, type ScenarioFault } from '../scenario.ts'
import type { Simulation } from '../simulation.ts'
import type { FaultLog } from './fault-log.ts'

type InScenario<Kind> = ScenarioFault & Kind

/**
 * Each fault has an ordinal, which gives it random samples of its own. Most faults are numbered in the scenario's
 * order. A fault with a `when` trigger gets this offset plus its `when.turn`, so that the two kinds never collide.
 */
const FIRST_TRIGGERED_ORDINAL = 1_000_000

const isAmong = (names: readonly string[] | undefined, name: string): boolean => names?.includes(name) ?? true

const matchesPacket = ({ between, from, to, answers }: MessageFault, packet: ExercisePacket): boolean =>
  isAmong(between, packet.from) &&
  isAmong(between, packet.to) &&
  isAmong(from, packet.from) &&
  isAmong(to, packet.to) &&
  (answers === undefined || answers === (packet.call !== null))

/**
 * Makes the random decisions of a run: each message's latency, and which messages and machine actions the scenario's
 * faults strike. Each message or action (such as a disk sync) is an opportunity for a fault, and has an id that seeds
 * its random samples.
 */
export class FaultSampler {
  readonly #exercise: Exercise
  readonly #seed: number
  readonly #simulation: Simulation
  readonly #log: FaultLog
  /**
   * The message faults, each with the ordinal that seeds its random samples. The key is the id of the one message that
   * the fault strikes, or '' if it may strike any. The map avoids a linear search, because replaying a long outage
   * takes one fault for each of thousands of messages.
   */
  readonly #messageFaults = new Map<string, (readonly [number, InScenario<MessageFault>])[]>()
  readonly #afterActionFaults: readonly InScenario<MachineFault>[]
  /** How often each kind of message or action has occurred so far, per root cause. See `#nextOpportunityId`. */
  readonly #opportunityCounts = new Map<string, number>()
  readonly #strikeCounts = new Map<ScenarioFault, number>()

  constructor(exercise: Exercise, scenario: ExerciseScenario, simulation: Simulation, log: FaultLog) {
    const faults = scenario.faults.filter(fault => !('when' in fault))
    this.#exercise = exercise
    this.#seed = scenario.seed
    this.#simulation = simulation
    this.#log = log
    for (const [index, fault] of faults.filter(isMessageFault).entries()) {
      const { opportunityId = '' } = fault
      this.#messageFaults.set(opportunityId, [...(this.#messageFaults.get(opportunityId) ?? []), [index + 1, fault]])
    }
    this.#afterActionFaults = faults.filter(isAfterActionFault)
  }

  /**
   * Puts a message fault into force, from now for its `forMs`. It is called when the fault's `when` trigger fires.
   * `NoteTriggeredFaults` logs such a fault for replay as a whole, so `fateOf` does not log one for each message.
   */
  activate(fault: InScenario<MessageFault>): void {
    const atMs = this.#simulation.nowMs
    const active = { ...fault, atMs, untilMs: atMs + (fault.forMs ?? 0) }
    this.#messageFaults.set('', [
      ...(this.#messageFaults.get('') ?? []),
      [FIRST_TRIGGERED_ORDINAL + (fault.when?.turn ?? 0), active],
    ])
  }

  /** Samples the packet's latency, and applies and logs the faults that strike it. */
  fateOf(packet: ExercisePacket): PacketFate {
    const exercise = this.#exercise
    const { from, to, kind, type } = packet
    const opportunityId = this.#nextOpportunityId(`${from}>${to} ${kind} ${type}`)
    const opportunityHash = randomSubstreamOf(opportunityId)
    const sampleBetween = ([min, max]: readonly [number, number], ordinal: number): number =>
      min + (max - min) * sampleUniform(this.#seed, RANDOM_STREAMS.latency, opportunityHash, ordinal)
    const link = exercise.links.find(({ between }) => between.includes(from) && between.includes(to))
    const fate: PacketFate = {
      latencyMs: sampleBetween((link ?? exercise).latencyMs, 0),
      isLost: false,
      lateMs: 0,
      duplicateDelaysMs: [],
    }
    for (const [ordinal, fault] of [
      ...(this.#messageFaults.get(opportunityId) ?? []),
      ...(this.#messageFaults.get('') ?? []),
    ]) {
      if (!this.#isDue(fault, opportunityId, type) || !matchesPacket(fault, packet)) continue
      if (!this.#tryStrike(fault, Infinity, opportunityHash, ordinal)) continue
      const range = fault.kind === 'lose' ? 0 : (fault.byMs ?? [0, 300])
      const byMs = typeof range === 'number' ? range : Math.ceil(sampleBetween(range, ordinal))
      if (fault.when === undefined) this.#log.deterministicFaults.push({ ...fault, opportunityId, byMs })
      if (fault.kind === 'delay') fate.lateMs += byMs
      this.#log.addAndExtendRun({ ...fault, from: [from], to: [to], type, byMs }, Math.max(byMs, fate.lateMs))
      if (fault.kind === 'lose') return { ...fate, isLost: true }
      if (fault.kind === 'duplicate') fate.duplicateDelaysMs.push(byMs)
    }
    return fate
  }

  /**
   * Returns the crash or pause that strikes after the action that a machine has just performed, if any. The caller must
   * inject it. `type` is the type of the message or note, the key of a write, or '' for a sync.
   */
  faultAfter(machine: string, action: MachineFault['after'], type: string): ScenarioFault | undefined {
    let opportunityId: string | undefined
    for (const [ordinal, fault] of this.#afterActionFaults.entries()) {
      if (fault.machine !== machine || fault.after !== action) continue
      opportunityId ??= this.#nextOpportunityId(`${machine} ${action} ${type}`)
      if (
        !this.#isDue(fault, opportunityId, type) ||
        !this.#tryStrike(fault, 1, randomSubstreamOf(opportunityId), ordinal)
      )
        continue
      this.#log.deterministicFaults.push({ ...fault, opportunityId })
      return fault
    }
    return undefined
  }

  /**
   * Returns the id of the message or action that is happening now, which in effect says "the second charge from shop to
   * bank that request 3 led to".
   *
   * The id seeds the random samples. Counting per root cause keeps the other ids, and so the other faults and
   * latencies, unchanged when shrinking removes a request.
   */
  #nextOpportunityId(what: string): string {
    const name = `${this.#simulation.rootCause} ${what}`
    const count = (this.#opportunityCounts.get(name) ?? 0) + 1
    this.#opportunityCounts.set(name, count)
    return `${name} ${count}`
  }

  /**
   * Whether the fault may strike this message or action now. A fault is in force from its `atMs` to its `untilMs`, but
   * never during the final requests. `untilMs` defaults to the end of the exercise's period of faults, `stormMs`.
   */
  #isDue(fault: InScenario<Aimed>, opportunityId: string, type: string): boolean {
    if ((fault.opportunityId ?? opportunityId) !== opportunityId || (fault.type ?? type) !== type) return false
    const { nowMs, isInFinalPhase } = this.#simulation
    return !isInFinalPhase && nowMs >= (fault.atMs ?? 0) && nowMs < (fault.untilMs ?? this.#exercise.stormMs)
  }

  // Decides whether a fault that is due strikes. It does so with probability `chance`, and at most `times` times in a
  // run. A deterministic fault (one with an `opportunityId`) always strikes.
  #tryStrike(fault: InScenario<Aimed>, defaultTimes: number, opportunityHash: Word64, ordinal: number): boolean {
    if (fault.opportunityId !== undefined) return true
    const strikeCount = this.#strikeCounts.get(fault) ?? 0
    if (strikeCount >= (fault.times ?? defaultTimes)) return false
    if (sampleUniform(this.#seed, RANDOM_STREAMS.loss, opportunityHash, ordinal) >= (fault.chance ?? 1)) return false
    this.#strikeCounts.set(fault, strikeCount + 1)
    return true
  }
}
