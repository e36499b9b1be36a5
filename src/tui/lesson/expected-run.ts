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
export const sessionWithGoalSolved = (lab: Lab, goal: Goal, untilUs = goal.solution.untilUs): LabSession => {
  const { settings, seed, commands } = goal.solution
  // A command that is issued before the nodes have booted would be skipped.
  const booted = LabSession.create(lab, { settings, seed }).advanceTo(0)
  return commands
    .reduce((session, command) => session.issueCommand(command), booted)
    .advanceTo(untilUs, { isAt: (_, view) => isGoalReached(goal, view) })
}

/**
 * Rebuilds the run that a page would inherit if the learner had solved the goals of the earlier pages. Null if the page
 * starts its own run.
 */
export const inheritedRunWithGoalsSolved = (lesson: Lesson, lab: Lab, pageIndex: number): StageRun | null => {
  if (!inheritsRun(lesson, pageIndex)) return null
  const emptyProgress = foldProgress([])
  // Recurse, because the previous page may have no goals and merely pass on the run of an earlier page.
  const earlierRun = inheritedRunWithGoalsSolved(lesson, lab, pageIndex - 1)
  const before = initialLessonStateAt(lesson, lab, pageIndex - 1, emptyProgress, earlierRun)
  // Solve only the last goal, because each solution starts a fresh run, which would replace any earlier solution's run.
  const lastGoal = before.task.kind === 'goal' ? before.task.goals.at(-1) : undefined
  if (lastGoal === undefined) return before.run
  // Replace the session with the solved one, and discard the old `story`, which describes the replaced session.
  return stageRunWithSession({ ...before.run, story: [] }, sessionWithGoalSolved(lab, lastGoal))
}
