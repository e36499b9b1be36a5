import type { TeachingPage, TeachingPages, TrackQuizSummary } from '../catalogue/course.ts'
import type { Lesson } from '../lesson/lesson.ts'
import { predictionQuestionId } from '../review/question-history.ts'
import type { QuizQuestion } from './quiz-question.ts'

/**
 * The id of the page in `lesson` that explains a question from a track's `quiz.yaml`. Such a question names its page as
 * `LESSON/PAGE`. Returns undefined if it names no page, or a page of another lesson.
 */
export const teachingPageIdIn = ({ page }: QuizQuestion, lesson: Lesson): string | undefined => {
  const prefix = `${lesson.id.split('/').at(-1)}/`
  return page?.startsWith(prefix) ? page.slice(prefix.length) : undefined
}

/**
 * The page to open for the page id `name`. An answer page makes no sense alone, so the prediction page before it is
 * used instead. If the id is unknown or undefined, the lesson's first page is used.
 */
const teachingPage = ({ id: lesson, pages }: Lesson, name: string | undefined): TeachingPage => {
  const found = pages.findIndex(({ id }) => id === name)
  const at = Math.max(0, pages[found]?.task.kind === 'answer' ? found - 1 : found)
  return { lesson, id: pages[at]?.id ?? '', title: pages[at]?.title ?? '', position: at + 1 }
}

/**
 * For each question of a lesson, the page that teaches it, by the question's id. The lesson's predictions are included
 * under their `predictionQuestionId`, because the review asks them as questions.
 */
export const teachingPagesOf = (lesson: Lesson): TeachingPages => {
  const pageOf = (prediction: string): string | undefined =>
    lesson.pages.find(({ task }) => task.kind === 'predict' && task.prediction === prediction)?.id ??
    lesson.quiz.find(item => item.kind === 'run' && item.prediction === prediction)?.page
  return Object.fromEntries([
    ...lesson.quiz.map(item => [
      item.id,
      teachingPage(lesson, item.page ?? (item.kind === 'run' ? pageOf(item.prediction) : undefined)),
    ]),
    ...(lesson.lab.predictions ?? []).map(({ id }) => [predictionQuestionId(id), teachingPage(lesson, pageOf(id))]),
  ])
}

export const summariseTrackQuiz = (
  track: string,
  items: readonly QuizQuestion[],
  courseLessons: readonly Lesson[],
): TrackQuizSummary => {
  const lessons = courseLessons.filter(lesson => lesson.track === track)
  const linked = items.flatMap(item => {
    const lesson = lessons.find(candidate => teachingPageIdIn(item, candidate) !== undefined)
    return lesson === undefined ? [] : { item, lesson }
  })
  const whichLessonQuestions = linked.filter(
    ({ item, lesson }) =>
      item.kind === 'single' && item.options.some(({ say, right }) => right && say === lesson.title),
  )
  return {
    questionIds: items.map(({ id }) => id),
    whichLessonQuestions: whichLessonQuestions.map(({ item }) => item.id),
    teachingPageByQuestion: Object.fromEntries(
      linked.map(({ item, lesson }) => [item.id, teachingPage(lesson, teachingPageIdIn(item, lesson))]),
    ),
  }
}
