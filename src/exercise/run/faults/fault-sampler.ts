import type { Aimed, MachineFault, MessageFault } from '../../../../lessons/exercises/netsplit-judge.d.ts'
import type { Exercise } from '../../../course/exercises/exercise.ts'
import type { Word64 } from '../../../sim/fnv.ts'
import { RANDOM_STREAMS, randomSubstreamIdOf, sampleUniform } from '../../../sim/random.ts'
import type { ExercisePacket, PacketFate } from '../packet.ts'
import { type ExerciseScenario, isMessageFault, type ScenarioFault, strikesAfterMachineAction } from '../scenario.ts'
import type { ExerciseSimulation } from '../simulation.ts'
import type { FaultLog } from './fault-log.ts'

/** One kind of fault from the judge's API, as a scenario holds it: possibly pinned to one message or action. */
type InScenario<Kind> = ScenarioFault & Kind

interface MessageFaultEntry {
  readonly fault: InScenario<MessageFault>
  /**
   * A number that sets this fault's random draws apart. Each draw is computed from the seed, the message's id and this
   * number, so that two faults decide independently about the same message.
   */
  readonly drawIndex: number
}

/**
 * The lowest `drawIndex` of a message fault that waits for a `world.note`. The other message faults count up from 1, so
 * with this offset the two kinds never get the same random numbers.
 */
const FIRST_TRIGGERED_DRAW_INDEX = 1_000_000

const ANY_MESSAGE = ''

const isAmong = (names: readonly string[] | undefined, name: string): boolean => names?.includes(name) ?? true

const matchesPacket = ({ between, from, to, answers }: MessageFault, packet: ExercisePacket): boolean =>
  isAmong(between, packet.from) &&
  isAmong(between, packet.to) &&
  isAmong(from, packet.from) &&
  isAmong(to, packet.to) &&
  (answers === undefined || answers === (packet.call !== null))

/**
 * Makes the random decisions of a run: where the scenario's faults strike, and also each message's latency, to which a
 * fault may add. It records the strikes in the `FaultLog`.
 *
 * An injection point is a place where a fault can strike: a message, or an action of a machine such as a disk sync. The
 * id of an injection point seeds the random decisions about it. A fault with an `injectionPointId` is pinned: it
 * strikes only there, and does not depend on chance.
 */
export class FaultSampler {
  readonly #exercise: Exercise
  readonly #seed: number
  readonly #simulation: ExerciseSimulation
  readonly #log: FaultLog
  /**
   * The message faults, keyed by the id of the one message that they are pinned to, or by `ANY_MESSAGE`. To repeat a
   * run, a scenario has a pinned fault for every message that was struck. There may be thousands, so a linear search
   * would be slow.
   */
  readonly #messageFaults = new Map<string, readonly MessageFaultEntry[]>()
  readonly #afterActionFaults: readonly InScenario<MachineFault>[]
  /**
   * Counters that number similar messages and actions, to give each a unique id. A key such as `r3 shop>bank call
   * charge` stands for the `charge` calls from shop to bank that the request r3 has led to.
   */
  readonly #injectionPointCounts = new Map<string, number>()
  readonly #strikeCounts = new Map<ScenarioFault, number>()

  constructor(exercise: Exercise, scenario: ExerciseScenario, simulation: ExerciseSimulation, log: FaultLog) {
    // A fault with `when` waits for a `world.note`, so it is not in force yet. If it strikes messages, `activate` adds
    // it later.
    const faults = scenario.faults.filter(fault => !('when' in fault))
    this.#exercise = exercise
    this.#seed = scenario.seed
    this.#simulation = simulation
    this.#log = log
    // Start `drawIndex` at 1, because draw 0 is each message's normal latency.
    for (const [index, fault] of faults.filter(isMessageFault).entries())
      this.#addMessageFault(fault.injectionPointId ?? ANY_MESSAGE, { fault, drawIndex: index + 1 })
    this.#afterActionFaults = faults.filter(strikesAfterMachineAction)
  }

