import { types } from 'node:util'
import { sanitizeAndTruncate } from '../code/code-error.ts'
import type { MachineProcess } from '../run/machine/machine-process.ts'
import { type InspectedVariables, Snapshotter } from './snapshot.ts'

/** The most loop iterations and function calls that a `machine.inspect` callback may take for one snapshot. */
const MAX_STEPS_PER_SNAPSHOT = 100_000
/** A loop iteration, a function call and a copied value each count as 1. */
const MAX_EFFORT_PER_RUN = 30e6

const CALLBACK = 'The callback of machine.inspect'
const EXAMPLE = 'write machine.inspect(() => ({ a, b }))'

export const MACHINE_INSPECT_PROBLEMS = {
  notAFunction: `machine.inspect takes a function; ${EXAMPLE}.`,
  noResult: `${CALLBACK} returns nothing; ${EXAMPLE}.`,
  returnsPromise: `${CALLBACK} returns a promise; remove "async".`,
  tooManySteps: `${CALLBACK} takes too many steps; look for an endless loop.`,
  resultTooLarge: `${CALLBACK} returns too much to show it all; return only what you need.`,
  hasSideEffect: `${CALLBACK} has a side effect, as sort() or shift() do; let it only read.`,
  skipped: `${CALLBACK} may hang or use too much memory, so the run was made without it.`,
} as const

/** Thrown by a callback that already has the whole sentence for the learner. */
export class InspectProblem extends Error {}

type InspectResult = { readonly variables: InspectedVariables } | { readonly problem: string }

/** A `machine.inspect` callback that throws or runs too long does not fail the solution, but sets `problem`. */
export class VariableInspector {
  #problem: string | null = null
  readonly #snapshots = new Snapshotter()
  #callbackSteps = 0
  #isReading = false
  #hasStopped = false

  get problem(): string | null {
    return this.#problem ?? (this.#snapshots.hasTruncated ? MACHINE_INSPECT_PROBLEMS.resultTooLarge : null)
  }

  /** Returns `before` itself if nothing has changed, and null if the variables cannot be read. */
  read(machineProcess: MachineProcess, before: InspectedVariables, isMidEvent: boolean): InspectedVariables | null {
    if (machineProcess.inspectCallback === null || this.#isReading || this.#hasStopped) return null
    const result = this.#takeSnapshot(machineProcess, before)
    const variables = 'variables' in result ? result.variables : null
    // In the middle of an event, the variables may be only half updated.
    if ('problem' in result && !isMidEvent) this.#problem ??= result.problem
    if (this.#callbackSteps + this.#snapshots.visitedValueCount > MAX_EFFORT_PER_RUN)
      return this.#stop(MACHINE_INSPECT_PROBLEMS.resultTooLarge)
    if (variables === null || variables === before) return variables
    // A second snapshot is the same object unless the callback has side effects.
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
    this.#callbackSteps += steps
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
      if (error instanceof InspectProblem) return { problem: error.message }
      if (!Error.isError(error)) return { problem: `${CALLBACK} throws.` }
      const { line } = realm.locationOf(error, module.file)
      const what = sanitizeAndTruncate(`${error.name}: ${error.message}`, 80).replace(/\.$/, '')
      return { problem: `${CALLBACK} throws ${what}${line === null ? '' : ` (line ${line})`}.` }
    }
  }
}
