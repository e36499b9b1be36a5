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
 * The learner's answers in their latest pass through a quiz, oldest first. No event records that a quiz was started
 * over. A pass asks each question once, so a second answer to any question is taken as the start of a new pass.
 *
 * Only answers that were saved with the id `quiz` count, which leaves out retries of mistakes. `quiz` is the id of a
 * topic, or undefined for the questions within a lesson.
 */
export const answersSinceQuizRestart = (
  sets: readonly Pick<QuestionSet, 'id' | 'questionIds'>[],
  quiz: string | undefined,
  progress: Progress,
): readonly AnswerEvent[] => {
  const sinceRestart = new Map<string, AnswerEvent>()
  for (const answer of answersTo(sets, progress).filter(event => event.quiz === quiz)) {
    const question = `${answer.lesson} ${answer.item}`
    if (sinceRestart.has(question)) sinceRestart.clear()
    sinceRestart.set(question, answer)
  }
  return [...sinceRestart.values()]
}
