import { lessonProgress } from '../../course/learner/progress.ts'
import { answersSinceQuizRestart } from '../../course/quiz/answer-history.ts'
import { RETRY_QUIZ_ID } from '../../course/quiz/scores.ts'
import type { LessonState } from '../lesson/lesson-state.ts'
import { withTaskChanges } from '../lesson/lesson-state.ts'
import type { ScreenContext } from '../screen/context.ts'
import type { AnsweredQuestion } from './quiz-state.ts'
import { countQuestionAttempts, quizAtQuestion } from './quiz-state.ts'

/**
 * Applies the learner's saved answers to a lesson's quiz that has just opened. The quiz resumes where they left off,
 * and questions that they have seen get their options reshuffled. A retry of the mistakes starts at its first question,
 * and so does a fully answered quiz of a finished lesson.
 *
 * In a workshop nothing is reshuffled, so that every screen matches the instructor's notes. The instructor's own screen
 * always starts at the first question.
 */
export const resumeLessonQuiz = (state: LessonState, { progress, workshop: { role } }: ScreenContext): LessonState => {
  const { task, lesson } = state
  if (task.kind !== 'questions' || task.quiz === null || task.quiz.isResumed) return state
  const { questions, id } = task.quiz
  const timesAsked = questions.map(question =>
    role === 'alone' ? countQuestionAttempts(progress, lesson.id, question) : 0,
  )
  const set = { id: lesson.id, questionIds: questions.map(question => question.id) }
  const latestAnswers = answersSinceQuizRestart([set], undefined, progress)
  const isRedone =
    latestAnswers.length === questions.length && lessonProgress(progress, lesson.id).status === 'finished'
  const earlierAnswers = isRedone || id === RETRY_QUIZ_ID || role === 'instructor' ? [] : latestAnswers
  const results: AnsweredQuestion[] = []
  for (const question of questions) {
    const answer = earlierAnswers.find(candidate => candidate.item === question.id)
    if (answer === undefined) break
    results.push({ question, right: answer.right, certainty: answer.certainty })
  }
  const quiz = quizAtQuestion({ ...task.quiz, isResumed: true, timesAsked, results }, results.length) ?? null
  return withTaskChanges(state, task, { quiz, results })
}
