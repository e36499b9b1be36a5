import type { TintedLabel } from '#/engine/pictures/label.ts'
import type { PointMark } from '#/engine/pictures/shapes/spans.ts'
import { Canvas } from '#/tui/terminal/canvas.ts'
import { sanitizeLine } from '#/tui/terminal/sanitize.ts'
import type { Style, Theme } from '#/tui/terminal/theme.ts'
import { stringWidth } from '#/tui/terminal/width.ts'
import { chipOfLabel } from './label.ts'
import { maxTextWidth, type PlacedSpanBar, type SpansScale } from './spans-scale.ts'

/** `put` marks its cells as taken. The inherited `text` does not, so use it for background that a label may cover. */
export class PlotCanvas extends Canvas {
  readonly #taken = new Uint8Array(this.width * this.height)

  #cells(x: number, y: number, columns: number): Uint8Array {
    const row = this.#taken.subarray(y * this.width, (y + 1) * this.width)
    return row.subarray(Math.max(0, x), Math.max(0, x + columns))
  }

  isFree(x: number, y: number, columns = 1): boolean {
    return !this.#cells(x, y, columns).includes(1)
  }

  put(x: number, y: number, text: string, style: Style = 'plain'): void {
    this.text(x, y, text, style)
    this.#cells(x, y, stringWidth(text)).fill(1)
  }

  /** Writes a label if it fits with a blank cell on either side, and returns whether it did. */
  tryPut(x: number, y: number, { text, tint }: TintedLabel): boolean {
    const columns = stringWidth(text)
    const fits = x >= 0 && x + columns <= this.width && this.isFree(x - 1, y, columns + 2)
    if (fits) this.put(x, y, text, tint)
    return fits
  }

  clampColumn(x: number, text: string): number {
    return Math.max(0, Math.min(x, this.width - stringWidth(text)))
  }
}

/** A row whose bars overlap in time is split into subrows, if there is room. Only the first has the label and marks. */
export interface BarSubrow {
  readonly isInFog?: boolean | undefined
  readonly label: TintedLabel
  readonly placedBars: readonly PlacedSpanBar[]
  readonly marks: readonly PointMark[]
}

const fitsText = ({ left, right, lines }: PlacedSpanBar): boolean => maxTextWidth(lines) + 2 <= right - left

/** The fewest blanks between a bar's text and a note inside the bar, so that the two do not read as one phrase. */
const MIN_BLANKS_BEFORE_NOTE = 3

const textWithNote = ({ bar, left, right, lines: [text = '', second] }: PlacedSpanBar): string | undefined => {
  const note = sanitizeLine(bar.note?.text ?? '')
  const blanks = right - left - 2 - stringWidth(text + note)
  const isUnfinishedBlock = bar.isOpen && !bar.isThin
  const fitsOnOneLine = text !== '' && note !== '' && second === undefined && blanks >= MIN_BLANKS_BEFORE_NOTE
  // Text inside a bar loses its own colour.
  const isNoteUncoloured = bar.note?.tint === 'dim'
  return isUnfinishedBlock && fitsOnOneLine && isNoteUncoloured ? text + ' '.repeat(blanks) + note : undefined
}

const drawBar = (plot: PlotCanvas, placed: PlacedSpanBar, top: number, theme: Theme): void => {
  const { bar, left, right, lines } = placed
  const { tint = 'plain' } = bar
  const { glyph } = theme
  const width = right - left
  for (const [index, lineText] of lines.entries()) {
    const text = fitsText(placed) ? (textWithNote(placed) ?? lineText) : ''
    const y = top + index
    if (bar.isThin) {
      plot.put(left, y, (index === 0 ? glyph.horizontal : ' ').repeat(width), tint)
      if (text !== '') plot.put(left + Math.floor((width - stringWidth(text)) / 2) - 1, y, ` ${text} `, tint)
    } else if ((bar.text === '' || !fitsText(placed)) && (bar.isShaded || !theme.colour || tint === 'dim')) {
      plot.put(left, y, (bar.isShaded || tint === 'dim' ? glyph.shade : glyph.block).repeat(width), tint)
    } else if (width < 2) {
      plot.put(left, y, ' ', [tint, 'filled'])
    } else {
      const filled = chipOfLabel({ text, tint }, theme, width)
      const touches = width > 2 && bar.text !== '' && !plot.isFree(left - 1, y)
      plot.put(left, y, touches ? filled.text.replace(/^ /, theme.unicode ? '▏' : '|') : filled.text, filled.style)
    }
  }
  if (bar.isOpen) plot.put(right, top, glyph.now, tint)
}

