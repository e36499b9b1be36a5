import { displayedRoutePageCount, type Route } from '../../course/route/route.ts'
import { formatCount } from '../../kernel/plural.ts'
import { blankLine, type Line, line, lineWidth } from '../line.ts'
import { joinWithBlankRows } from '../prose/line-blocks.ts'
import { type ScrollWindow, scrollWindowOf } from '../prose/scroll.ts'
import { sanitizeLine } from '../sanitize.ts'
import type { ScreenContext } from '../screen/context.ts'
import { layoutOf } from '../screen/layout.ts'
import { wrapAfterPrefix, wrapText } from '../wrap-text.ts'

/**
 * The state of a route's first or last screen. The introduction lists the lessons that the route visits (its `stops`).
 * The closing summary lists their advice, such as "Give each call a timeout".
 */
export interface RouteOverviewState {
  readonly route: Route
  readonly part: 'introduction' | 'summary'
  readonly scrolledRows: number
}

const MAX_COLUMNS = 78

/** Whether the route ends with a screen that lists its advice. A route without any advice has no such screen. */
export const hasClosingScreen = ({ stops }: Route): boolean => stops.some(({ advice }) => advice !== undefined)

/** A sentence with the route's number of pages and minutes. */
export const describeRouteLength = (route: Route): string =>
  `A route of ${formatCount(displayedRoutePageCount(route), 'chosen page')} and a short quiz, in about ${formatCount(route.minutes, 'minute')}.`

const inTwoColumns = (rows: readonly Line[], width: number): readonly Line[] => {
  const half = Math.ceil(rows.length / 2)
  return rows
    .slice(0, half)
    .map((left, index) => [...left, ...line(' '.repeat(width - lineWidth(left))), ...(rows[half + index] ?? [])])
}

const drawIntroduction = (route: Route, columns: number, { size, theme }: ScreenContext): readonly Line[] => {
  const about = wrapText(sanitizeLine(route.about), columns)
  const length = wrapText(`${describeRouteLength(route)} You can stop at any time and continue later.`, columns)
  const lessonTitles = route.stops.map(({ title }) => line(`  ${sanitizeLine(title)}`, 'strong'))
  const singleColumn = joinWithBlankRows([about, lessonTitles, length])
  const width = Math.floor(columns / 2)
  const usesTwoColumns =
    singleColumn.length > layoutOf(size).rows &&
    !theme.screenReader &&
    lessonTitles.every(row => lineWidth(row) <= width)
  return usesTwoColumns ? joinWithBlankRows([about, inTwoColumns(lessonTitles, width), length]) : singleColumn
}

const drawSummary = ({ stops }: Route, columns: number): readonly Line[] => [
  line('What to do about each', 'title'),
  blankLine,
  ...stops.flatMap(({ title, advice }) =>
    advice === undefined
      ? []
      : [line(sanitizeLine(title), 'strong'), ...wrapAfterPrefix(line('  '), line(sanitizeLine(advice)), columns)],
  ),
]

/** The part of a route's overview that is visible at its scroll position. */
export const scrollWindowOfRouteOverview = (
  { route, part, scrolledRows }: RouteOverviewState,
  context: ScreenContext,
): ScrollWindow => {
  const columns = Math.min(context.size.columns - 2, MAX_COLUMNS)
  const lines = part === 'introduction' ? drawIntroduction(route, columns, context) : drawSummary(route, columns)
  return scrollWindowOf(lines, context, scrolledRows)
}
