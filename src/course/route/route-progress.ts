import type { CourseIndex } from '../catalogue/course.ts'
import { type LessonStatus, lessonProgress, type Progress } from '../learner/progress.ts'
import { findRoute, pageIndexInRoute, pagesOfRoute, type Route, type RoutePageRef } from './route.ts'

/**
 * Whether the learner has answered every question of the route's closing quiz. Answers to the same questions in a
 * lesson or another quiz do not count.
 */
const isQuizDone = ({ id, questions }: Route, progress: Progress): boolean =>
  questions.every(({ ownerId, questionId }) =>
    lessonProgress(progress, ownerId)
      .answers.get(questionId)
      ?.history.some(({ quiz }) => quiz === id),
  )

/** A route is started once the learner opens one of its pages, and finished once they complete its closing quiz. */
export const statusOfRoute = (route: Route, progress: Progress): LessonStatus =>
  isQuizDone(route, progress) ? 'finished' : progress.routes.has(route.id) ? 'started' : 'new'

/**
 * The page on which the learner left a route, or its first page if they have not begun. Null if they left on the last
 * page and have read it.
 */
export const routePageToContinue = (route: Route, progress: Progress): RoutePageRef | null => {
  const pages = pagesOfRoute(route)
  const saved = progress.routes.get(route.id)
  const at = pageIndexInRoute(route, saved)
  // If the saved page is no longer on the route, resume at the route's first page from the same lesson.
  if (saved === undefined || at < 0) return pages.find(({ lesson }) => lesson === saved?.lesson) ?? pages[0] ?? null
  const isOver = at === pages.length - 1 && lessonProgress(progress, saved.lesson).pagesRead.includes(saved.page)
  return isOver ? null : saved
}

/**
 * The route on which the learner last opened a page, unless they have finished both its pages and its quiz. Undefined
 * if the last page that they opened was outside any route.
 */
export const routeToContinue = (course: CourseIndex, progress: Progress): Route | undefined => {
  const route = findRoute(course, progress.currentRoute)
  return route && (routePageToContinue(route, progress) !== null || !isQuizDone(route, progress)) ? route : undefined
}
