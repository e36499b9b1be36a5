import { lookup } from '../../kernel/lookup.ts'
import type { CourseIndex } from '../catalogue/course.ts'
import { isPageRead } from '../lesson/page-aliases.ts'
import {
  editionsOf,
  findRoute,
  hasStopAt,
  pageIndexInRoute,
  pagesOfRoute,
  type Route,
  type RoutePageRef,
  type RouteStop,
} from '../route/route.ts'
import type { AnswerEvent } from './answer-history.ts'
import { type LessonStatus, lessonProgress, type Progress } from './progress.ts'

/** Includes questions that the quiz no longer has, so that a finished route stays finished if they are replaced. */
export const firstQuizAnswersOf = ({ id }: Route, { lessons }: Progress): readonly AnswerEvent[] =>
  [...lessons.values()]
    .flatMap(({ answers }) => [...answers.values()])
    .flatMap(({ history }) => history.find(({ quiz }) => quiz === id) ?? [])

export const countQuizAnswers = (route: Route, progress: Progress): number => firstQuizAnswersOf(route, progress).length

/** True for a route without a quiz. */
export const isQuizDone = (route: Route, progress: Progress): boolean =>
  countQuizAnswers(route, progress) >= route.questions.length

/** The ids of the stop's pages that the learner has read nowhere: neither on a route, nor in the lesson. */
export const unreadPagesOf = ({ lesson, shownPages }: RouteStop, progress: Progress): readonly string[] => {
  const { status, pagesRead } = lessonProgress(progress, lesson)
  return shownPages
    .filter(({ isOptional }) => isOptional || status !== 'finished')
    .flatMap(({ pageId: id, aliases }) => (isPageRead({ id, aliases }, pagesRead) ? [] : id))
}

/** Any edition will do, so that a finished route stays finished when it gains pages. */
export const hasReadAllPages = (route: Route, progress: Progress): boolean =>
  editionsOf(route).some(({ stops }) => stops.every(stop => unreadPagesOf(stop, progress).length === 0))

const wasOpenedOnRoute = ({ id }: Route, { lesson, page }: RoutePageRef, { routeVisits }: Progress): boolean =>
  routeVisits.some(visit => visit.route === id && visit.lesson === lesson && visit.page === page)

/** Whether the learner has read the page, but only in its lesson or on another route. */
export const wasReadElsewhere = (route: Route, page: RoutePageRef, progress: Progress): boolean =>
  route.stops.some(stop => stop.lesson === page.lesson && !unreadPagesOf(stop, progress).includes(page.page)) &&
  !wasOpenedOnRoute(route, page, progress)

/** The later pages of the stop that were read elsewhere. None if `opened` has been read too, because it is revision. */
export const pagesToPassOver = (route: Route, opened: RoutePageRef, progress: Progress): readonly string[] => {
  const stop = route.stops.find(({ lesson }) => lesson === opened.lesson)
  if (stop === undefined || !unreadPagesOf(stop, progress).includes(opened.page)) return []
  return pagesOfRoute(route)
    .slice(pageIndexInRoute(route, opened))
    .flatMap(page => (page.lesson === opened.lesson && wasReadElsewhere(route, page, progress) ? page.page : []))
}

const hasReachedEnd = (route: Route, progress: Progress): boolean =>
  progress.routeVisits.some(
    visit =>
      visit.route === route.id &&
      lessonProgress(progress, visit.lesson).pagesRead.includes(visit.page) &&
      unreadPageAfter(route, currentPlaceOf(visit, route), progress) === null,
  )

