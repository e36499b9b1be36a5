import type { TeachingPage, TeachingPages, Track } from '../catalogue/course.ts'
import type { Lesson } from '../lesson/lesson.ts'
import { predictionQuestionId } from '../review/question-history.ts'
import type { QuizItem } from './quiz-item.ts'

/** A track's question names the page that explains it as `LESSON/PAGE`. Returns PAGE if LESSON is this lesson. */
export const teachingPageIdIn = ({ page }: QuizItem, lesson: Lesson): string | undefined => {
  const prefix = `${lesson.id.split('/').at(-1)}/`
  return page?.startsWith(prefix) ? page.slice(prefix.length) : undefined
}

/**
 * The page to open for a page id. An answer page makes no sense alone, so its prediction page is used instead. An
 * unknown id means the first page.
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

/**
 * Summarises a track's own `quiz.yaml` for the course index: the ids of all its questions, the ids of the questions
 * whose right answer is a lesson's title, and the page that explains each question.
 */
export const trackQuestionsOf = (
  track: string,
  items: readonly QuizItem[],
  courseLessons: readonly Lesson[],
): Required<Pick<Track, 'quizItems' | 'whichLessonQuestions' | 'taughtOn'>> => {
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
    quizItems: items.map(({ id }) => id),
    whichLessonQuestions: whichLessonQuestions.map(({ item }) => item.id),
    taughtOn: Object.fromEntries(
      linked.map(({ item, lesson }) => [item.id, teachingPage(lesson, teachingPageIdIn(item, lesson))]),
    ),
  }
}
