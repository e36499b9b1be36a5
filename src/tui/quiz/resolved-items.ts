import type { QuestionFigure } from '../../course/generated/generated-item.ts'
import type { Lesson } from '../../course/lesson/lesson.ts'
import type { QuizItem } from '../../course/quiz/quiz-item.ts'
import type { Lab, Prediction } from '../../lab/definition/lab.ts'
import { trueOptionIndex } from '../../lab/tasks/prediction.ts'

/**
 * A quiz item that is ready to be shown and graded: if it asks about a run, the run has been simulated to find the
 * right option.
 */
export type ResolvedQuizItem = Exclude<QuizItem, { kind: 'run' }> & {
  readonly figure?: QuestionFigure
  /** The prediction that this item was made from. Both have their options in the same order. */
  readonly sourcePrediction?: Prediction
  /** Whether to show the options without blank rows between them, to save room. */
  readonly isCompact?: boolean
}

/**
 * Converts a question about a run into a single-choice item, by simulating the run to find the right option. Other
 * items are returned unchanged.
 */
export const resolveQuizItem = (lesson: Lesson, lab: Lab, item: QuizItem): ResolvedQuizItem => {
  if (item.kind !== 'run') return item
  const prediction = lab.predictions.find(candidate => candidate.id === item.prediction)
  if (!prediction) throw new Error(`${lesson.id} quizzes on ${item.prediction}, which the lab does not have`)
  const truth = trueOptionIndex(lab, prediction)
  return {
    ...item,
    kind: 'single',
    sourcePrediction: prediction,
    stem: prediction.question,
    options: prediction.options.map((option, index) => ({
      say: option.say,
      why: option.why,
      right: index === truth,
      misconception: option.misconceptions[0],
    })),
  }
}

/** Applies `resolveQuizItem` to `items` (default: the lesson's whole quiz). This may simulate several runs. */
export const resolveQuizItems = (lesson: Lesson, lab: Lab, items = lesson.quiz): readonly ResolvedQuizItem[] =>
  items.map(item => resolveQuizItem(lesson, lab, item))
