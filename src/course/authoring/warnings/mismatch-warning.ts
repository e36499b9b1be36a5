import type { RunError } from '../../../engine/kernel/run-error.ts'
import type { Lab } from '../../../engine/lab/definition/lab.ts'
import { findMismatch, findPossibleMismatch } from '../../../engine/lab/run/mismatches.ts'
import type { RunInputs } from '../../../engine/lab/run/run-state.ts'
import { RunView } from '../../../engine/lab/run/run-view.ts'
import { createRun } from '../../../engine/lab/runner/create-run.ts'
import { observeRun, trialRunsOf } from './trial-runs.ts'

/** Finds a node that sends to one that ignores its protocol. Throws RunError if such a message ends a run. */
export const findMismatchByRunning = (lab: Lab, extraRuns: readonly RunInputs[]): RunError | undefined => {
  const runs = trialRunsOf(lab, extraRuns)
  if (!runs.some(inputs => findPossibleMismatch(new RunView(createRun(lab, inputs))))) return undefined
  let found: RunError | undefined
  const observe = (run: RunView): void => {
    if (run.ended) found ??= findMismatch(run)
  }
  for (const inputs of runs) observeRun(lab, inputs, { observe, isDone: () => false })
  return found
}
