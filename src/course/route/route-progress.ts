import { lookup } from '../../kernel/lookup.ts'
import { allLessons, type CourseIndex } from '../catalogue/course.ts'
import { type LessonStatus, lessonProgress, type Progress } from '../learner/progress.ts'
import { findRoute, hasStopAt, pageIndexInRoute, pagesOfRoute, type Route, type RoutePageRef } from './route.ts'

/**
 * Answers to questions that the quiz no longer has count too, so that a finished route stays finished when its
 * questions are replaced. True for a route without a quiz.
 */
export const isQuizDone = ({ id, questions }: Route, { lessons }: Progress): boolean =>
  [...lessons.values()]
    .flatMap(({ answers }) => [...answers.values()])
    .filter(({ history }) => history.some(({ quiz }) => quiz === id)).length >= questions.length

export const statusOfRoute = (route: Route, progress: Progress): LessonStatus => {
  const isFinished =
    route.questions.length > 0
      ? isQuizDone(route, progress)
      : progress.routeVisits.some(
          visit => visit.route === route.id && pageToResumeFrom(visit, route, progress) === null,
        )
  return isFinished ? 'finished' : progress.routes.has(route.id) ? 'started' : 'new'
}

/** The first page of the next stop that the route has kept. Undefined if no edition had the lesson. */
const pageAfterDroppedStop = (route: Route, dropped: string): RoutePageRef | undefined => {
  const lessons = route.formerEditions
    .map(stops => stops.map(({ lesson }) => lesson))
    .findLast(edition => edition.includes(dropped))
  if (lessons === undefined) return undefined
  const next = lessons.slice(lessons.indexOf(dropped)).find(lesson => hasStopAt(route, lesson))
  const pages = pagesOfRoute(route)
  return pages.find(({ lesson }) => lesson === next) ?? pages.at(-1)
}

/** Every new learner starts in the course's first lesson, so a route that begins there need not repeat it. */
export const pageAfterFinishedFirstLesson = (
  route: Route,
  course: CourseIndex,
  progress: Progress,
): RoutePageRef | undefined => {
  const first = allLessons(course)[0]?.id
  const repeatsIt = first !== undefined && route.stops[0]?.lesson === first
  return repeatsIt && !course.isWorkshopSelection && lessonProgress(progress, first).status === 'finished'
    ? pagesOfRoute(route).find(({ lesson }) => lesson !== first)
    : undefined
}

/** A learner who has just read the route's first page in its lesson, as on the first screen, goes on from there. */
export const routePageToBegin = (route: Route, { position }: Progress): RoutePageRef | undefined =>
  pagesOfRoute(route)[
    position !== null && position.lesson === route.stops[0]?.lesson && pageIndexInRoute(route, position) === 1 ? 1 : 0
  ]

/**
 * The page on which the learner left a route, or its first page if they have not begun. Null if they left on the last
 * page and have read it.
 */
export const routePageToContinue = (route: Route, progress: Progress): RoutePageRef | null => {
  const saved = progress.routes.get(route.id)
  return saved === undefined ? (pagesOfRoute(route)[0] ?? null) : pageToResumeFrom(saved, route, progress)
}

const pageToResumeFrom = (saved: RoutePageRef, route: Route, progress: Progress): RoutePageRef | null => {
  const pages = pagesOfRoute(route)
  const stop = route.stops.find(({ lesson }) => lesson === saved.lesson)
  if (stop === undefined) return pageAfterDroppedStop(route, saved.lesson) ?? pages[0] ?? null
  const place = { lesson: saved.lesson, page: lookup(stop.nearestPageIds, saved.page) ?? saved.page }
  const at = pageIndexInRoute(route, place)
  // A page that was removed without an alias has no nearest page.
  if (at < 0) return pages.find(({ lesson }) => lesson === saved.lesson) ?? null
  const isOver = at === pages.length - 1 && lessonProgress(progress, saved.lesson).pagesRead.includes(saved.page)
  return isOver ? null : place
}

/** Undefined if the last page that the learner opened was outside any route, or if they have finished that route. */
export const routeToContinue = (course: CourseIndex, progress: Progress): Route | undefined => {
  const route = findRoute(course, progress.currentRoute)
  return route && (routePageToContinue(route, progress) !== null || !isQuizDone(route, progress)) ? route : undefined
}
