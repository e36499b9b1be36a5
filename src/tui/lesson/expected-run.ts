import { foldProgress } from '../../course/learner/progress.ts'
import type { Lesson } from '../../course/lesson/lesson.ts'
import type { Lab } from '../../lab/definition/lab.ts'
import type { Goal } from '../../lab/definition/tasks.ts'
import { LabSession } from '../../lab/session/session.ts'
import { isGoalReached } from '../../lab/tasks/goal-parts.ts'
import { type StageRun, stageRunWithSession } from '../../player/stage-run.ts'
import { inheritsRun, initialLessonStateAt, type LessonState } from './lesson-state.ts'

/** The solution's commands are issued one by one, so that the learner can undo them. */
export const sessionWithGoalSolved = (lab: Lab, goal: Goal, untilUs = goal.solution.untilUs): LabSession => {
  const { settings, seed, commands } = goal.solution
  // A command that is issued before the nodes have booted would be skipped.
  const booted = LabSession.create(lab, { settings, seed }).advanceTo(0)
  return commands
    .reduce((session, command) => session.issueCommand(command), booted)
    .advanceTo(untilUs, { isAt: (_, view) => isGoalReached(goal, view) })
}

/** Null if the page starts its own run. */
export const inheritedRunWithGoalsSolved = (lesson: Lesson, lab: Lab, pageIndex: number): StageRun | null => {
  if (!inheritsRun(lesson, pageIndex)) return null
  const before = expectedStateAt(lesson, lab, pageIndex - 1)
  // Each solution starts a fresh run, so only the last goal matters.
  const lastGoal = before.task.kind === 'goal' ? before.task.goals.at(-1) : undefined
  if (lastGoal === undefined) return before.run
  // The old `story` describes the session that is being replaced.
  return stageRunWithSession({ ...before.run, story: [] }, sessionWithGoalSolved(lab, lastGoal))
}

/** The page as it opens for a learner who has solved the pages before it. */
export const expectedStateAt = (lesson: Lesson, lab: Lab, pageIndex: number): LessonState =>
  initialLessonStateAt(lesson, lab, pageIndex, foldProgress([]), inheritedRunWithGoalsSolved(lesson, lab, pageIndex))
