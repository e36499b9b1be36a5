import type { Lab } from '../definition/lab.ts'
import { LabError } from '../definition/lab-error.ts'
import type { Goal, ResolvedRunDefinition } from '../definition/tasks.ts'
import { explainUnmetCondition } from '../run/explain-condition.ts'
import { runUntilGoalOrEnd } from '../run/run-lab.ts'
import { attemptGoal, whyGoalIsUnreachable } from './unreachable-goal.ts'

/** Simulates the run, and explains why it does not reach the goal. Returns null if it does reach the goal. */
export const explainUnreachedGoal = (lab: Lab, goal: Goal, run: ResolvedRunDefinition): string | null => {
  const result = runUntilGoalOrEnd(lab, goal, run)
  if (result.goals[goal.id] !== undefined) return null
  const skipped = result.commandLog.filter(entry => entry.state === 'skipped' && !entry.isScheduledByKeyPress)
  return [explainUnmetCondition(goal.when, result), ...skipped.map(({ text, why }) => `"${text}" was skipped: ${why}`)]
    .filter(reason => reason !== '')
    .join('; ')
}

/**
 * Runs the author's solution, and returns an error text if that run hits a dead end (`goal.deadEnds`) before it reaches
 * the goal. Otherwise returns null.
 */
const explainDeadEndOfSolution = (lab: Lab, goal: Goal): string | null => {
  if (goal.deadEnds.length === 0) return null
  const { isReached, run } = attemptGoal(lab, goal, goal.solution)
  return isReached ? null : `on the way it counts as lost ("${whyGoalIsUnreachable(goal, run)}")`
}

/** Validates a goal: its solution must reach it, and none of its wrong attempts may. Returns the errors, if any. */
export const goalErrors = (lab: Lab, goal: Goal): readonly LabError[] => {
  const { id, solution, wrongAttempts } = goal
  const path = ['goals', lab.goals.indexOf(goal)]
  const failure = explainUnreachedGoal(lab, goal, solution) ?? explainDeadEndOfSolution(lab, goal)
  const message = `the solution "${solution.text}" does not reach the goal ${id}: ${failure}. Correct the solution, or what the goal asks for.`
  return [
    ...(failure === null ? [] : [new LabError([...path, 'solution'], message)]),
    ...wrongAttempts.flatMap((run, index) =>
      explainUnreachedGoal(lab, goal, run) === null
        ? new LabError(
            [...path, 'wrong', index],
            `the wrong attempt "${run.text}" reaches the goal ${id}. Remove it, or make the goal stricter.`,
          )
        : [],
    ),
  ]
}