/** A bar that goes on anyway may reach a little into the future, if its label has no other place. */
const widenOpenBar = (plot: PlotCanvas, placed: PlacedSpanBar, top: number, theme: Theme): void => {
  const { bar, left, lines } = placed
  const right = left + maxTextWidth(lines) + 2
  if (bar.isOpen && bar.text !== '' && !bar.note && right < plot.width) drawBar(plot, { ...placed, right }, top, theme)
}

/** As a last resort, a block holds its text without the blank at its end. */
const squeezeIntoBlock = (
  plot: PlotCanvas,
  { bar, left, right, lines }: PlacedSpanBar,
  top: number,
  theme: Theme,
): void => {
  const fits = !bar.isThin && bar.text.trim() !== '' && lines.length === 1 && maxTextWidth(lines) + 1 === right - left
  const chip = chipOfLabel({ text: lines[0]!, tint: bar.tint }, theme)
  if (fits) plot.put(left, top, chip.text.slice(0, -1), chip.style)
}

interface PlacedMark {
  readonly mark: PointMark
  readonly x: number
}

const MAX_RARE_FAILURES = 3

/** A few failures come last, or the successes in their columns would hide them all. */
const inDrawingOrder = (marks: readonly PlacedMark[]): readonly PlacedMark[] => {
  const failures = marks.filter(({ mark }) => mark.sign === 'bad')
  return failures.length > MAX_RARE_FAILURES ? marks : [...marks.filter(one => !failures.includes(one)), ...failures]
}

/** `annotate` writes a label near the columns from `left` to `right`, and returns whether it has found a place. */
const createAnnotator = (plot: PlotCanvas, marks: readonly PlacedMark[], yBelowBars: number, theme: Theme) => {
  const marksAbove = (text: string, left: number): readonly PlacedMark[] =>
    marks.filter(({ mark, x }) => left < x && x < left + stringWidth(text) && mark.text !== text && mark.text !== '')
  const tryLabel = (label: TintedLabel, left: number, right: number, y: number): boolean => {
    const text = sanitizeLine(label.text)
    if (text === '') return false
    const columnLeftOfBar = left - stringWidth(text) - 1
    const hasSpareRowBelow = yBelowBars > y
    const overrunsRightEdge = plot.clampColumn(left, text) < left
    // Without an arrow, a label that the right edge pushes to the left of its bar would seem to belong to a neighbour.
    const needsArrow = hasSpareRowBelow && overrunsRightEdge && columnLeftOfBar >= 0
    // So would one that runs on below a mark with another label.
    const below = hasSpareRowBelow && marksAbove(text, left).length > 0 ? `${theme.glyph.up} ${text}` : text
    const candidatePlaces: readonly (readonly [number, number, string])[] = [
      [right + 1, y, text],
      needsArrow
        ? [columnLeftOfBar, yBelowBars, `${text} ${theme.glyph.up}`]
        : [plot.clampColumn(left, below), yBelowBars, below],
      [columnLeftOfBar, y, text],
      [columnLeftOfBar, yBelowBars, text],
    ]
    return candidatePlaces.some(([labelX, labelY, shown]) => plot.tryPut(labelX, labelY, { ...label, text: shown }))
  }
  const annotate = (label: TintedLabel | undefined, left: number, right: number, y: number): boolean =>
    label !== undefined &&
    [label.text, ...(label.shorter ?? [])].some(text => tryLabel({ ...label, text }, left, right, y))
  return { annotate, marksAbove }
}

