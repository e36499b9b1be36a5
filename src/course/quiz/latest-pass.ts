import type { QuestionSet } from '../catalogue/course.ts'
import type { AnswerState, Progress } from '../learner/progress.ts'
import { compareEvents, lessonProgress } from '../learner/progress.ts'

/** The progress event that records one answer to a question. */
export type AnswerEvent = AnswerState['history'][number]

/** Every answer to these lessons' or tracks' questions, oldest first. Progress treats a track's id like a lesson's. */
export const answersTo = (
  sets: readonly Pick<QuestionSet, 'id' | 'quizItems'>[],
  progress: Progress,
): readonly AnswerEvent[] =>
  sets
    .flatMap(({ id, quizItems }) => {
      const { answers } = lessonProgress(progress, id)
      return quizItems.flatMap(item => answers.get(item)?.history ?? [])
    })
    .sort(compareEvents)

/**
 * The answers from the last time that the learner went through a quiz, oldest first. One such pass asks each question
 * once, so a repeated question marks the start of the next. `quiz` is the id that was saved with the answers, such as a
 * topic's, or undefined for questions asked within a lesson.
 */
export const latestQuizPass = (
  sets: readonly Pick<QuestionSet, 'id' | 'quizItems'>[],
  quiz: string | undefined,
  progress: Progress,
): readonly AnswerEvent[] => {
  const pass = new Map<string, AnswerEvent>()
  for (const answer of answersTo(sets, progress).filter(event => event.quiz === quiz)) {
    const question = `${answer.lesson} ${answer.item}`
    if (pass.has(question)) pass.clear()
    pass.set(question, answer)
  }
  return [...pass.values()]
}
