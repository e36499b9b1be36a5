import type { CourseIndex } from '../catalogue/course.ts'
import { type LessonStatus, lessonProgress, type Progress } from '../learner/progress.ts'
import { findRoute, type Route, type RoutePage, routePageIndex, routePages } from './route.ts'

/** Whether every question of the route has been answered in its quiz. */
const isQuizDone = ({ id, questions }: Route, progress: Progress): boolean =>
  questions.every(({ lesson, item }) =>
    lessonProgress(progress, lesson)
      .answers.get(item)
      ?.history.some(({ quiz }) => quiz === id),
  )

/** A route is finished once its quiz is. */
export const routeStatus = (route: Route, progress: Progress): LessonStatus =>
  isQuizDone(route, progress) ? 'finished' : progress.routes.has(route.id) ? 'started' : 'new'

/**
 * The page on which the learner left a route, or its first page if they have not begun. Null if they left on the last
 * page and have read it.
 */
export const pageToResume = (route: Route, progress: Progress): RoutePage | null => {
  const pages = routePages(route)
  const saved = progress.routes.get(route.id)
  const at = routePageIndex(route, saved)
  // If the route no longer has the saved page, go back to the first page that it shows of the same lesson.
  if (saved === undefined || at < 0) return pages.find(({ lesson }) => lesson === saved?.lesson) ?? pages[0] ?? null
  const isOver = at === pages.length - 1 && lessonProgress(progress, saved.lesson).pagesRead.includes(saved.page)
  return isOver ? null : saved
}

/**
 * The route that the learner was on last, unless they have opened a lesson since, or have finished both its pages and
 * its quiz.
 */
export const routeToContinue = (course: CourseIndex, progress: Progress): Route | undefined => {
  const route = findRoute(course, progress.currentRoute)
  return route && (pageToResume(route, progress) !== null || !isQuizDone(route, progress)) ? route : undefined
}
