import type { QuestionSet } from '../catalogue/course.ts'
import type { Progress, QuestionProgress } from '../learner/progress.ts'
import { compareProgressEventsByTime, lessonProgress } from '../learner/progress.ts'

export type AnswerEvent = QuestionProgress['history'][number]

/** Oldest first. */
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

/** Oldest first. `quizId` is the id of the quiz's topic, or undefined for the questions within a lesson. */
export const answersSinceQuizRestart = (
  sets: readonly Pick<QuestionSet, 'id' | 'questionIds'>[],
  quizId: string | undefined,
  progress: Progress,
): readonly AnswerEvent[] => {
  const sinceRestart = new Map<string, AnswerEvent>()
  for (const answer of answersTo(sets, progress).filter(event => event.quiz === quizId)) {
    const question = `${answer.lesson} ${answer.item}`
    // No event records a restart, but a pass asks each question only once, so a second answer starts a new pass.
    if (sinceRestart.has(question)) sinceRestart.clear()
    sinceRestart.set(question, answer)
  }
  return [...sinceRestart.values()]
}
