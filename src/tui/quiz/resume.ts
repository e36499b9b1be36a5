import { lessonProgress } from '../../course/learner/progress.ts'
import { latestPass } from '../../course/quiz/latest-pass.ts'
import type { LessonState } from '../lesson/lesson-state.ts'
import { withTask } from '../lesson/lesson-state.ts'
import type { Context } from '../screen/context.ts'
import type { Result } from './quiz-state.ts'
import { attemptsAt, startQuiz } from './quiz-state.ts'

/**
 * Fits a lesson's quiz that has just begun to the learner's earlier answers: it goes on where they left it, and what they have seen
 * is shuffled anew. In a workshop the options stay in the order of the leader's notes, and the projector starts with the first question.
 */
export const withAnswers = (state: LessonState, { progress, workshop: { role } }: Context): LessonState => {
  const { task, lesson } = state
  if (task.kind !== 'questions' || task.quiz?.repeats !== null) return state
  const { items, id } = task.quiz
  const repeats = role === 'alone' ? items.map(item => attemptsAt(progress, lesson.id, item)) : []
  const set = { id: lesson.id, quizItems: items.map(item => item.id) }
  const pass = latestPass([set], undefined, progress)
  const isRedone = pass.length === items.length && lessonProgress(progress, lesson.id).status === 'finished'
  const given = isRedone || id === 'retry' || role === 'leader' ? [] : pass
  const results: Result[] = []
  for (const item of items) {
    const answer = given.find(one => one.item === item.id)
    if (answer === undefined) break
    results.push({ item, right: answer.right, certainty: answer.certainty })
  }
  const quiz = startQuiz(items, { ...task.quiz, at: results.length, repeats, results }) ?? null
  return withTask(state, task, { quiz, results })
}
