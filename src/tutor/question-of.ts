import { drawItem } from '../course/drawn/generators.ts'
import { foldProgress } from '../course/learner/progress.ts'
import type { Lesson } from '../course/lesson/lesson.ts'
import { labOf } from '../course/loading/laboratory.ts'
import type { Course } from '../course/loading/load.ts'
import type { QuizItem } from '../course/quiz/quiz-item.ts'
import type { ItemSource } from '../course/quiz/quiz-topic.ts'
import { predictionItem } from '../course/review/answered.ts'
import { beliefsIn } from '../course/review/beliefs.ts'
import type { Message } from '../tui/app/message.ts'
import { pageOf, turnTo } from '../tui/lesson/lesson-state.ts'
import { filedItem } from '../tui/quiz/filed-items.ts'
import type { PosedItem } from '../tui/quiz/topic-quiz.ts'
import type { AppEffect } from '../tui/screen/effect.ts'

/** A prediction comes with the picture that stood beside it in its lesson, or else with a map. */
const withScene = (lesson: Lesson, asked: QuizItem): PosedItem => {
  if (asked.kind !== 'run') return asked
  const { prediction } = asked
  const lab = labOf(lesson.lab)
  const page = lesson.pages.find(({ task }) => task.kind === 'predict' && task.prediction === prediction) ?? {
    ...pageOf({ lesson, page: 0 }),
    task: { kind: 'predict', prediction },
    views: ['map', 'story'],
  }
  const pages = [...lesson.pages, page]
  const scene = turnTo({ ...lesson, pages }, lab, pages.indexOf(page), foldProgress([]), null)
  return { ...filedItem(lesson, lab, asked), isCompact: true, scene }
}

/** The question of a quiz: an item of a lesson, or one out of a run that is made for it. Throws when the lesson has no such item. */
export const questionOf = (course: Course, source: ItemSource): PosedItem => {
  if (source.kind === 'run') return drawItem(source.draws, source.seed)
  const standalone = course.trackQuizzes()[source.lesson]?.find(({ id }) => id === source.item)
  if (standalone) return standalone
  const lesson = course.lesson(source.lesson)
  const prediction = labOf(lesson.lab).predictions.find(({ id }) => predictionItem(id) === source.item)
  if (prediction)
    return withScene(lesson, { kind: 'run', id: source.item, prediction: prediction.id, misconceptions: [] })
  const item = lesson.quiz.find(({ id }) => id === source.item)
  if (!item) throw new Error(`the lesson ${source.lesson} has no question ${source.item}`)
  return withScene(lesson, item)
}

/** Looks up the questions of a track that the learner first got wrong. */
export const lookBack = (
  course: Course,
  { track, progress, next }: Extract<AppEffect, { type: 'look-back' }>,
): Message => {
  const beliefs = track.lessons.flatMap(lesson =>
    beliefsIn(course, lesson, progress, item => questionOf(course, { kind: 'lesson', lesson: lesson.id, item })),
  )
  return { type: 'looked-back', state: { track, beliefs, shown: 0, next } }
}