export const statusOfRoute = (route: Route, progress: Progress): LessonStatus => {
  const isFinished = route.questions.length > 0 ? isQuizDone(route, progress) : hasReachedEnd(route, progress)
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

/** Where a place that an earlier release saved is today. */
const currentPlaceOf = (saved: RoutePageRef, route: Route): RoutePageRef => {
  const pages = pagesOfRoute(route)
  const stop = route.stops.find(({ lesson }) => lesson === saved.lesson)
  if (stop === undefined) return pageAfterDroppedStop(route, saved.lesson) ?? pages[0]!
  const place = { lesson: saved.lesson, page: lookup(stop.nearestPageIds, saved.page) ?? saved.page }
  // A page that was removed without an alias has no nearest page.
  return pageIndexInRoute(route, place) < 0 ? pages.find(({ lesson }) => lesson === saved.lesson)! : place
}

const unreadPageAfter = (route: Route, place: RoutePageRef | undefined, progress: Progress): RoutePageRef | null => {
  const unread = new Map(route.stops.map(stop => [stop.lesson, unreadPagesOf(stop, progress)]))
  const later = pagesOfRoute(route).slice(pageIndexInRoute(route, place) + 1)
  return later.find(({ lesson, page }) => unread.get(lesson)?.includes(page)) ?? null
}

/** The page that the learner opened last, and whether they have turned it since. Undefined before they have begun. */
export const placeOnRoute = (
  route: Route,
  progress: Progress,
): { readonly page: RoutePageRef; readonly isTurned: boolean } | undefined => {
  const saved = progress.routes.get(route.id)
  if (saved === undefined) return undefined
  const page = currentPlaceOf(saved, route)
  return { page, isTurned: saved.isTurned && page.lesson === saved.lesson }
}

/** Whether the learner has begun the closing quiz, and left the route where one of its editions ends. */
const hasLeftForQuiz = (route: Route, progress: Progress): boolean => {
  const saved = progress.routes.get(route.id)
  const endsThere = (edition: Route): boolean =>
    pageIndexInRoute(edition, saved) >= 0 && unreadPageAfter(edition, saved, progress) === null
  return countQuizAnswers(route, progress) > 0 && editionsOf(route).some(endsThere)
}

/** The page on which the learner left the route or, if they have turned it, the next unread one. Null at the end. */
export const routePageToContinue = (route: Route, progress: Progress): RoutePageRef | null => {
  const place = placeOnRoute(route, progress)
  if (place?.isTurned === false) return place.page
  return hasLeftForQuiz(route, progress) ? null : unreadPageAfter(route, place?.page, progress)
}

/** Where a stop opens: where the learner left it, or else at its first unread page, or else at its start. */
export const pageToOpenAt = (route: Route, stop: RouteStop, progress: Progress): RoutePageRef => {
  const next = routePageToContinue(route, progress)
  if (next?.lesson === stop.lesson) return next
  return { lesson: stop.lesson, page: unreadPagesOf(stop, progress)[0] ?? stop.shownPages[0]!.pageId }
}

/** The route that is the learner's plan. Undefined if they follow the whole course, or have finished their route. */
export const routeToContinue = (course: Pick<CourseIndex, 'routes'>, progress: Progress): Route | undefined => {
  const route = findRoute(course, progress.currentRoute ?? progress.chosenRoute)
  return route && (routePageToContinue(route, progress) !== null || !isQuizDone(route, progress)) ? route : undefined
}

/** Unlike `statusOfRoute`, this is not satisfied by the quiz alone. */
export const hasFinishedRoute = (route: Route, progress: Progress): boolean =>
  statusOfRoute(route, progress) === 'finished' &&
  (hasReadAllPages(route, progress) || editionsOf(route).some(edition => hasReachedEnd(edition, progress)))

/** When the learner first got through the closing quiz, as an ISO 8601 time. Undefined for a route without one. */
export const timeOfClosingQuiz = (route: Route, progress: Progress): string | undefined =>
  firstQuizAnswersOf(route, progress)
    .map(({ at }) => at)
    .sort()
    .at(-1)

/** The route that the learner has come to the end of, until they choose another or open a lesson. */
export const routeJustFinished = (course: Pick<CourseIndex, 'routes'>, progress: Progress): Route | undefined =>
  routeToContinue(course, progress) === undefined ? findRoute(course, progress.currentRoute) : undefined
