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
   * A problem with a `machine.inspect` callback, worded for the learner. Of several problems, the first is kept, unless
   * a later one stops the inspection.
   */
  get problem(): string | null {
    return this.#problem ?? (this.#snapshots.hasTruncated ? MACHINE_INSPECT_PROBLEMS.resultTooLarge : null)
  }

  /**
   * Reads the machine's variables through its `machine.inspect` callback. `before` is the previous result. Returns null
   * if the callback is missing, already running or fails, or if inspection has stopped.
   *
   * Too much work or a side effect sets `problem` and stops inspection for the rest of the run. Any other failure sets
   * `problem` unless `isMidEvent`, when the variables may be half updated.
   */
  read(machineProcess: MachineProcess, before: InspectedVariables, isMidEvent: boolean): InspectedVariables | null {
    if (machineProcess.inspectCallback === null || this.#isReading || this.#hasStopped) return null
    const first = this.#call(machineProcess, before)
    const variables = 'variables' in first ? first.variables : null
    if ('problem' in first && !isMidEvent) this.#problem ??= first.problem
    if (this.#steps + this.#snapshots.visitedValueCount > MAX_EFFORT_PER_RUN)
      return this.#stop(MACHINE_INSPECT_PROBLEMS.resultTooLarge)
    if (variables === null || variables === before) return variables
    // Call the callback again. A different result means that it has a side effect.
    const second = this.#call(machineProcess, variables)
    return 'variables' in second && second.variables === variables
      ? variables
      : this.#stop(MACHINE_INSPECT_PROBLEMS.hasSideEffect)
  }

  #stop(problem: string): null {
    this.#hasStopped = true
    this.#problem = problem
    return null
  }

  #call(machineProcess: MachineProcess, before: InspectedVariables): InspectResult {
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
