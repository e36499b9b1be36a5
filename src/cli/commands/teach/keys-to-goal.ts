import { foldProgress } from '../../../course/learner/progress.ts'
import type { Lesson } from '../../../course/lesson/lesson.ts'
import type { Page } from '../../../course/lesson/page.ts'
import type { Lab } from '../../../lab/definition/lab.ts'
import type { Goal } from '../../../lab/definition/tasks.ts'
import { inheritedRunWithGoalsSolved } from '../../../tui/lesson/expected-run.ts'
import { initialLessonStateAt } from '../../../tui/lesson/lesson-state.ts'
import { describeSwitchesToSet, stepsToGoal } from '../../../tui/workshop/steps-to-goal.ts'

/** For example, "Press p, then w, then space." Null if a move has to be made between two stops. */
export const describeKeysToGoal = (lesson: Lesson, lab: Lab, page: Page, goal: Goal): string | null => {
  const index = lesson.pages.indexOf(page)
  const inherited = inheritedRunWithGoalsSolved(lesson, lab, index)
  const { run, controls, task } = initialLessonStateAt(lesson, lab, index, foldProgress([]), inherited)
  const isHoldPuzzle = task.kind === 'puzzle' && task.puzzle.kind === 'hold'
  const keys = isHoldPuzzle ? ['space'] : stepsToGoal(run, controls, goal)?.map(({ key }) => key)
  const steps = keys && [...describeSwitchesToSet(run, controls, goal), ...keys]
  if (!steps?.length) return null
  // A move waits for the next stop by itself, but space during a run only jumps there.
  const startsRun = (step: string): boolean =>
    step === 'space' || (run.direction.moves === 'at-once' && controls.moves.includes(step))
  const needsPatience = steps.slice(1).some((step, before) => step === 'space' && startsRun(steps[before]!))
  return `Press ${steps.join(', then ')}.${needsPatience ? ' Let the run stop before each space.' : ''}`
}
