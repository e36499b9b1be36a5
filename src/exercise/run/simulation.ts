import type { Fault } from '../../../lessons/exercises/netsplit-judge.d.ts'
import type { Exercise } from '../../course/exercises/exercise.ts'
import { nodeId } from '../../kernel/ids.ts'
import { msToUs } from '../../kernel/time.ts'
import { applyAction, createWorld, idleUntil, nextEventUs, runNextEvent } from '../../sim/simulator.ts'
import type { SimAction, SimSpec } from '../../sim/spec.ts'
import type { World } from '../../sim/world.ts'
import { type BootMachine, exerciseSimSpecOf } from './sim-spec.ts'

/**
 * A request or an event from the run's plan, to be delivered to the `world.on` handler of one of the exercise's own
 * machines. That `world` is the judge's API, and not the simulator's `World`.
 */
export interface WorldHandlerInput {
  /** The request's id, or the event's type. It becomes the `Simulation.origin` of all that follows from it. */
  readonly id: string
  readonly type: string
  readonly body: unknown
  /** Called with the handler's result when it has finished. */
  done(result: unknown): void
}

/**
 * The limits on steps (loop iterations and function calls) and on resources apply per period of this length; see
 * `periods`.
 */
const PERIOD_US = 10e6

interface SimulationListener {
  readonly boot: BootMachine
  /** Called when the packet with this index reaches a machine that is down. */
  onUndelivered(packet: number): void
}

/** Drives the simulator for one run of an exercise, and runs scheduled actions between its events. */
export class Simulation {
  readonly world: World
  /** Every request and event delivered so far. The simulator refers to them by index. */
  readonly worldEvents: WorldHandlerInput[] = []
  /** The `slow-disk` faults that are in force. */
  readonly slowDisks = new Set<Extract<Fault, { kind: 'slow-disk' }>>()
  /**
   * What began the chain of messages, timers and syncs that led to the current event: a request (its id), a planned
   * event (its type), or a machine's start (the machine's id).
   */
  origin = ''
  /**
   * Whether the run has settled, and only its final requests remain. Faults that wait for a message, an action or a
   * note no longer strike.
   */
  isFinishing = false
  readonly #spec: SimSpec
  readonly #syncMs: number
  readonly #listener: SimulationListener
  /** The scheduled actions in reverse order of time, so that the next one is last. */
  readonly #scheduled: { readonly us: number; readonly action: () => void }[] = []
  /** The time of the last action that has run or, if that is later, the latest time given to `keepBusyUntil`. */
  #activeUntilUs = 0

  constructor(exercise: Exercise, seed: number, listener: SimulationListener) {
    this.#syncMs = exercise.syncMs
    this.#listener = listener
    this.#spec = exerciseSimSpecOf(exercise, seed, listener.boot, machine => this.syncMsOf(machine))
    this.world = createWorld(this.#spec)
  }

  get nowMs(): number {
    return this.world.nowUs / 1000
  }

  /**
   * When the last request is made or the last fault ends, as far as is known yet. The run's time to settle counts from
   * here.
   */
  get busyUntilUs(): number {
    return Math.max(this.#activeUntilUs, this.#scheduled[0]?.us ?? 0)
  }

  /**
   * The number of periods (of ten simulated seconds) that the run has lasted, by which its limits are multiplied. Only
   * time up to the plan's last request or fault counts, so code that never finishes a request does not get a larger
   * budget.
   */
  get periods(): number {
    return Math.max(1, Math.ceil(Math.min(this.world.nowUs, this.busyUntilUs) / PERIOD_US))
  }

  /** Raises `busyUntilUs` to the time `ms`, for a fault that ends without a scheduled action. Infinity is ignored. */
  keepBusyUntil(ms: number): void {
    if (ms < Infinity) this.#activeUntilUs = Math.max(this.#activeUntilUs, msToUs(ms))
  }

  /** The duration of a sync that the machine starts now. */
  syncMsOf(machine: string): number {
    const delays = [...this.slowDisks].map(fault => (fault.machine === machine ? fault.byMs : 0))
    return this.#syncMs + Math.max(0, ...delays)
  }

  /** Schedules an action, and returns a function that cancels it. An action at Infinity never runs. */
  at(ms: number, action: () => void): () => void {
    if (ms === Infinity) return () => {}
    const entry = { us: Math.max(msToUs(ms), this.world.nowUs), action }
    this.#scheduled.splice(this.#scheduled.findLastIndex(({ us }) => us > entry.us) + 1, 0, entry)
    return () => {
      if (this.#scheduled.includes(entry)) this.#scheduled.splice(this.#scheduled.indexOf(entry), 1)
    }
  }

  /**
   * Applies an action to the simulator. Returns false if it is refused, for example a crash of a machine that is
   * already down.
   */
  apply(action: SimAction): boolean {
    return !('refused' in applyAction(this.#spec, this.world, action))
  }

  /**
   * Delivers a request or an event to a machine. The simulator carries it as a change of the node's configuration,
   * whose value is an index into `worldEvents`.
   */
  deliverWorldEvent(machine: string, event: WorldHandlerInput): void {
    this.apply({ act: 'configure', node: nodeId(machine), config: this.worldEvents.push(event) - 1 })
  }

  /** Starts every machine, before any action that is scheduled for time 0. */
  start(): void {
    for (const _ of this.#spec.nodes) this.#step()
  }

  /**
   * Runs the simulator's next event or the next scheduled action, which goes first in a tie. If neither is due by
   * `endUs`, lets time pass until then and returns false.
   */
  advance(endUs: number): boolean {
    const eventUs = nextEventUs(this.world) ?? Infinity
    const actionUs = this.#scheduled.at(-1)?.us ?? Infinity
    const nextUs = Math.min(eventUs, actionUs)
    idleUntil(this.world, Math.min(nextUs, endUs))
    if (nextUs > endUs) return false
    if (eventUs < actionUs) this.#step()
    else this.#runAction()
    return true
  }

  #runAction(): void {
    const { us, action } = this.#scheduled.pop()!
    this.#activeUntilUs = Math.max(this.#activeUntilUs, us)
    action()
  }

  #step(): void {
    const cause = runNextEvent(this.#spec, this.world)?.cause
    if (cause?.type === 'arrive' && this.world.nodes[cause.node]?.status === 'down')
      // The label is the packet's index; see `createProtocolAdapter`.
      this.#listener.onUndelivered(Number(cause.message.info.label))
  }
}
