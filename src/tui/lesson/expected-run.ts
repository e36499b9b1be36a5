import { foldProgress } from '../../course/learner/progress.ts'
import type { Lesson } from '../../course/lesson/lesson.ts'
import type { Lab } from '../../lab/definition/lab.ts'
import type { Goal } from '../../lab/definition/tasks.ts'
import { LabSession } from '../../lab/session/session.ts'
import { isGoalReached } from '../../lab/tasks/goal-parts.ts'
import { type StageRun, stageRunWithSession } from '../stage/stage-run.ts'
import { inheritsRun, initialLessonStateAt } from './lesson-state.ts'

/**
 * Runs a goal's solution up to the moment when the goal is reached. The commands are issued one by one, so that the
 * learner can undo them.
 */
export const sessionWithGoalSolved = (lab: Lab, goal: Goal): LabSession => {
  const { settings, seed, commands, untilUs } = goal.solution
  return commands
    .reduce((session, command) => session.issueCommand(command), LabSession.create(lab, { settings, seed }))
    .advanceTo(untilUs, { isAt: (_, view) => isGoalReached(goal, view) })
}

/**
 * Rebuilds the run that a page would inherit if the learner had solved the goals of the earlier pages. Null if the page
 * starts its own run.
 */
export const inheritedRunWithGoalsSolved = (lesson: Lesson, lab: Lab, pageIndex: number): StageRun | null => {
  if (!inheritsRun(lesson, pageIndex)) return null
  const before = initialLessonStateAt(
    lesson,
    lab,
    pageIndex - 1,
    foldProgress([]),
    inheritedRunWithGoalsSolved(lesson, lab, pageIndex - 1),
  )
  // Run only the last goal's solution. Each solution starts from a fresh run, so the earlier solutions would have no
  // effect on the result.
  const lastGoal = before.task.kind === 'goal' ? before.task.goals.at(-1) : undefined
  if (lastGoal === undefined) return before.run
  // Clear `story` so that `stageRunWithSession` always takes the story from the new session. Otherwise a new session
  // with the same commands and a shorter story would be mistaken for a rewind, and the old story would be kept.
  return stageRunWithSession({ ...before.run, story: [] }, sessionWithGoalSolved(lab, lastGoal))
}
