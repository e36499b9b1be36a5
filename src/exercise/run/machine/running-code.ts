import { LEARNER_PROGRAM } from '../../../course/exercises/exercise.ts'
import type { Outbox } from '../../../kernel/protocol.ts'
import { type CodeLocation, toShortLine } from '../../code/code-error.ts'
import { findJsonProblem } from '../../code/json-problem.ts'
import type { CompiledModule, Realm } from '../../code/realm.ts'
import type { CallerLineFinder } from '../../replay/caller-line-finder.ts'
import type { CompiledExercise } from '../compiled-exercise.ts'
import type { Simulation } from '../simulation.ts'
import { uncaughtErrorOf } from './call-error.ts'
import type { Quota, QuotaResource } from './quota.ts'

/**
 * The program that runs on one simulated machine, from a start to the next crash, much like a process. It finds the
 * source line that is running, charges resources to the quota, and reports errors.
 */
export class RunningCode {
  readonly id: string
  readonly realm: Realm
  /** Whether this is the learner's code, rather than code that the exercise provides. */
  readonly isSolution: boolean
  readonly module: CompiledModule
  /** The outbox of the current event. */
  outbox!: Outbox<number, string>
  /** The machine's wall clock at the start of the current event, including any jumps that faults have caused. */
  wallClockUs = 0
  /**
   * Whether the entry point (for a solution, its default export) is still running. It may be async, and may register
   * more handlers.
   */
  isStarting = true
  /** The latest callback given to `machine.inspect`. */
  inspector: (() => unknown) | null = null
  readonly #simulation: Simulation
  readonly #quota: Quota
  readonly #lineFinder: CallerLineFinder | null
  readonly #startedMs: number

  constructor(
    id: string,
    program: CompiledExercise,
    simulation: Simulation,
    quota: Quota,
    lineFinder: CallerLineFinder | null,
  ) {
    this.id = id
    this.realm = program.realm
    this.isSolution = program.exercise.machines[id]?.runs === LEARNER_PROGRAM
    this.module = this.isSolution ? program.solution : program.machines
    this.#simulation = simulation
    this.#quota = quota
    this.#lineFinder = this.isSolution ? lineFinder : null
    this.#startedMs = simulation.nowMs
  }

  uptimeMs(): number {
    return this.#simulation.nowMs - this.#startedMs
  }

  /** Reports an error that the code has not caught. */
  readonly fail = (error: unknown): void => {
    const { text, ...location } = uncaughtErrorOf(error, this.realm, this.module.file)
    this.realm.monitor.report(location, text)
  }

  /**
   * Reports an error at the source line that is running, or at `fallbackLine` if that is unknown, and throws to stop
   * the code.
   */
  halt(text: string, fallbackLine: number | null = null): never {
    return this.realm.monitor.halt({ file: this.module.file, line: this.#currentLocation().line ?? fallbackLine }, text)
  }

  /**
   * The line of the solution that is running. Given `literal` (a message type or a disk key), it prefers the line on
   * the stack that spells it out, such as `retry('charge')`, to a line inside a helper.
   *
   * Null unless this is the learner's code and the run is recorded, because stack traces are slow.
   */
  line(literal?: string): number | null {
    return this.#lineFinder === null ? null : this.#lineFinder.find(literal, `${this.id} ${this.#simulation.rootCause}`)
  }

  /**
   * Charges the use of a resource, such as messages or timers, to the solution's quota, and halts the code if the quota
   * is exceeded. Code that the exercise provides is not charged. The error points at `fallbackLine` if the running line
   * is unknown.
   */
  spend(resource: QuotaResource, amount = 1, fallbackLine: number | null = null): void {
    const error = this.isSolution ? this.#quota.spend(resource, amount) : null
    if (error !== null) this.halt(error, fallbackLine)
  }

  /**
   * Converts a value to JSON, and charges its length to the `characters` quota. If the value cannot be converted, it
   * halts the code with an error that begins with `what` and `name`, as in `The message "charge"`. The error points at
   * `fallbackLine` if the running line is unknown.
   */
  serialize(value: unknown, what: string, name: string, fallbackLine: number | null = null): string {
    const problem = findJsonProblem(value)
    if (problem !== null)
      this.halt(
        `${what} "${toShortLine(name, 40)}" contains ${problem}${problem.endsWith('?') ? '' : '.'}`,
        fallbackLine,
      )
    const json = JSON.stringify(value)
    this.spend('characters', json.length, fallbackLine)
    return json
  }

  #currentLocation(): CodeLocation {
    return this.realm.locationOf(new Error(), this.module.file)
  }
}
