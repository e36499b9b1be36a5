import { types } from 'node:util'
import { sanitizeAndTruncate } from '../code/code-error.ts'
import type { MachineProcess } from '../run/machine/machine-process.ts'
import { type InspectedVariables, Snapshotter } from './snapshot.ts'

/** The most loop iterations and function calls that a `machine.inspect` callback may take for one snapshot. */
const MAX_STEPS_PER_SNAPSHOT = 100_000
/**
 * Limits the work spent on inspecting the variables of one run. A loop iteration, a function call and a copied value
 * each count as 1.
 */
const MAX_EFFORT_PER_RUN = 30e6

const CALLBACK = 'The callback of machine.inspect'
const EXAMPLE = 'write machine.inspect(() => ({ a, b }))'

/** What the learner is told when a `machine.inspect` callback cannot be used. */
export const MACHINE_INSPECT_PROBLEMS = {
  notAFunction: `machine.inspect takes a function; ${EXAMPLE}.`,
  noResult: `${CALLBACK} returns nothing; ${EXAMPLE}.`,
  returnsPromise: `${CALLBACK} returns a promise; remove "async".`,
  tooManySteps: `${CALLBACK} takes too many steps; look for an endless loop.`,
  resultTooLarge: `${CALLBACK} returns too much to show it all; return only what you need.`,
  hasSideEffect: `${CALLBACK} has a side effect, as sort() or shift() do; let it only read.`,
  skipped: `${CALLBACK} may hang or use too much memory, so the run was made without it.`,
} as const

type InspectResult = { readonly variables: InspectedVariables } | { readonly problem: string }

/**
 * Calls the `machine.inspect` callbacks of one run, to read the solution's variables for display. An exception in these
 * calls does not fail the solution, and their steps do not count towards the solution's step limit.
 */
export class VariableInspector {
  #problem: string | null = null
  readonly #snapshots = new Snapshotter()
  #steps = 0
  #isReading = false
  #hasStopped = false

  /**
   * A problem with a `machine.inspect` callback, worded for the learner. Of several problems, the first is kept. Only
   * too much work or a side effect replaces it, because those end all inspection in the run.
   */
  get problem(): string | null {
    return this.#problem ?? (this.#snapshots.hasTruncated ? MACHINE_INSPECT_PROBLEMS.resultTooLarge : null)
  }

  /**
   * Takes a snapshot of the machine's variables through its `machine.inspect` callback. If nothing has changed since
   * the snapshot `before`, that same object is returned. Returns null if the callback is missing, already running or
   * fails.
   *
   * A failure is normally kept in `problem`. With `isMidEvent` it is excused, because the machine is in the middle of a
   * handler and its variables may be half updated. A side effect or too many steps are never excused, and every later
   * read in the run returns null.
   */
  read(machineProcess: MachineProcess, before: InspectedVariables, isMidEvent: boolean): InspectedVariables | null {
    if (machineProcess.inspectCallback === null || this.#isReading || this.#hasStopped) return null
    const result = this.#takeSnapshot(machineProcess, before)
    const variables = 'variables' in result ? result.variables : null
    if ('problem' in result && !isMidEvent) this.#problem ??= result.problem
    if (this.#steps + this.#snapshots.visitedValueCount > MAX_EFFORT_PER_RUN)
      return this.#stop(MACHINE_INSPECT_PROBLEMS.resultTooLarge)
    if (variables === null || variables === before) return variables
    // Check for a side effect by taking a second snapshot at once. If the `machine.inspect` callback only reads,
    // nothing has changed, and so the snapshot is the very same `variables` object.
    const repeated = this.#takeSnapshot(machineProcess, variables)
    return 'variables' in repeated && repeated.variables === variables
      ? variables
      : this.#stop(MACHINE_INSPECT_PROBLEMS.hasSideEffect)
  }

  #stop(problem: string): null {
    this.#hasStopped = true
    this.#problem = problem
    return null
  }

  #takeSnapshot(machineProcess: MachineProcess, before: InspectedVariables): InspectResult {
    this.#isReading = true
    const { result, steps } = machineProcess.realm.monitor.runUncounted(MAX_STEPS_PER_SNAPSHOT, () =>
      this.#evaluate(machineProcess, before),
    )
    this.#isReading = false
    this.#steps += steps
    if (steps <= MAX_STEPS_PER_SNAPSHOT) return result
    this.#stop(MACHINE_INSPECT_PROBLEMS.tooManySteps)
    return { problem: MACHINE_INSPECT_PROBLEMS.tooManySteps }
  }

  #evaluate({ inspectCallback, realm, module }: MachineProcess, before: InspectedVariables): InspectResult {
    if (typeof inspectCallback !== 'function') return { problem: MACHINE_INSPECT_PROBLEMS.notAFunction }
    try {
      const state = inspectCallback()
      if (state === undefined) return { problem: MACHINE_INSPECT_PROBLEMS.noResult }
      if (types.isPromise(state)) return { problem: MACHINE_INSPECT_PROBLEMS.returnsPromise }
      return { variables: this.#snapshots.variablesOf(state, before) }
    } catch (error) {
      if (!types.isNativeError(error)) return { problem: `${CALLBACK} throws.` }
      const { line } = realm.locationOf(error, module.file)
      const what = sanitizeAndTruncate(`${error.name}: ${error.message}`, 80).replace(/\.$/, '')
      return { problem: `${CALLBACK} throws ${what}${line === null ? '' : ` (line ${line})`}.` }
    }
  }
}
