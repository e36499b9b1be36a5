import type { Breach, Watcher } from '../../../lessons/exercises/netsplit-judge.d.ts'
import { sanitizeAndTruncate } from '../code/code-error.ts'
import type { ChangeLines } from '../replay/variable-change-tracker.ts'
import { InspectProblem } from '../replay/variable-inspector.ts'
import type { CompiledExercise, InvariantWatcherFactory } from './compiled-exercise.ts'
import type { MachineProcess } from './machine/machine-process.ts'
import type { NoteHandler } from './note-handler.ts'
import type { ExerciseRecorder } from './recorder.ts'
import type { ExerciseSimulation } from './simulation.ts'

/** A breach of an invariant, which is a rule that is checked after every event rather than at the end of the run. */
export interface InvariantBreach extends Breach {
  readonly rule: string
  /** The line that has just changed the offending variable. Known only in runs that record variables. */
  readonly line: number | null
  /** The 1-based position of the item that breaks the rule, if the variable is a list, such as a Raft log. */
  readonly offendingListPosition: number | undefined
}

/** How long the invariant checks wait for a starting machine to expose its state through `machine.inspect`. */
const STARTUP_GRACE_MS = 1000

/** Calls the exercise's `Watcher` after every event, and keeps the first violation in `breach`. */
export class InvariantMonitor {
  breach: InvariantBreach | null = null
  /** What each machine that is up has last exposed. */
  readonly states: Record<string, unknown> = {}
  #watcher: Watcher | null = null
  /** The watcher's notes and violations are attributed to this machine. */
  #observedMachine = ''
  readonly #createWatcher: InvariantWatcherFactory
  readonly #compiled: CompiledExercise
  readonly #simulation: ExerciseSimulation
  readonly #notes: NoteHandler
  readonly #recorder: ExerciseRecorder | null

  constructor(
    createWatcher: InvariantWatcherFactory,
    compiled: CompiledExercise,
    simulation: ExerciseSimulation,
    notes: NoteHandler,
    recorder: ExerciseRecorder | null,
  ) {
    this.#createWatcher = createWatcher
    this.#compiled = compiled
    this.#simulation = simulation
    this.#notes = notes
    this.#recorder = recorder
  }

  /** Lets a violation cite the line at fault, in runs that record variables. */
  trackVariableChanges(machineProcess: MachineProcess): void {
    if (this.#recorder?.inspector) this.#recorder.variableChanges.startEvent(machineProcess)
  }

  observe(machineProcess: MachineProcess): void {
    const { id, inspectCallback, isStarting } = machineProcess
    if (machineProcess.realm.monitor.codeError !== null) return
    if (inspectCallback === null && isStarting && machineProcess.uptimeMs() < STARTUP_GRACE_MS) return
    this.#recorder?.beforeAction(machineProcess)
    try {
      const state = typeof inspectCallback === 'function' ? inspectCallback() : undefined
      this.states[id] = state
      this.#watcherOf(id).observe(id, state)
    } catch (error) {
      const { realm, module } = machineProcess
      if (error instanceof InspectProblem) realm.monitor.report({ file: module.file, line: null }, error.message)
      else machineProcess.fail(error)
    }
  }

  onCrash(machine: string): void {
    this.#observedMachine = machine
    this.states[machine] = undefined
    this.#watcher?.crashed?.(machine)
  }

  #watcherOf(machine: string): Watcher {
    const { realm, solution, exercise } = this.#compiled
    this.#observedMachine = machine
    const linesOf = (field: string | undefined): ChangeLines | undefined =>
      field === undefined ? undefined : this.#recorder?.variableChanges.lines.get(field)
    this.#watcher ??= this.#createWatcher({
      note: (type, data = {}, field, change = 'last') =>
        this.#notes.add(this.#observedMachine, type, data, linesOf(field)?.[change], field),
      complain: message => realm.monitor.halt({ file: solution.file, line: null }, sanitizeAndTruncate(message, 400)),
      breach: (rule, text, { field, item: offendingListPosition } = {}) => {
        if (!Object.hasOwn(exercise.rules, rule))
          realm.monitor.halt(
            { file: exercise.files.judge.file, line: null },
            `Add the rule "${rule}" to exercise.yaml.`,
          )
        if (this.breach === null) this.#recorder?.recordBreach(this.#observedMachine, offendingListPosition)
        this.breach ??= {
          rule,
          text,
          offendingListPosition,
          line: linesOf(field)?.removal ?? linesOf(field)?.last ?? null,
          atMs: this.#simulation.nowMs,
        }
      },
    })
    return this.#watcher
  }
}
