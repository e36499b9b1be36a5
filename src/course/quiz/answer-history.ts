import type { QuestionSet } from '../catalogue/course.ts'
import type { Progress, QuestionProgress } from '../learner/progress.ts'
import { compareProgressEventsByTime, lessonProgress } from '../learner/progress.ts'

/** The progress event that records one answer to a question. */
export type AnswerEvent = QuestionProgress['history'][number]

/**
 * Every answer that the learner gave to the questions in `sets`, oldest first. A set holds the questions of one lesson,
 * or of one track's own `quiz.yaml`.
 */
export const answersTo = (
  sets: readonly Pick<QuestionSet, 'id' | 'questionIds'>[],
  progress: Progress,
): readonly AnswerEvent[] =>
  sets
    .flatMap(({ id, questionIds }) => {
      const { answers } = lessonProgress(progress, id)
      return questionIds.flatMap(questionId => answers.get(questionId)?.history ?? [])
    })
    .sort(compareProgressEventsByTime)

/**
 * Returns the learner's answers since they last started a quiz from the beginning, oldest first. `quizId` is the id of
 * the quiz's topic, or undefined for the questions within a lesson.
 */
export const answersSinceQuizRestart = (
  sets: readonly Pick<QuestionSet, 'id' | 'questionIds'>[],
  quizId: string | undefined,
  progress: Progress,
): readonly AnswerEvent[] => {
  const sinceRestart = new Map<string, AnswerEvent>()
  for (const answer of answersTo(sets, progress).filter(event => event.quiz === quizId)) {
    const question = `${answer.lesson} ${answer.item}`
    // Treat a second answer to the same question as the start of a new pass. No event records a restart, but a pass
    // asks each question only once.
    if (sinceRestart.has(question)) sinceRestart.clear()
    sinceRestart.set(question, answer)
  }
  return [...sinceRestart.values()]
}