  /**
   * Puts a message fault into force from now on, because the `world.note` that it was waiting for has occurred. It
   * lasts for `forMs`, and a fault without that never strikes.
   */
  activate(fault: InScenario<MessageFault>): void {
    const atMs = this.#simulation.nowMs
    this.#addMessageFault(ANY_MESSAGE, {
      fault: { ...fault, atMs, untilMs: atMs + (fault.forMs ?? 0) },
      // `turn` is the fault's place in the scenario's sequence of triggers. It stays the same when shrinking removes
      // other faults, and so do the draws.
      drawIndex: FIRST_TRIGGERED_DRAW_INDEX + (fault.when?.turn ?? 0),
    })
  }

  /** Samples the packet's latency, and applies and logs the faults that strike it. */
  decideFate(packet: ExercisePacket): PacketFate {
    const exercise = this.#exercise
    const { from, to, kind, type } = packet
    const injectionPointId = this.#nextInjectionPointId(`${from}>${to} ${kind} ${type}`)
    const injectionPointHash = randomSubstreamIdOf(injectionPointId)
    const sampleBetween = ([min, max]: readonly [number, number], drawIndex: number): number =>
      min + (max - min) * sampleUniform(this.#seed, RANDOM_STREAMS.latency, injectionPointHash, drawIndex)
    const link = exercise.links.find(({ between }) => between.includes(from) && between.includes(to))
    const fate: PacketFate = {
      baseLatencyMs: sampleBetween((link ?? exercise).latencyMs, 0),
      isLost: false,
      extraDelayMs: 0,
      duplicateDelaysMs: [],
    }
    for (const { fault, drawIndex } of [
      ...(this.#messageFaults.get(injectionPointId) ?? []),
      ...(this.#messageFaults.get(ANY_MESSAGE) ?? []),
    ]) {
      if (!this.#isDue(fault, injectionPointId, type) || !matchesPacket(fault, packet)) continue
      if (!this.#tryStrike(fault, Infinity, injectionPointHash, drawIndex)) continue
      const range = fault.kind === 'lose' ? 0 : (fault.byMs ?? [0, 300])
      const byMs = typeof range === 'number' ? range : Math.ceil(sampleBetween(range, drawIndex))
      // Log a copy that is pinned to this message, so that a replay does not depend on chance. A fault that waits for a
      // `world.note` (`when`) needs no copy, because it was logged whole when it was triggered.
      if (fault.when === undefined) this.#log.deterministicFaults.push({ ...fault, injectionPointId, byMs })
      if (fault.kind === 'delay') fate.extraDelayMs += byMs
      this.#log.addFaultAndExtendRun(
        { ...fault, from: [from], to: [to], type, byMs },
        Math.max(byMs, fate.extraDelayMs),
      )
      if (fault.kind === 'lose') return { ...fate, isLost: true }
      if (fault.kind === 'duplicate') fate.duplicateDelaysMs.push(byMs)
    }
    return fate
  }

  /**
   * Returns the crash or pause that strikes after a machine's action, if any. The caller must inject that fault.
   * `typeOrKey` is the type of a message or note, a disk key, or '' for a disk sync.
   */
  faultAfter(machine: string, action: MachineFault['after'], typeOrKey: string): ScenarioFault | undefined {
    let injectionPointId: string | undefined
    for (const [drawIndex, fault] of this.#afterActionFaults.entries()) {
      if (fault.machine !== machine || fault.after !== action) continue
      injectionPointId ??= this.#nextInjectionPointId(`${machine} ${action} ${typeOrKey}`)
      if (
        !this.#isDue(fault, injectionPointId, typeOrKey) ||
        !this.#tryStrike(fault, 1, randomSubstreamIdOf(injectionPointId), drawIndex)
      )
        continue
      this.#log.deterministicFaults.push({ ...fault, injectionPointId })
      return fault
    }
    return undefined
  }

  #addMessageFault(target: string, entry: MessageFaultEntry): void {
    this.#messageFaults.set(target, [...(this.#messageFaults.get(target) ?? []), entry])
  }

  /**
   * Returns the id for a message that is being sent, or for an action such as a disk sync. An id means, for example,
   * "the second 'charge' call from shop to bank that request 3 led to".
   *
   * Messages are counted per request (`originId`). If shrinking removes request 2, the messages of request 3 therefore
   * keep their ids, and with them their random faults and latencies.
   */
  #nextInjectionPointId(what: string): string {
    const name = `${this.#simulation.originId} ${what}`
    const count = (this.#injectionPointCounts.get(name) ?? 0) + 1
    this.#injectionPointCounts.set(name, count)
    return `${name} ${count}`
  }

  /**
   * Whether the fault may strike here and now. A fault can be limited to one injection point, or to one message type,
   * note type or disk key. It is in force from `atMs` to `untilMs`, which defaults to the time at which the exercise's
   * random faults stop (`stormMs`). Nothing strikes during the final requests, which check the system at rest.
   */
  #isDue(fault: InScenario<Aimed>, injectionPointId: string, typeOrKey: string): boolean {
    if ((fault.injectionPointId ?? injectionPointId) !== injectionPointId) return false
    if ((fault.type ?? typeOrKey) !== typeOrKey) return false
    const { nowMs, isInFinalPhase } = this.#simulation
    return !isInFinalPhase && nowMs >= (fault.atMs ?? 0) && nowMs < (fault.untilMs ?? this.#exercise.stormMs)
  }

  // Decides whether a fault that is in force takes effect this time. It does so with probability `chance`, and at most
  // `times` times in a run. A fault that is pinned to one message or action (`injectionPointId`) always does.
  #tryStrike(fault: InScenario<Aimed>, defaultTimes: number, injectionPointHash: Word64, drawIndex: number): boolean {
    if (fault.injectionPointId !== undefined) return true
    const strikeCount = this.#strikeCounts.get(fault) ?? 0
    if (strikeCount >= (fault.times ?? defaultTimes)) return false
    if (sampleUniform(this.#seed, RANDOM_STREAMS.loss, injectionPointHash, drawIndex) >= (fault.chance ?? 1))
      return false
    this.#strikeCounts.set(fault, strikeCount + 1)
    return true
  }
}
