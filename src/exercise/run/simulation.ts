import type { Fault } from '../../../lessons/exercises/netsplit-judge.d.ts'
import type { Exercise } from '../../course/exercises/exercise.ts'
import { nodeId } from '../../kernel/ids.ts'
import { msToUs } from '../../kernel/time.ts'
import { applyAction, createWorld, idleUntil, nextEventUs, runNextEvent } from '../../sim/simulator.ts'
import type { SimAction, SimSpec } from '../../sim/spec.ts'
import type { World } from '../../sim/world.ts'
import { exerciseSimSpecOf, type MachineBootFunction } from './sim-spec.ts'

/**
 * An instruction from the scenario to one of the machines that the exercise's author wrote. For example, a client is
 * told to send a request, or a server is told to have an outage. The machine runs its `world.on` handler for `type`.
 */
export interface ScenarioCommand {
  /**
   * A label that is attached to every message that this command causes, directly or indirectly. A request uses its id,
   * such as 'r3'. A fault uses its type, such as 'outage', so two outages share a label.
   */
  readonly originId: string
  readonly type: string
  readonly body: unknown
  /** Called with the result of the `world.on` handler, once that has finished. */
  done(result: unknown): void
}

const TEN_SECONDS_US = 10e6

interface SimulationListener {
  readonly boot: MachineBootFunction
  /** Called when a packet reaches a machine that is down, with its index in `ExerciseNetwork.packets`. */
  onUndelivered(packetIndex: number): void
}

/** Drives the simulator for one run of an exercise, and starts the scenario's requests and faults between events. */
export class ExerciseSimulation {
  readonly world: World
  /**
   * Every `ScenarioCommand` issued so far. The simulator event that delivers a command to a machine holds an index into
   * this list, because events must be JSON and a command contains a callback.
   */
  readonly commands: ScenarioCommand[] = []
  readonly activeSlowDiskFaults = new Set<Extract<Fault, { kind: 'slow-disk' }>>()
  /**
   * The root cause of the code that is running now: a client's request ('r3'), a fault ('outage') or the start of a
   * machine ('n1'). Messages, timers and disk syncs inherit the id.
   *
   * Faults use the id to name their target, as in "lose the second call that r3 caused". That name still refers to the
   * same message after shrinking has removed other requests.
   */
  originId = ''
  /** Whether only the scenario's `finalRequests` remain. From then on, nothing that a machine does triggers a fault. */
  isInFinalPhase = false
  readonly #spec: SimSpec
  readonly #syncMs: number
  readonly #listener: SimulationListener
  /**
   * The pending callbacks from `at`, which start and end the scenario's requests and faults. Sorted by descending time,
   * so that `pop` returns the callback that is due next.
   */
  readonly #scheduled: { readonly us: number; readonly callback: () => void }[] = []
  /**
   * The latest time of any scheduled callback that has already run, or any time passed to `extendScenarioUntil`.
   * `scenarioEndUs` is the later of this time and the time of the last callback that is still in `#scheduled`.
   */
  #minScenarioEndUs = 0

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
   * The time of the scenario's last activity that is known so far, such as the start of a request or the end of a
   * fault. The value can grow during the run, for example when a random fault delays a message.
   */
  get scenarioEndUs(): number {
    const [callbackDueLast] = this.#scheduled
    return Math.max(this.#minScenarioEndUs, callbackDueLast?.us ?? 0)
  }

  /**
   * How many periods of ten simulated seconds have begun. The solution's limits, such as those on loop iterations and
   * messages, are stated per ten seconds and multiplied by this. Only time up to the scenario's last request or fault
   * counts, so code that never finishes a request does not get a larger budget.
   */
  get tenSecondPeriods(): number {
    return Math.max(1, Math.ceil(Math.min(this.world.nowUs, this.scenarioEndUs) / TEN_SECONDS_US))
  }

  /**
   * Makes the scenario last at least until `ms`. Infinity is ignored. Use this for a fault that ends by itself, such as
   * a delay. A crash needs no such call: its restart is scheduled with `this.at`, which extends the scenario too.
   */
  extendScenarioUntil(ms: number): void {
    if (ms < Infinity) this.#minScenarioEndUs = Math.max(this.#minScenarioEndUs, msToUs(ms))
  }

  /** The duration of a sync that the machine starts now. */
  syncMsOf(machine: string): number {
    const delays = [...this.activeSlowDiskFaults].map(fault => (fault.machine === machine ? fault.byMs : 0))
    return this.#syncMs + Math.max(0, ...delays)
  }

  /** Schedules a callback for `atMs`, or for now if that time has passed. Returns a function that cancels it. */
  at(atMs: number, callback: () => void): () => void {
    if (atMs === Infinity) return () => {}
    const entry = { us: Math.max(msToUs(atMs), this.world.nowUs), callback }
    this.#scheduled.splice(this.#scheduled.findLastIndex(({ us }) => us > entry.us) + 1, 0, entry)
    return () => {
      if (this.#scheduled.includes(entry)) this.#scheduled.splice(this.#scheduled.indexOf(entry), 1)
    }
  }

  /**
   * Applies an action to the simulator. Returns false if the simulator refuses the action, such as crashing a machine
   * that is already down.
   */
  apply(action: SimAction): boolean {
    return !('refusalReason' in applyAction(this.#spec, this.world, action))
  }

  /** Tells a machine to run its `world.on` handler for the command, such as a client's request. */
  deliverCommand(machine: string, command: ScenarioCommand): void {
    const index = this.commands.push(command) - 1
    // Reuse the simulator's `configure` action to carry the command, because its request action supports only
    // operations on a key. Send just an index, because a command has a callback and so is not JSON. The machine looks
    // the index up in `commands`.
    this.apply({ act: 'configure', node: nodeId(machine), config: index })
  }

  /**
   * Starts every machine, before any callback that is scheduled for time 0. The simulator's first events are the
   * starts, one for each node.
   */
  start(): void {
    for (const _ of this.#spec.nodes) this.#step()
  }

  /**
   * Runs the simulator's next event or the next callback given to `at`, whichever is due first. The callback wins a
   * tie. If neither is due by `endUs`, this advances the time to `endUs` and returns false.
   */
  advance(endUs: number): boolean {
    const eventUs = nextEventUs(this.world) ?? Infinity
    const callbackUs = this.#scheduled.at(-1)?.us ?? Infinity
    const nextUs = Math.min(eventUs, callbackUs)
    idleUntil(this.world, Math.min(nextUs, endUs))
    if (nextUs > endUs) return false
    if (eventUs < callbackUs) this.#step()
    else this.#runCallback()
    return true
  }

  #runCallback(): void {
    const { us, callback } = this.#scheduled.pop()!
    this.#minScenarioEndUs = Math.max(this.#minScenarioEndUs, us)
    callback()
  }

  #step(): void {
    const cause = runNextEvent(this.#spec, this.world)?.cause
    if (cause?.type === 'arrive' && this.world.nodes[cause.node]?.status === 'down')
      // The trace omits a message's content, so `createProtocolAdapter` puts the packet's index in the label.
      this.#listener.onUndelivered(Number(cause.message.info.label))
  }
}
