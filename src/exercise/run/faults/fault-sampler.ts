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
 * A fault's ordinal selects its random stream. Most faults are numbered in the scenario's order. A fault with a `when`
 * trigger gets this offset plus the number of its wave (`when.turn`), so that the two kinds never collide.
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
 * Makes the random decisions of a run: each message's latency, and where the scenario's faults strike. Each message,
 * and each action of a machine such as a disk sync, is an injection point, with an id that seeds its random samples.
 */
export class FaultSampler {
  readonly #exercise: Exercise
  readonly #seed: number
  readonly #simulation: Simulation
  readonly #log: FaultLog
  /**
   * The message faults, each with the number of its random stream. The key is the id of the message to which a fault is
   * pinned, or '' if it may strike any. A replay pins one fault to each affected message, and those can be thousands,
   * so a linear search would be slow.
   */
  readonly #messageFaults = new Map<string, (readonly [number, InScenario<MessageFault>])[]>()
  readonly #afterActionFaults: readonly InScenario<MachineFault>[]
  /** How often each kind of message or action has occurred, per `Simulation.correlationId`. */
  readonly #injectionPointCounts = new Map<string, number>()
  readonly #strikeCounts = new Map<ScenarioFault, number>()

  constructor(exercise: Exercise, scenario: ExerciseScenario, simulation: Simulation, log: FaultLog) {
    const faults = scenario.faults.filter(fault => !('when' in fault))
    this.#exercise = exercise
    this.#seed = scenario.seed
    this.#simulation = simulation
    this.#log = log
    for (const [index, fault] of faults.filter(isMessageFault).entries()) {
      const { injectionPointId = '' } = fault
      this.#messageFaults.set(injectionPointId, [
        ...(this.#messageFaults.get(injectionPointId) ?? []),
        [index + 1, fault],
      ])
    }
    this.#afterActionFaults = faults.filter(isAfterActionFault)
  }

  /** Puts a message fault into force, from now for its `forMs`. It is called when the fault's `when` trigger fires. */
  activate(fault: InScenario<MessageFault>): void {
    const atMs = this.#simulation.nowMs
    const active = { ...fault, atMs, untilMs: atMs + (fault.forMs ?? 0) }
    this.#messageFaults.set('', [
      ...(this.#messageFaults.get('') ?? []),
      [FIRST_TRIGGERED_ORDINAL + (fault.when?.turn ?? 0), active],
    ])
  }

  /** Samples the packet's latency, and applies and logs the faults that strike it. */
  decideFate(packet: ExercisePacket): PacketFate {
    const exercise = this.#exercise
    const { from, to, kind, type } = packet
    const injectionPointId = this.#nextInjectionPointId(`${from}>${to} ${kind} ${type}`)
    const injectionPointHash = randomSubstreamOf(injectionPointId)
    const sampleBetween = ([min, max]: readonly [number, number], ordinal: number): number =>
      min + (max - min) * sampleUniform(this.#seed, RANDOM_STREAMS.latency, injectionPointHash, ordinal)
    const link = exercise.links.find(({ between }) => between.includes(from) && between.includes(to))
    const fate: PacketFate = {
      latencyMs: sampleBetween((link ?? exercise).latencyMs, 0),
      isLost: false,
      lateMs: 0,
      duplicateDelaysMs: [],
    }
    for (const [ordinal, fault] of [
      ...(this.#messageFaults.get(injectionPointId) ?? []),
      ...(this.#messageFaults.get('') ?? []),
    ]) {
      if (!this.#isDue(fault, injectionPointId, type) || !matchesPacket(fault, packet)) continue
      if (!this.#tryStrike(fault, Infinity, injectionPointHash, ordinal)) continue
      const range = fault.kind === 'lose' ? 0 : (fault.byMs ?? [0, 300])
      const byMs = typeof range === 'number' ? range : Math.ceil(sampleBetween(range, ordinal))
      // `NoteTriggeredFaults` has already listed a fault with a `when` trigger, once for all of its messages.
      if (fault.when === undefined) this.#log.deterministicFaults.push({ ...fault, injectionPointId, byMs })
      if (fault.kind === 'delay') fate.lateMs += byMs
      this.#log.addAndExtendRun({ ...fault, from: [from], to: [to], type, byMs }, Math.max(byMs, fate.lateMs))
      if (fault.kind === 'lose') return { ...fate, isLost: true }
      if (fault.kind === 'duplicate') fate.duplicateDelaysMs.push(byMs)
    }
    return fate
  }

  /**
   * Returns the crash or pause that strikes after a machine's action, if any. The caller must inject it. `typeOrKey` is
   * a message's or `world.note`'s type, a disk key, or '' for a disk sync.
   */
  faultAfter(machine: string, action: MachineFault['after'], typeOrKey: string): ScenarioFault | undefined {
    let injectionPointId: string | undefined
    for (const [ordinal, fault] of this.#afterActionFaults.entries()) {
      if (fault.machine !== machine || fault.after !== action) continue
      injectionPointId ??= this.#nextInjectionPointId(`${machine} ${action} ${typeOrKey}`)
      if (
        !this.#isDue(fault, injectionPointId, typeOrKey) ||
        !this.#tryStrike(fault, 1, randomSubstreamOf(injectionPointId), ordinal)
      )
        continue
      this.#log.deterministicFaults.push({ ...fault, injectionPointId })
      return fault
    }
    return undefined
  }

  /**
   * Returns the id of the current message or action, such as "the second 'charge' call from shop to bank that request 3
   * led to". Counting per request keeps the other ids, and so the random faults and latencies that they seed, unchanged
   * when shrinking removes a request.
   */
  #nextInjectionPointId(what: string): string {
    const name = `${this.#simulation.correlationId} ${what}`
    const count = (this.#injectionPointCounts.get(name) ?? 0) + 1
    this.#injectionPointCounts.set(name, count)
    return `${name} ${count}`
  }

  /**
   * Whether the fault may strike here and now. It is in force from `atMs` to `untilMs`, which defaults to `stormMs`,
   * exercise.yaml's name for the time at which faults stop. No fault strikes during the scenario's `finalRequests`.
   */
  #isDue(fault: InScenario<Aimed>, injectionPointId: string, type: string): boolean {
    if ((fault.injectionPointId ?? injectionPointId) !== injectionPointId || (fault.type ?? type) !== type) return false
    const { nowMs, isInFinalPhase } = this.#simulation
    return !isInFinalPhase && nowMs >= (fault.atMs ?? 0) && nowMs < (fault.untilMs ?? this.#exercise.stormMs)
  }

  // Decides whether a fault that is due strikes. It does so with probability `chance`, and at most `times` times in a
  // run. A fault that is pinned to an injection point always strikes.
  #tryStrike(fault: InScenario<Aimed>, defaultTimes: number, injectionPointHash: Word64, ordinal: number): boolean {
    if (fault.injectionPointId !== undefined) return true
    const strikeCount = this.#strikeCounts.get(fault) ?? 0
    if (strikeCount >= (fault.times ?? defaultTimes)) return false
    if (sampleUniform(this.#seed, RANDOM_STREAMS.loss, injectionPointHash, ordinal) >= (fault.chance ?? 1)) return false
    this.#strikeCounts.set(fault, strikeCount + 1)
    return true
  }
}
