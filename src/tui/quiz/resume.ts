import { lessonProgress } from '../../course/learner/progress.ts'
import { latestQuizPass } from '../../course/quiz/latest-pass.ts'
import type { LessonState } from '../lesson/lesson-state.ts'
import { withTask } from '../lesson/lesson-state.ts'
import type { ScreenContext } from '../screen/context.ts'
import type { ItemResult } from './quiz-state.ts'
import { countItemAttempts, startQuiz } from './quiz-state.ts'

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
  // Apply the saved answers only once. `timesAsked` is null until this function has done so.
  if (task.kind !== 'questions' || task.quiz?.timesAsked !== null) return state
  const { items, id } = task.quiz
  const timesAsked = role === 'alone' ? items.map(item => countItemAttempts(progress, lesson.id, item)) : []
  const set = { id: lesson.id, quizItems: items.map(item => item.id) }
  const latestAnswers = latestQuizPass([set], undefined, progress)
  const isRedone = latestAnswers.length === items.length && lessonProgress(progress, lesson.id).status === 'finished'
  const earlierAnswers = isRedone || id === 'retry' || role === 'instructor' ? [] : latestAnswers
  const results: ItemResult[] = []
  for (const item of items) {
    const answer = earlierAnswers.find(candidate => candidate.item === item.id)
    if (answer === undefined) break
    results.push({ item, right: answer.right, certainty: answer.certainty })
  }
  const quiz = startQuiz(items, { ...task.quiz, itemIndex: results.length, timesAsked, results }) ?? null
  return withTask(state, task, { quiz, results })
}
