import { type Route, routePages } from '../../course/route/route.ts'
import { formatCount } from '../../kernel/plural.ts'
import { blankLine, type Line, line, lineWidth } from '../line.ts'
import { type ScrollWindow, scrollWindow } from '../prose/scroll.ts'
import { joinWithBlankRows } from '../quiz/line-blocks.ts'
import { sanitizeLine } from '../sanitize.ts'
import type { ScreenContext } from '../screen/context.ts'
import { layoutOf } from '../screen/layout.ts'
import { wrapHanging, wrapText } from '../wrap-text.ts'

/**
 * The state of a route's overview. Before the first page it lists the stops (the lessons that the route visits), and
 * after the last their remedies (what to do about each stop's problem).
 */
export interface RouteOverviewState {
  readonly route: Route
  readonly shows: 'stops' | 'remedies'
  /** How many rows the text is scrolled down. */
  readonly scrolled: number
}

const MAX_COLUMNS = 78

/**
 * Whether any stop (a lesson that the route visits) has a remedy: advice on the problem that it showed. Only then does
 * the route end with a summary.
 */
export const hasRemedies = ({ stops }: Route): boolean => stops.some(({ remedy }) => remedy !== undefined)

export const describeRouteLength = (route: Route): string =>
  `A route of ${formatCount(routePages(route).length, 'chosen page')} and a short quiz, in about ${formatCount(route.minutes, 'minute')}.`

const inTwoColumns = (rows: readonly Line[], width: number): readonly Line[] => {
  const half = Math.ceil(rows.length / 2)
  return rows
    .slice(0, half)
    .map((left, index) => [...left, ...line(' '.repeat(width - lineWidth(left))), ...(rows[half + index] ?? [])])
}

const drawStops = (route: Route, columns: number, { size, theme }: ScreenContext): readonly Line[] => {
  const about = wrapText(sanitizeLine(route.about), columns)
  const length = wrapText(`${describeRouteLength(route)} You can stop at any time and continue later.`, columns)
  const stops = route.stops.map(({ title }) => line(`  ${sanitizeLine(title)}`, 'strong'))
  const singleColumn = joinWithBlankRows([about, stops, length])
  const width = Math.floor(columns / 2)
  const usesTwoColumns =
    singleColumn.length > layoutOf(size).rows && !theme.screenReader && stops.every(row => lineWidth(row) <= width)
  return usesTwoColumns ? joinWithBlankRows([about, inTwoColumns(stops, width), length]) : singleColumn
}

const drawRemedies = ({ stops }: Route, columns: number): readonly Line[] => [
  line('What to do about each', 'title'),
  blankLine,
  ...stops.flatMap(({ title, remedy }) =>
    remedy === undefined
      ? []
      : [line(sanitizeLine(title), 'strong'), ...wrapHanging(line('  '), line(sanitizeLine(remedy)), columns)],
  ),
]

/** The part of a route's overview that is visible at its scroll position. */
export const routeOverviewWindow = (
  { route, shows, scrolled }: RouteOverviewState,
  context: ScreenContext,
): ScrollWindow => {
  const columns = Math.min(context.size.columns - 2, MAX_COLUMNS)
  const lines = shows === 'stops' ? drawStops(route, columns, context) : drawRemedies(route, columns)
  return scrollWindow(lines, context, scrolled)
}
