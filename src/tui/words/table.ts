import { type Line, lineWidth, plainText } from '../line.ts'
import { stringWidth } from '../width.ts'
import { wrap } from '../wrap.ts'

const GAP = 2

const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0)

const longestWord = (cell: Line): number =>
  Math.max(
    ...plainText(cell)
      .split(' ')
      .map(word => stringWidth(word)),
  )

/** Narrows the widest columns until the table fits. Null if that would break a word. */
const columnWidths = (rows: readonly (readonly Line[])[], columns: number): readonly number[] | null => {
  const widest = (measure: (cell: Line) => number): number[] =>
    (rows[0] ?? []).map((_, at) => Math.max(1, ...rows.map(row => measure(row[at] ?? []))))
  const [widths, least] = [widest(lineWidth), widest(longestWord)]
  const room = columns - GAP * (widths.length - 1)
  if (sum(least) > room) return null
  while (sum(widths) > room) {
    const shrinkable = widths.map((width, at) => (width > least[at]! ? width : 0))
    widths[shrinkable.indexOf(Math.max(...shrinkable))]! -= 1
  }
  return widths
}

const drawRow = (cells: readonly Line[], widths: readonly number[]): Line[] => {
  const wrapped = widths.map((width, at) => wrap(cells[at] ?? [], width, width))
  return Array.from({ length: Math.max(...wrapped.map(lines => lines.length)) }, (_, y) =>
    wrapped.flatMap(({ [y]: line = [] }, at) =>
      at === widths.length - 1 ? line : [...line, { text: ' '.repeat(widths[at]! + GAP - lineWidth(line)) }],
    ),
  )
}

/** Each cell behind its heading, with a blank line between two rows. */
const drawRecords = (head: readonly Line[], body: readonly (readonly Line[])[], columns: number): Line[] => {
  const labels = head.map(cell => (cell.length === 0 ? [] : [...cell, { text: ': ' }]))
  return body.flatMap(row => [[], ...row.flatMap((cell, at) => wrap([...labels[at]!, ...cell], columns))]).slice(1)
}

/** A table whose first row holds the headings. It becomes a series of records where it has no room, or is read aloud. */
export const drawTable = (rows: readonly (readonly Line[])[], columns: number, isRead = false): Line[] => {
  const [headings = [], ...body] = rows
  const head = headings.map((cell): Line => cell.map(span => ({ ...span, style: span.style ?? 'strong' })))
  const widths = isRead ? null : columnWidths(rows, columns)
  if (widths === null) return drawRecords(head, body, columns)
  const rule = widths.map((width): Line => [{ text: '─'.repeat(width), style: 'old' }])
  return [head, rule, ...body].flatMap(row => drawRow(row, widths))
}
