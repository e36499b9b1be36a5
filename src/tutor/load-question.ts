import { generateQuizQuestion } from '../course/generated/generators.ts'
import { foldProgress } from '../course/learner/progress.ts'
import type { Lesson } from '../course/lesson/lesson.ts'
import { labOf } from '../course/loading/lab-validator.ts'
import type { Course } from '../course/loading/load.ts'
import type { QuizQuestion } from '../course/quiz/quiz-question.ts'
import type { QuestionRef } from '../course/quiz/quiz-topic.ts'
import { firstAttemptMistakesIn } from '../course/review/first-mistakes.ts'
import { predictionQuestionId } from '../course/review/question-history.ts'
import type { AppMessage } from '../tui/app/app-message.ts'
import { openPage, pageAt } from '../tui/lesson/lesson-state.ts'
import { resolveQuizQuestion } from '../tui/quiz/resolved-questions.ts'
import type { LoadedQuestion } from '../tui/quiz/topic-quiz.ts'
import type { AppEffect } from '../tui/screen/effect.ts'

/**
 * Prepares a quiz item to be asked. An item of the kind `run` asks the learner to predict a run, and needs a page on
 * which to show that run. It gets the lesson's page for the same prediction or, if there is none, a page created for
 * the purpose.
 */
const loadQuizItem = (lesson: Lesson, item: QuizQuestion): LoadedQuestion => {
  if (item.kind !== 'run') return item
  const { prediction } = item
  const lab = labOf(lesson.lab)
  const page = lesson.pages.find(({ task }) => task.kind === 'predict' && task.prediction === prediction) ?? {
    ...pageAt(lesson, 0),
    task: { kind: 'predict', prediction },
    showList: ['map', 'story'],
  }
  const pages = [...lesson.pages, page]
  const predictionPage = openPage({ ...lesson, pages }, lab, pages.indexOf(page), foldProgress([]), null)
  return { ...resolveQuizQuestion(lesson, lab, item), isCompact: true, predictionPage }
}

/**
 * Loads or generates the quiz item that `source` identifies. The item may be a lesson's question or prediction, a
 * question from a track's own quiz (`source.lesson` is then the track's id), or a question generated from a new run.
 * Throws if the lesson has no such item.
 */
export const loadQuestion = (course: Course, source: QuestionRef): LoadedQuestion => {
  if (source.kind === 'generated') return generateQuizQuestion(source.generatedKind, source.seed)
  const standalone = course.trackQuizzes()[source.lesson]?.find(({ id }) => id === source.item)
  if (standalone) return standalone
  const lesson = course.lesson(source.lesson)
  const prediction = labOf(lesson.lab).predictions.find(({ id }) => predictionQuestionId(id) === source.item)
  if (prediction)
    return loadQuizItem(lesson, { kind: 'run', id: source.item, prediction: prediction.id, misconceptions: [] })
  const item = lesson.quiz.find(({ id }) => id === source.item)
  if (!item) throw new Error(`the lesson ${source.lesson} has no question ${source.item}`)
  return loadQuizItem(lesson, item)
}

/**
 * Loads the recap at the end of a track, which goes over the predictions and questions that the learner got wrong at
 * the first attempt. `next` is the lesson to open after the recap, if any.
 */
export const loadTrackRecap = (
  course: Course,
  { track, progress, next }: Extract<AppEffect, { type: 'load-track-recap' }>,
): AppMessage => {
  const mistakes = track.lessons.flatMap(lesson =>
    firstAttemptMistakesIn(course, lesson, progress, item =>
      loadQuestion(course, { kind: 'hand-written', lesson: lesson.id, item }),
    ),
  )
  return { type: 'track-recap-ready', state: { track, mistakes, mistakeIndex: 0, next } }
}
