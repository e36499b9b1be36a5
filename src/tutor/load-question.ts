import { generateQuizQuestion } from '../course/generated/generators.ts'
import { foldProgress } from '../course/learner/progress.ts'
import type { Lesson } from '../course/lesson/lesson.ts'
import { resolveLabWithBuiltIns } from '../course/loading/lab-evaluator.ts'
import type { Course } from '../course/loading/load.ts'
import type { QuizQuestion } from '../course/quiz/quiz-question.ts'
import type { QuestionRef } from '../course/quiz/quiz-topic.ts'
import { firstAttemptMistakesIn } from '../course/review/first-mistakes.ts'
import { predictionQuestionId } from '../course/review/question-history.ts'
import type { AppMessage } from '../tui/app/app-message.ts'
import { initialLessonStateAt, pageAt } from '../tui/lesson/lesson-state.ts'
import { toGradableQuestion } from '../tui/quiz/gradable-question.ts'
import type { LoadedQuestion } from '../tui/quiz/topic-quiz.ts'
import type { AppEffect } from '../tui/screen/effect.ts'

/**
 * Prepares a question to be asked. A question of the kind `run` asks the learner to predict a run, and needs a page on
 * which to show that run. It gets the lesson's page for the same prediction or, if there is none, a page created for
 * the purpose.
 */
const prepareQuestion = (lesson: Lesson, question: QuizQuestion): LoadedQuestion => {
  if (question.kind !== 'run') return question
  const { prediction } = question
  const lab = resolveLabWithBuiltIns(lesson.lab)
  const page = lesson.pages.find(({ task }) => task.kind === 'predict' && task.prediction === prediction) ?? {
    ...pageAt(lesson, 0),
    task: { kind: 'predict', prediction },
    showList: ['map', 'story'],
  }
  const pages = [...lesson.pages, page]
  const predictionLessonState = initialLessonStateAt(
    { ...lesson, pages },
    lab,
    pages.indexOf(page),
    foldProgress([]),
    null,
  )
  return { ...toGradableQuestion(lesson, lab, question), isCompact: true, predictionLessonState }
}

/**
 * Loads or generates the question that `ref` identifies. A generated question is made from `ref.seed`. A hand-written
 * one belongs to `ref.ownerId`, which is the id of a track or a lesson. A lesson's predictions count as questions too.
 * Throws if there is no such question.
 */
export const loadQuestion = (course: Course, ref: QuestionRef): LoadedQuestion => {
  if (ref.kind === 'generated') return generateQuizQuestion(ref.generatedKind, ref.seed)
  const trackQuestion = course.trackQuizzes()[ref.ownerId]?.find(({ id }) => id === ref.questionId)
  if (trackQuestion) return trackQuestion
  const lesson = course.lesson(ref.ownerId)
  const prediction = resolveLabWithBuiltIns(lesson.lab).predictions.find(
    ({ id }) => predictionQuestionId(id) === ref.questionId,
  )
  // `run` is the kind of question that asks the learner to predict a run.
  if (prediction)
    return prepareQuestion(lesson, { kind: 'run', id: ref.questionId, prediction: prediction.id, misconceptions: [] })
  const question = lesson.quiz.find(({ id }) => id === ref.questionId)
  if (!question) throw new Error(`the lesson ${ref.ownerId} has no question ${ref.questionId}`)
  return prepareQuestion(lesson, question)
}

/**
 * Loads "Looking back", the screen that follows a finished track. It goes over the questions that the learner got wrong
 * at the first attempt. `next` is the lesson to open afterwards, if any.
 */
export const loadTrackRecap = (
  course: Course,
  { track, progress, next }: Extract<AppEffect, { type: 'load-track-recap' }>,
): AppMessage => {
  const mistakes = track.lessons.flatMap(lesson =>
    firstAttemptMistakesIn(course, lesson, progress, id =>
      loadQuestion(course, { kind: 'hand-written', ownerId: lesson.id, questionId: id }),
    ),
  )
  return { type: 'track-recap-ready', state: { track, mistakes, mistakeIndex: 0, next } }
}
