import { lessonProgress } from '../../course/learner/progress.ts'
import { answersSinceQuizRestart } from '../../course/quiz/answer-history.ts'
import { RETRY_QUIZ_ID } from '../../course/quiz/scores.ts'
import type { LessonState } from '../lesson/lesson-state.ts'
import { withTaskChanges } from '../lesson/lesson-state.ts'
import type { ScreenContext } from '../screen/context.ts'
import type { AnsweredQuestion } from './quiz-state.ts'
import { countQuestionAttempts, quizAtQuestion } from './quiz-state.ts'

/**
 * Applies the learner's saved answers to a lesson's quiz that has just opened. The quiz resumes at its first unanswered
 * question, or shows its score if there is none. It starts afresh instead if it is a retry of the mistakes, or if the
 * learner has finished both the quiz and the lesson.
 *
 * Questions that they have answered before get their options in a new order. A workshop keeps the first order, so that
 * every screen matches the instructor's notes. The instructor's own screen always starts afresh.
 */
export const resumeLessonQuiz = (state: LessonState, { progress, workshop: { role } }: ScreenContext): LessonState => {
  const { task, lesson } = state
  if (task.kind !== 'questions' || task.quiz === null || task.quiz.isResumed) return state
  const { questions, id } = task.quiz
  // These counts seed the order of each question's options.
  const timesAsked = questions.map(question =>
    role === 'alone' ? countQuestionAttempts(progress, lesson.id, question) : 0,
  )
  const set = { id: lesson.id, questionIds: questions.map(question => question.id) }
  // An answer that is given inside a lesson is saved without a quiz id.
  const savedQuizId = undefined
  const latestAnswers = answersSinceQuizRestart([set], savedQuizId, progress)
  const hasFinishedBefore =
    latestAnswers.length === questions.length && lessonProgress(progress, lesson.id).status === 'finished'
  const startsAfresh = hasFinishedBefore || id === RETRY_QUIZ_ID || role === 'instructor'
  const earlierAnswers = startsAfresh ? [] : latestAnswers
  const results: AnsweredQuestion[] = []
  for (const question of questions) {
    const answer = earlierAnswers.find(candidate => candidate.item === question.id)
    if (answer === undefined) break
    results.push({ question, right: answer.right, certainty: answer.certainty })
  }
  const quiz = quizAtQuestion({ ...task.quiz, isResumed: true, timesAsked, results }, results.length) ?? null
  return withTaskChanges(state, task, { quiz, results })
}
