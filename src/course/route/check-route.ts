import { formatCount } from '../../kernel/plural.ts'
import { sum } from '../../kernel/sum.ts'
import type { Page } from '../lesson/page.ts'
import type { LessonUiChecks } from '../loading/check-lesson.ts'
import { ContentError, catchContentError } from '../loading/content-error.ts'
import { resolveLabWithBuiltIns } from '../loading/lab-evaluator.ts'
import { selfStudyMinutesOfPages } from '../workshop/page-times.ts'
import { type RouteContext, readRoute } from './read-route.ts'
import { excerptForRouteStop, type Route, type RouteStop } from './route.ts'

/** Time to get used to each lesson's lab, which the lesson's own estimate does not cover. */
const MINUTES_PER_STOP = 0.5
const MINUTES_PER_QUESTION = 1
/** The time to read a stop's `ask` and its answer, about 30 words. */
const MINUTES_PER_ASK = 0.2

const estimateRouteMinutes = ({ stops, questions }: Route, context: RouteContext): number => {
  const onPages = stops.map(stop => {
    const lesson = excerptForRouteStop(stop, context.lesson(stop.lesson))
    return selfStudyMinutesOfPages(
      lesson,
      lesson.pages.filter(({ skipped }) => !skipped),
    )
  })
  const betweenPages = stops.map(({ ask }) => MINUTES_PER_STOP + (ask === undefined ? 0 : MINUTES_PER_ASK))
  return Math.ceil(sum(onPages) + sum(betweenPages) + questions.length * MINUTES_PER_QUESTION)
}

const yamlKeysOfAddedText = ({ shownPages }: RouteStop, { id }: Page): readonly string[] => {
  const entry = shownPages.find(({ pageId }) => pageId === id)
  return [...(entry?.introduction ? ['scene'] : []), ...(entry?.closing ? ['closing'] : [])]
}

const routeErrors = (
  name: string,
  context: RouteContext,
  { findPageProblems }: LessonUiChecks,
): readonly ContentError[] => {
  const { route, errorAt } = readRoute(name, context)
  const overflows = route.stops.flatMap((stop, at) => {
    const fullLesson = context.lesson(stop.lesson)
    const lesson = excerptForRouteStop(stop, fullLesson)
    // Report only the pages to which the route adds text, because `checkLesson` covers the rest.
    return findPageProblems(lesson, resolveLabWithBuiltIns(fullLesson.lab)).flatMap(({ page, problem }) => {
      const added = yamlKeysOfAddedText(stop, page).join(' and ')
      if (added === '') return []
      return errorAt(
        ['stops', at],
        `with the ${added} of "${page.id}", ${problem.replace(/; .*/, '')}; shorten the ${added}`,
      )
    })
  })
  const minutes = estimateRouteMinutes(route, context)
  if (minutes <= route.minutes) return overflows
  return [
    ...overflows,
    errorAt(['minutes'], `the route takes about ${formatCount(minutes, 'minute')}; say so, or choose fewer pages`),
  ]
}

export const checkRoute = (name: string, context: RouteContext, uiChecks: LessonUiChecks): readonly ContentError[] => {
  const errors = catchContentError(() => routeErrors(name, context, uiChecks))
  return errors instanceof ContentError ? [errors] : errors
}
