import type { ProgressEvent } from '../events/progress-event.ts'

export interface RoutePlaces {
  /** By route id, the last page opened on it. `isTurned` if the learner has since gone forward from that page. */
  readonly routes: ReadonlyMap<string, { readonly lesson: string; readonly page: string; readonly isTurned: boolean }>
  /** The pages that have been opened on a route, each once. */
  readonly routeVisits: readonly { readonly route: string; readonly lesson: string; readonly page: string }[]
  /** The id of the route that the learner chose or read last; null if they have opened a page outside it since. */
  readonly currentRoute: string | null
  /** The id of the route that they chose last, which outlasts a lesson on the side; null for the whole course. */
  readonly chosenRoute: string | null
}

/** `events` must be sorted by time. */
export const routePlacesFromEvents = (events: readonly ProgressEvent[], before?: RoutePlaces): RoutePlaces => {
  const routes = new Map([...(before?.routes ?? [])].map(([id, place]) => [id, { ...place }]))
  const visits = [...(before?.routeVisits ?? [])]
  let currentRoute = before?.currentRoute ?? null
  let chosenRoute = before?.chosenRoute ?? null
  for (const event of events) {
    if (event.kind === 'route-chosen') currentRoute = chosenRoute = event.route
    else if (event.kind === 'page-read')
      for (const place of routes.values()) place.isTurned ||= place.lesson === event.lesson && place.page === event.page
    else if (event.kind === 'position') {
      const { route, lesson, page } = event
      currentRoute = route ?? null
      if (!route) continue
      routes.set(route, { lesson, page, isTurned: false })
      visits.push({ route, lesson, page })
    }
  }
  const distinct = new Map(visits.map(visit => [`${visit.route} ${visit.lesson} ${visit.page}`, visit]))
  return { routes, routeVisits: [...distinct.values()], currentRoute, chosenRoute }
}
