import type { Breach, Watcher } from '../../../lessons/exercises/netsplit-judge.d.ts'
import { toShortLine } from '../code/code-error.ts'
import { ChangeLineTracker } from '../replay/change-line-tracker.ts'
import type { CompiledExercise, CreateWatcher } from './compiled-exercise.ts'
import type { MachineProcess } from './machine/machine-process.ts'
import type { NoteLog } from './note-log.ts'
import type { Recorder } from './recorder.ts'
import type { Simulation } from './simulation.ts'

/** The violation of an invariant, a rule that is checked after every event rather than at the end of the run. */
export interface InvariantBreach extends Breach {
  readonly rule: string
  /**
   * The line of the solution that last changed the offending variable. Null unless the exercise's check has named that
   * variable and this is the rerun that `SolutionRunner.inspect` makes.
   */
  readonly line: number | null
  /** If the exercise draws a list, such as a Raft log: the 1-based position of the entry that breaks the rule. */
  readonly offendingListPosition: number | undefined
}

/** A machine whose async main function has not yet called `machine.inspect` goes unchecked for at most this long. */
const STARTUP_GRACE_MS = 1000

/**
 * Checks an exercise's invariants during a run, and holds the first violation. After each event, it passes the state
 * that the solution exposes through `machine.inspect` to the checks that the exercise's author wrote (a `Watcher`).
 */
export class InvariantMonitor {
  breach: InvariantBreach | null = null
  #watcher: Watcher | null = null
  // The machine that the exercise's `Watcher` is checking. Whatever the watcher reports is about this machine.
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

  /** Tracks which lines change variables, so that a violation can cite one. Only `SolutionRunner.inspect` needs it. */
  beforeEvent(code: MachineProcess): void {
    if (this.#recorder?.inspector) code.realm.monitor.onStatement = line => this.#lines.afterStatement(code, line)
  }

  /**
   * Passes the machine's state to the invariant checks of judge.ts, after an event. An exception in those checks or in
   * the `machine.inspect` callback counts as an error in the machine's code.
   */
  observe(code: MachineProcess): void {
    const { id, inspectCallback, isStarting } = code
    if (code.realm.monitor.codeError !== null) return
    if (inspectCallback === null && isStarting && code.uptimeMs() < STARTUP_GRACE_MS) return
    this.#recorder?.beforeAction(code)
    try {
      const state = typeof inspectCallback === 'function' ? inspectCallback() : undefined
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
      breach: (rule, text, { field, item: offendingListPosition } = {}) => {
        if (!Object.hasOwn(exercise.rules, rule))
          realm.monitor.halt(
            { file: exercise.files.judge.file, line: null },
            `Add the rule "${rule}" to exercise.yaml.`,
          )
        this.breach ??= {
          rule,
          text,
          offendingListPosition,
          line: this.#lines.lineOf(this.#observedMachine, field),
          atMs: this.#simulation.nowMs,
        }
      },
    })
    return this.#watcher
  }
}
