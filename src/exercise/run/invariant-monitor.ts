import type { Breach, Watcher } from '../../../lessons/exercises/netsplit-judge.d.ts'
import { toShortLine } from '../code/code-error.ts'
import { ChangeLineTracker } from '../replay/change-line-tracker.ts'
import type { CompiledExercise, CreateWatcher } from './compiled-exercise.ts'
import type { RunningCode } from './machine/running-code.ts'
import type { NoteLog } from './note-log.ts'
import type { Recorder } from './recorder.ts'
import type { Simulation } from './simulation.ts'

/**
 * The breach of an invariant, that is, of a rule that is checked after every event rather than at the end of the run.
 */
export interface InvariantBreach extends Breach {
  readonly rule: string
  /**
   * The line of the solution that last changed the offending variable, if judge.ts has named one. It is known only in
   * the rerun that `SolutionRunner.inspect` makes, and null otherwise.
   */
  readonly line: number | null
  /**
   * The position of the offending item in the list that the exercise's panel draws, such as an index of a Raft log. It
   * counts from 1.
   */
  readonly markedItem: number | undefined
}

/**
 * How long a solution with an async main function may take to call `machine.inspect`. Its invariants are not checked
 * while it is waited for.
 */
const STARTUP_GRACE_MS = 1000

/**
 * Checks an exercise's invariants during a run, and holds the first breach. The checks themselves are in the `Watcher`
 * that the exercise's judge.ts creates. After each event, the monitor passes it the state that the solution exposes
 * through `machine.inspect`.
 */
export class InvariantMonitor {
  breach: InvariantBreach | null = null
  #watcher: Watcher | null = null
  // The machine whose state or crash judge.ts is checking. Whatever judge.ts reports is attributed to this machine.
  #observedMachine = ''
  readonly #lines = new ChangeLineTracker()
  readonly #create: CreateWatcher
  readonly #program: CompiledExercise
  readonly #simulation: Simulation
  readonly #notes: NoteLog
  readonly #recorder: Recorder | null

  constructor(
    create: CreateWatcher,
    program: CompiledExercise,
    simulation: Simulation,
    notes: NoteLog,
    recorder: Recorder | null,
  ) {
    this.#create = create
    this.#program = program
    this.#simulation = simulation
    this.#notes = notes
    this.#recorder = recorder
  }

  /**
   * Starts tracking which lines of the solution change its variables, if this run records the variables for display.
   */
  beforeEvent(code: RunningCode): void {
    if (this.#recorder?.inspector) code.realm.monitor.onStatement = line => this.#lines.afterStatement(code, line)
  }

  /**
   * Passes the machine's state to the invariant checks of judge.ts, after an event. An exception in those checks or in
   * the `machine.inspect` callback counts as an error in the machine's code.
   */
  observe(code: RunningCode): void {
    const { id, inspector, isStarting } = code
    if (code.realm.monitor.codeError !== null) return
    if (inspector === null && isStarting && code.uptimeMs() < STARTUP_GRACE_MS) return
    this.#recorder?.beforeAction(code)
    try {
      const state = typeof inspector === 'function' ? inspector() : undefined
      this.#watcherOf(id).observe(id, state)
    } catch (error) {
      code.fail(error)
    }
  }

  onCrash(machine: string): void {
    this.#observedMachine = machine
    this.#watcher?.crashed?.(machine)
  }

  #watcherOf(machine: string): Watcher {
    const { realm, solution, exercise } = this.#program
    this.#observedMachine = machine
    this.#watcher ??= this.#create({
      note: (type, data = {}, field) =>
        this.#notes.add(this.#observedMachine, type, data, this.#lines.lineOf(this.#observedMachine, field)),
      complain: message => realm.monitor.halt({ file: solution.file, line: null }, toShortLine(message, 400)),
      breach: (rule, text, { field, item: markedItem } = {}) => {
        if (!Object.hasOwn(exercise.rules, rule))
          realm.monitor.halt(
            { file: exercise.files.judge.file, line: null },
            `Add the rule "${rule}" to exercise.yaml.`,
          )
        this.breach ??= {
          rule,
          text,
          markedItem,
          line: this.#lines.lineOf(this.#observedMachine, field),
          atMs: this.#simulation.nowMs,
        }
      },
    })
    return this.#watcher
  }
}
