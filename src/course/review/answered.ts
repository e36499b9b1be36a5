import type { QuestionSet } from '../catalogue/course.ts'
import { lessonProgress, type Progress } from '../learner/progress.ts'
import { type Certainty, GUESS } from '../quiz/grade.ts'

export interface Attempt {
  readonly at: string
  readonly right: boolean
  readonly certainty: Certainty
}

/** A question or a prediction of a lesson, and every answer to it, the oldest first. */
export interface Answered {
  readonly lesson: string
  readonly item: string
  readonly attempts: readonly Attempt[]
}

/** The name under which a prediction is asked again as a question. No other question has a colon in its name. */
export const predictionItem = (prediction: string): string => `prediction:${prediction}`

/** What the learner has answered in these lessons. Questions that have since left the course are ignored. */
export const answeredIn = (lessons: readonly QuestionSet[], progress: Progress): readonly Answered[] =>
  lessons.flatMap(({ id: lesson, predictions, quizItems }) => {
    const done = lessonProgress(progress, lesson)
    const answersTo = (item: string): readonly Attempt[] => done.answers.get(item)?.history ?? []
    const predicted = predictions.flatMap(id => {
      const first = done.predictions.get(id)
      if (first === undefined || first.truth === null) return []
      const item = predictionItem(id)
      return { lesson, item, attempts: [{ ...first, right: first.option === first.truth }, ...answersTo(item)] }
    })
    const asked = quizItems.map(item => ({ lesson, item, attempts: answersTo(item) }))
    return [...predicted, ...asked.filter(({ attempts }) => attempts.length > 0)]
  })

/** A lucky guess comes back as well as a wrong answer. */
export const needsReview = ({ attempts }: Answered): boolean =>
  attempts.some(({ right, certainty }) => !right || certainty === GUESS)
