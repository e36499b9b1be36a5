import { drawItem } from '../course/drawn/generators.ts'
import { foldProgress } from '../course/learner/progress.ts'
import type { Lesson } from '../course/lesson/lesson.ts'
import { labOf } from '../course/loading/laboratory.ts'
import type { Course } from '../course/loading/load.ts'
import type { ItemSource } from '../course/quiz/quiz-topic.ts'
import { predictionItem } from '../course/review/answered.ts'
import { beliefsIn } from '../course/review/beliefs.ts'
import type { Message } from '../tui/app/message.ts'
import { turnTo } from '../tui/lesson/lesson-state.ts'
import { filedItem } from '../tui/quiz/filed-items.ts'
import type { PosedItem } from '../tui/quiz/topic-quiz.ts'
import type { AppEffect } from '../tui/screen/effect.ts'

/** A prediction as a question, with the picture that stood beside it in its lesson. */
const askedAgain = (lesson: Lesson, prediction: string): PosedItem => {
  const lab = labOf(lesson.lab)
  const item = filedItem(lesson, lab, { kind: 'run', id: predictionItem(prediction), prediction, misconceptions: [] })
  const page = lesson.pages.findIndex(({ task }) => task.kind === 'predict' && task.prediction === prediction)
  return page < 0 ? item : { ...item, isCompact: true, scene: turnTo(lesson, lab, page, foldProgress([]), null) }
}

/** The question of a quiz: an item of a lesson, or one out of a run that is made for it. Throws when the lesson has no such item. */
export const questionOf = (course: Course, source: ItemSource): PosedItem => {
  if (source.kind === 'run') return drawItem(source.draws, source.seed)
  const lesson = course.lesson(source.lesson)
  const prediction = labOf(lesson.lab).predictions.find(({ id }) => predictionItem(id) === source.item)
  if (prediction) return askedAgain(lesson, prediction.id)
  const item = lesson.quiz.find(({ id }) => id === source.item)
  if (!item) throw new Error(`the lesson ${source.lesson} has no question ${source.item}`)
  return filedItem(lesson, labOf(lesson.lab), item)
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
