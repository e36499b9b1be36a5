import { fitLabel } from '#/engine/pictures/label.ts'
import { type SpanBar, type SpansShape, skippedUsBefore, type TimeAxis } from '#/engine/pictures/shapes/spans.ts'
import { sanitizeLine } from '#/tui/terminal/sanitize.ts'
import { stringWidth } from '#/tui/terminal/width.ts'

/** `right` is exclusive. */
export interface PlacedSpanBar {
  readonly bar: SpanBar
  readonly left: number
  readonly right: number
  /** The bar's text, on one line or two. */
  readonly lines: readonly string[]
}

/** The horizontal layout of a Gantt chart. `columnOf` returns undefined for a time that is out of view. */
export interface SpansScale {
  readonly placedBars: ReadonlyMap<SpanBar, PlacedSpanBar>
  /** The bars that ended before a time axis starts, or that do not fit on an axis that shows only order. */
  readonly hiddenBarCount: number
  columnOf(atUs: number): number | undefined
  /** The column for a tick or a vertical line, which rounding must not put after a bar's edge that comes later. */
  columnOfLine(atUs: number): number | undefined
}

/** The share of the width before the axis jumps from `toUs` to `endAfterBreakUs`. */
const SHARE_BEFORE_BREAK = 0.65
/** If rounding the scale down would leave the plot less than this share of its width, the exact scale is used. */
const MIN_SHARE_AFTER_ROUNDING = 0.7

/** Within this share of a column, two times look the same. */
const SAME_TIME_COLUMNS = 0.2

const columnsPerUs = ({ fromUs, toUs, unitUs, endAfterBreakUs, skips }: TimeAxis, columns: number): number => {
  const linearColumns = columns * (endAfterBreakUs === undefined ? 1 : SHARE_BEFORE_BREAK)
  const exact = linearColumns / Math.max(1, toUs - fromUs - skippedUsBefore(skips, toUs))
  // `unitUs`, a duration that several bars share, must take a whole number of columns. Otherwise one of these bars
  // could be 3 columns wide and the next 4.
  const even = unitUs === undefined ? exact : Math.floor(exact * unitUs) / unitUs
  return even >= MIN_SHARE_AFTER_ROUNDING * exact ? even : exact
}

export const countBarsBefore = (rows: SpansShape['rows'], { fromUs }: TimeAxis): number =>
  rows.flatMap(({ bars }) => bars).filter(({ toUs }) => toUs < fromUs).length

/** If the axis has a break, all times between `toUs` and `endAfterBreakUs` map to the column of `toUs`. */
export const layOutSpansByTime = ({ rows }: SpansShape, axis: TimeAxis, width: number): SpansScale => {
  const { fromUs, endAfterBreakUs } = axis
  const endUs = endAfterBreakUs ?? axis.toUs
  // A bar that starts at the very end of the axis still needs one column for itself and one for its arrowhead.
  const endColumn = width - 2
  const factor = columnsPerUs(axis, endColumn)
  const column = (atUs: number): number =>
    endAfterBreakUs !== undefined && atUs >= endAfterBreakUs
      ? endColumn
      : Math.round((Math.min(axis.toUs, Math.max(fromUs, atUs)) - fromUs - skippedUsBefore(axis.skips, atUs)) * factor)
  const bars = rows.flatMap(row => row.bars)
  const placedBars = new Map<SpanBar, PlacedSpanBar>()
  for (const bar of bars.filter(candidate => candidate.toUs >= fromUs && candidate.fromUs <= endUs)) {
    const left = column(bar.fromUs)
    const right = Math.max(left + 1, column(bar.toUs))
    // A shorter wording inside the bar comes first only if the whole one has no room on either side.
    const room = Math.max(right - left, width - right, left + 1) - 2
    placedBars.set(bar, {
      bar: bar.toUs > endUs ? { ...bar, isOpen: true } : bar,
      left,
      right,
      lines: [sanitizeLine(fitLabel(bar, room).text)],
    })
  }
  const columnOf = (atUs: number): number | undefined => (atUs < fromUs || atUs > endUs ? undefined : column(atUs))
  const edgesUs = [...placedBars.keys()].flatMap(bar => (bar.isOpen ? [bar.fromUs] : [bar.fromUs, bar.toUs]))
  const marksUs = rows.flatMap(({ marks = [] }) => marks.map(({ atUs }) => atUs))
  // An edge is drawn at the left of its column and a line in the middle, so in a shared column the edge comes first.
  const columnOfLine = (atUs: number): number | undefined => {
    const x = columnOf(atUs)
    if (x === undefined || x === 0 || atUs >= axis.toUs) return x
    const sharesColumn = (us: number): boolean => columnOf(us) === x
    const isLater = (us: number): boolean => (us - atUs) * factor > SAME_TIME_COLUMNS
    const edges = edgesUs.filter(sharesColumn)
    const goesFirst = edges.length > 0 && edges.every(isLater) && marksUs.filter(sharesColumn).every(us => us > atUs)
    return goesFirst ? x - 1 : x
  }
  return { placedBars, hiddenBarCount: countBarsBefore(rows, axis), columnOf, columnOfLine }
}

