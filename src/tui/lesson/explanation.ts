import { isGoalReached } from '../../lab/tasks/goal-parts.ts'
import { chosenOptionOf, currentPageOf, type LessonState } from './lesson-state.ts'
import { isRedundantWithPage } from './prediction-setup.ts'

/**
 * The sentence that gives a prediction's right answer to a learner who answered wrongly or skipped it. Null in all
 * other cases.
 */
export const correctionOfMissedPrediction = ({ task }: LessonState): string | null => {
  const right =
    task.kind === 'answer' && task.chosenIndex !== task.correctIndex
      ? task.prediction.options[task.correctIndex]
      : undefined
  return right === undefined ? null : `The right answer: ${right.say}`
}

/**
 * Returns the author's feedback on the outcome of the page's task. For a goal that has been reached, the feedback
 * explains why the learner's actions worked. For a wrong prediction, the feedback explains what is wrong with the
 * chosen option. Null if there is no feedback, or if the page's prose already says much the same.
 */
export const taskExplanationOf = (state: LessonState): string | null => {
  const { task, run } = state
  if (task.kind === 'goal')
    return task.goals.findLast(goal => isGoalReached(goal, run.session))?.successExplanation ?? null
  const why = task.kind === 'answer' && task.chosenIndex !== task.correctIndex ? chosenOptionOf(task)?.why : undefined
  return why === undefined || isRedundantWithPage(why, currentPageOf(state)) ? null : `About your answer: ${why}`
}
