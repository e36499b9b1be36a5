import { lookup } from '../../kernel/lookup.ts'
import type { CourseIndex } from '../catalogue/course.ts'
import { type LessonStatus, lessonProgress, type Progress } from '../learner/progress.ts'
import { findRoute, pageIndexInRoute, pagesOfRoute, type Route, type RoutePageRef } from './route.ts'

/**
 * Whether the learner has completed the route's closing quiz. Answers in a lesson or another quiz do not count. Answers
 * to questions that the quiz no longer has do, so that a finished route stays finished when its questions are replaced.
 */
const isQuizDone = ({ id, questions }: Route, { lessons }: Progress): boolean =>
  [...lessons.values()]
    .flatMap(({ answers }) => [...answers.values()])
    .filter(({ history }) => history.some(({ quiz }) => quiz === id)).length >= questions.length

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
  const stop = route.stops.find(({ lesson }) => lesson === saved?.lesson)
  if (saved === undefined || stop === undefined) return pages[0] ?? null
  const place = { lesson: saved.lesson, page: lookup(stop.nearestPageIds, saved.page) ?? saved.page }
  const at = pageIndexInRoute(route, place)
  // A page that was removed without an alias has no nearest page.
  if (at < 0) return pages.find(({ lesson }) => lesson === saved.lesson) ?? null
  const isOver = at === pages.length - 1 && lessonProgress(progress, saved.lesson).pagesRead.includes(saved.page)
  return isOver ? null : place
}

/**
 * The route on which the learner last opened a page, unless they have finished both its pages and its quiz. Undefined
 * if the last page that they opened was outside any route.
 */
export const routeToContinue = (course: CourseIndex, progress: Progress): Route | undefined => {
  const route = findRoute(course, progress.currentRoute)
  return route && (routePageToContinue(route, progress) !== null || !isQuizDone(route, progress)) ? route : undefined
}