export const maxTextWidth = (texts: readonly string[]): number => Math.max(0, ...texts.map(text => stringWidth(text)))

const splitInTwoLines = (text: string): readonly string[] =>
  [...text.matchAll(/ /g)]
    .map(({ index }) => [text.slice(0, index), text.slice(index + 1)])
    .reduce((best, lines) => (maxTextWidth(lines) < maxTextWidth(best) ? lines : best), [text, ''])

/**
 * Breaks ties with start times. A finished bar ends just before a bar that starts at the same instant. A bar that is
 * still running, or that has no duration and would otherwise end before it starts, ends just after.
 */
export const endUsForSorting = ({ fromUs, toUs, isOpen }: SpanBar): number =>
  toUs + (toUs > fromUs && !isOpen ? -0.25 : 0.25)

/** Puts each moment as far left as it can go while the moments keep their order and each bar fits its text. */
const packLeft = (
  shape: SpansShape,
  bars: readonly SpanBar[],
  hiddenBarCount: number,
  usesTwoLines: boolean,
): SpansScale => {
  const texts = bars.map(({ text }) => (usesTwoLines ? splitInTwoLines(sanitizeLine(text)) : [sanitizeLine(text)]))
  const firstUs = hiddenBarCount > 0 ? Math.min(...bars.map(bar => bar.fromUs)) : -Infinity
  const instants = [
    ...[...(shape.verticalLines ?? []), ...shape.rows.flatMap(row => row.marks ?? [])].map(({ atUs }) => atUs),
    ...(shape.faults ?? []).flatMap(({ fromUs, toUs }) => [fromUs, toUs]),
  ]
  const moments = new Set([
    ...bars.flatMap(bar => [bar.fromUs, bar.pointUs ?? bar.fromUs, endUsForSorting(bar)]),
    ...instants.filter(atUs => atUs >= firstUs),
  ])
  const columns = new Map<number, number>()
  let column = 0
  for (const atUs of [...moments].sort((a, b) => a - b)) {
    for (const [index, bar] of bars.entries())
      if (endUsForSorting(bar) === atUs)
        column = Math.max(column, (columns.get(bar.fromUs) ?? 0) + maxTextWidth(texts[index]!) + 2)
    columns.set(atUs, column)
    column += bars.some(bar => bar.fromUs === atUs) ? 2 : 1
  }
  const placedBars = bars.map((bar, index): [SpanBar, PlacedSpanBar] => [
    bar,
    { bar, left: columns.get(bar.fromUs)!, right: columns.get(endUsForSorting(bar))!, lines: texts[index]! },
  ])
  const columnOf = (atUs: number): number | undefined => columns.get(atUs)
  return { placedBars: new Map(placedBars), hiddenBarCount, columnOf, columnOfLine: columnOf }
}

/** A rough guess, which limits how many bars are worth trying to fit. */
const ESTIMATED_MIN_BAR_COLUMNS = 5

/** Positions show only the order of events. The oldest bars are left out first, and pinned bars last. */
export const layOutSpansByOrder = (shape: SpansShape, width: number, allowsTwoLines: boolean): SpansScale => {
  const bars = shape.rows
    .flatMap(row => row.bars)
    .sort((a, b) => Number(b.isPinned ?? false) - Number(a.isPinned ?? false) || b.toUs - a.toUs)
  for (let count = Math.min(bars.length, Math.ceil(width / ESTIMATED_MIN_BAR_COLUMNS)); count > 0; count--)
    for (const usesTwoLines of allowsTwoLines ? [false, true] : [false]) {
      const scale = packLeft(shape, bars.slice(0, count), bars.length - count, usesTwoLines)
      // A bar that has not ended (`isOpen`) needs one more column for its arrowhead.
      if ([...scale.placedBars.values()].every(({ bar, right }) => right + (bar.isOpen ? 1 : 0) <= width)) return scale
    }
  return packLeft(shape, bars.slice(0, 1), Math.max(0, bars.length - 1), false)
}
