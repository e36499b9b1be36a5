import type { CourseIndex } from '../catalogue/course.ts'
import type { ProgressEvent } from '../events/progress-event.ts'
import { editionsOf, findRoute, hasStopAt, pagesOfRoute, type Route } from '../route/route.ts'

/**
 * Printed plans count a route's stops, so each list of stops keeps a name: `essentials.v1`, `essentials.v2`. The plain
 * id stands for the first edition, because that is what its plans print. The present edition comes last.
 */
export const namedEditionsOf = (route: Route): readonly (readonly [name: string, edition: Route])[] => {
  const editions = editionsOf(route)
  const numbered = editions.map((edition, at) => [`${route.id}.v${at + 1}`, edition] as const)
  return [[route.id, editions[0]!], ...(editions.length > 1 ? numbered : [])]
}

export const routeEditionsByName = ({ routes }: CourseIndex): ReadonlyMap<string, Route> =>
  new Map(routes.flatMap(namedEditionsOf))

/** Any name that is not a route's id is returned as it is. */
export const nameOfPresentEdition = (course: CourseIndex, name: string): string => {
  const route = findRoute(course, name)
  return route === undefined ? name : namedEditionsOf(route).at(-1)![0]
}

/** For a route's id, the edition that has most of the pages which were opened on it. A tie goes to the older one. */
export const nameOfEditionTaken = (course: CourseIndex, name: string, events: readonly ProgressEvent[]): string => {
  const route = findRoute(course, name)
  if (route === undefined) return name
  const visits = events.filter(event => event.kind === 'position')
  const onRoute = visits.filter(visit => visit.route === name)
  // A workshop saves its pages as excerpts, without the route's id.
  const opened = onRoute.length > 0 ? onRoute : visits.filter(visit => visit.excerpt && visit.route === undefined)
  const editions = namedEditionsOf(route)
  const matches = editions.map(([, edition]) => {
    const pages = new Set(pagesOfRoute(edition).map(({ lesson, page }) => `${lesson} ${page}`))
    // The lesson counts too, because a rebuilt lesson may no longer have the page.
    const inLessons = opened.filter(({ lesson }) => hasStopAt(edition, lesson))
    return inLessons.length + inLessons.filter(({ lesson, page }) => pages.has(`${lesson} ${page}`)).length
  })
  return editions[matches.indexOf(Math.max(...matches))]![0]
}
