import type { Label } from '../../../lab/panels/label.ts'
import type { SpanMark } from '../../../lab/panels/shapes/spans.ts'
import { Canvas } from '../../canvas.ts'
import { sanitizeLine } from '../../sanitize.ts'
import type { Style, Theme } from '../../theme.ts'
import { stringWidth } from '../../width.ts'
import { labelChip } from './label.ts'
import { type BarBox, maxTextWidth, type SpansScale } from './spans-scale.ts'

/**
 * The canvas for a `SpansShape` (bars on a time axis). It knows which cells `put` has filled, so that `tryPut` can
 * place labels without covering them. Cells written with the inherited `text` still count as free.
 */
export class SpansPlot extends Canvas {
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
  tryPut(x: number, y: number, { text, tint }: Label): boolean {
    const columns = stringWidth(text)
    const fits = x >= 0 && x + columns <= this.width && this.isFree(x - 1, y, columns + 2)
    if (fits) this.put(x, y, text, tint)
    return fits
  }

  /** The column nearest to `x` at which the text stays inside the plot. */
  clampColumn(x: number, text: string): number {
    return Math.max(0, Math.min(x, this.width - stringWidth(text)))
  }
}

/**
 * One line of bars within a `SpanRow`. Bars that overlap in time go into further subrows below, as long as there is
 * room. Only the first subrow has the row's label and its marks (symbols for single moments).
 */
export interface SpanSubrow {
  readonly label: Label
  readonly boxes: readonly BarBox[]
  readonly marks: readonly SpanMark[]
}

const fitsText = ({ left, right, lines }: BarBox): boolean => maxTextWidth(lines) + 2 <= right - left

/**
 * The text of a bar that has not ended, with its note right-aligned inside the bar, at the growing end. Undefined if
 * the two do not fit there. Only a dimmed note goes inside, where it takes on the bar's colour.
 */
const textWithNote = ({ bar, left, right, lines: [text = '', second] }: BarBox): string | undefined => {
  const note = sanitizeLine(bar.note?.text ?? '')
  const blanks = right - left - 2 - stringWidth(text + note)
  const fits = bar.isOpen && !bar.isThin && text !== '' && note !== '' && second === undefined && blanks >= 3
  return fits && bar.note?.tint === 'dim' ? text + ' '.repeat(blanks) + note : undefined
}

const drawBox = (plot: SpansPlot, box: BarBox, top: number, theme: Theme): void => {
  const { bar, left, right, lines } = box
  const { tint = 'plain' } = bar
  const { glyph } = theme
  const width = right - left
  for (const [index, lineText] of lines.entries()) {
    const text = fitsText(box) ? (textWithNote(box) ?? lineText) : ''
    const y = top + index
    if (bar.isThin) {
      plot.put(left, y, (index === 0 ? glyph.horizontal : ' ').repeat(width), tint)
      if (text !== '') plot.put(left + Math.floor((width - stringWidth(text)) / 2) - 1, y, ` ${text} `, tint)
    } else if ((bar.text === '' || !fitsText(box)) && (bar.isShaded || !theme.colour || tint === 'dim')) {
      plot.put(left, y, (bar.isShaded || tint === 'dim' ? glyph.shade : glyph.block).repeat(width), tint)
    } else if (width < 2) {
      plot.put(left, y, ' ', [tint, 'filled'])
    } else {
      const filled = labelChip({ text, tint }, theme, width)
      const touches = width > 2 && bar.text !== '' && !plot.isFree(left - 1, y)
      plot.put(left, y, touches ? filled.text.replace(/^ /, theme.unicode ? '▏' : '|') : filled.text, filled.style)
    }
  }
  if (bar.isOpen) plot.put(right, top, glyph.now, tint)
}

/**
 * Draws a subrow's bars and marks (symbols for single moments) into `height` lines, starting at line `top`.
 *
 * Labels outside the bars then go wherever there is free space, or are left out. The bars' notes are placed first, and
 * then the texts that are too long for their bar. Later bars take priority over earlier ones.
 */
export const drawSpanSubrow = (
  plot: SpansPlot,
  subrow: SpanSubrow,
  scale: SpansScale,
  top: number,
  height: number,
  theme: Theme,
): void => {
  const below = top + Math.min(height - 1, subrow.boxes[0]?.lines.length ?? 1)
  const annotate = (label: Label | undefined, left: number, right: number, y: number): boolean => {
    const text = sanitizeLine(label?.text ?? '')
    if (text === '') return false
    const before = left - stringWidth(text) - 1
    // A label that has to start left of its bar gets an arrow, because it would otherwise seem to belong to a
    // neighbour.
    const isShifted = below > y && plot.clampColumn(left, text) < left && before >= 0
    const spots: readonly (readonly [number, number, string])[] = [
      [right + 1, y, text],
      isShifted ? [before, below, `${text} ${theme.glyph.up}`] : [plot.clampColumn(left, text), below, text],
      [before, y, text],
      [before, below, text],
    ]
    return spots.some(([column, row, shown]) => plot.tryPut(column, row, { ...label, text: shown }))
  }
  for (const box of subrow.boxes) {
    drawBox(plot, box, top, theme)
    const point = box.bar.pointUs === undefined ? undefined : scale.columnOf(box.bar.pointUs)
    if (point !== undefined && below > top) plot.put(point, below, theme.glyph.above, 'strong')
  }
  const marks = subrow.marks.flatMap(mark => {
    const x = scale.columnOf(mark.atUs)
    return x === undefined ? [] : [{ mark, x }]
  })
  const markRow = marks.every(({ x }) => plot.isFree(x, top)) ? top : below
  for (const { mark, x } of marks) plot.put(x, markRow, theme.glyph[mark.sign], mark.tint)
  const annotateBox = (label: Label | undefined, { bar, left, right }: BarBox): boolean =>
    annotate(label, left, right + (bar.isOpen ? 1 : 0), top)
  for (const box of subrow.boxes.toReversed())
    if (textWithNote(box) === undefined && !annotateBox(box.bar.note, box) && below === top)
      annotate(box.bar.note, subrow.boxes[0]?.left ?? 0, box.right, top)
  for (const box of subrow.boxes.toReversed()) if (!fitsText(box)) annotateBox(box.bar, box)
  // Marks with the same text are labelled only once.
  const explained = new Set<string>()
  for (const { mark, x } of marks.toReversed())
    if (!explained.has(mark.text) && annotate(mark, x, x + 1, markRow)) explained.add(mark.text)
}