/** A mark on a block has no free cell beside it, but the block may have room after its own text. */
const annotateOnBlock = (
  plot: PlotCanvas,
  { mark, x }: PlacedMark,
  { placedBars }: BarSubrow,
  marks: readonly PlacedMark[],
  y: number,
  theme: Theme,
): boolean => {
  const placed = placedBars.find(({ bar, left, right }) => !bar.isThin && left < x && x < right)
  if (mark.text === '' || !placed || !fitsText(placed)) return false
  const text = sanitizeLine(mark.text)
  const columns = stringWidth(text)
  const first = placed.left + 1 + maxTextWidth(placed.lines) + MIN_BLANKS_BEFORE_NOTE
  const isClear = (left: number): boolean =>
    first <= left && left + columns < placed.right && marks.every(one => one.x < left - 1 || one.x > left + columns)
  const left = [x + 2, x - columns - 1].find(isClear)
  if (left !== undefined) plot.put(left, y, text, chipOfLabel(placed.bar, theme).style)
  return left !== undefined
}

export const drawBarSubrow = (
  plot: PlotCanvas,
  subrow: BarSubrow,
  scale: SpansScale,
  top: number,
  height: number,
  theme: Theme,
): void => {
  // All bars in a chart have the same height, so measure only the first.
  const barHeight = subrow.placedBars[0]?.lines.length ?? 1
  const yBelowBars = top + Math.min(height - 1, barHeight)
  const marks = subrow.marks.flatMap(mark => {
    const x = scale.columnOf(mark.atUs)
    return x === undefined ? [] : [{ mark, x }]
  })
  const { annotate, marksAbove } = createAnnotator(plot, marks, yBelowBars, theme)
  for (const placed of subrow.placedBars) {
    drawBar(plot, placed, top, theme)
    const point = placed.bar.pointUs === undefined ? undefined : scale.columnOf(placed.bar.pointUs)
    if (point !== undefined && yBelowBars > top) plot.put(point, yBelowBars, theme.glyph.above, 'strong')
  }
  const markY = marks.every(({ x }) => plot.isFree(x, top)) ? top : yBelowBars
  const coversText = (x: number): boolean =>
    markY === top &&
    subrow.placedBars.some(
      placed => fitsText(placed) && placed.left < x && x <= placed.left + maxTextWidth(placed.lines),
    )
  for (const { mark, x } of inDrawingOrder(marks)) {
    // On a long axis, heartbeats would otherwise hide a short alarm.
    const givesWay = mark.sign === 'event' && mark.text === '' && !plot.isFree(x, markY)
    if (!givesWay && !coversText(x)) plot.put(x, markY, theme.glyph[mark.sign], mark.tint)
  }
  const annotateBar = (label: TintedLabel | undefined, { bar, left, right }: PlacedSpanBar): boolean =>
    annotate(label, left, right + (bar.isOpen ? 1 : 0), top)
  // Free space may run out, so the most important labels go first: notes before texts, and newer bars before older.
  for (const placed of subrow.placedBars.toReversed())
    if (textWithNote(placed) === undefined && !annotateBar(placed.bar.note, placed) && yBelowBars === top)
      annotate(placed.bar.note, subrow.placedBars[0]?.left ?? 0, placed.right, top)
  for (const placed of subrow.placedBars.toReversed())
    if (!fitsText(placed) && !annotateBar(placed.bar, placed)) {
      if (marks.every(({ x }) => x < placed.left || x >= placed.right)) squeezeIntoBlock(plot, placed, top, theme)
      if (marks.every(({ x }) => x < placed.left)) widenOpenBar(plot, placed, top, theme)
    }
  const labelledMarks = new Set<string>()
  const marksAboveLabels: typeof marks = []
  for (const { mark, x } of marks.toReversed()) {
    if (labelledMarks.has(mark.sign + mark.text)) continue
    const isLabelled =
      annotate(mark, x, x + 1, markY) ||
      (yBelowBars === top && annotateOnBlock(plot, { mark, x }, subrow, marks, top, theme))
    if (!isLabelled) continue
    labelledMarks.add(mark.sign + mark.text)
    if (yBelowBars > markY) marksAboveLabels.push(...marksAbove(mark.text, x))
  }
  // A mark needs its own label if another one stands below it.
  for (const { mark, x } of marksAboveLabels) plot.tryPut(x + 2, markY, { ...mark, text: sanitizeLine(mark.text) })
}
