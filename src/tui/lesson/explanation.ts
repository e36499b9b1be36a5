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
 * The text that tells the learner why the page's goal was reached, or why their prediction was wrong.
 * Null if there is none, or if the page's text already explains the wrong prediction in much the same words.
 */
export const taskExplanationOf = (state: LessonState): string | null => {
  const { task, run } = state
  if (task.kind === 'goal')
    return task.goals.findLast(goal => isGoalReached(goal, run.session))?.successExplanation ?? null
  const why = task.kind === 'answer' && task.chosenIndex !== task.correctIndex ? chosenOptionOf(task)?.why : undefined
  return why === undefined || isRedundantWithPage(why, currentPageOf(state)) ? null : `About your answer: ${why}`
}
