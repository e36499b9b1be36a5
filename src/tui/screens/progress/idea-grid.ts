import type { Track } from '../../../course/catalogue/course.ts'
import type { KnownIdea } from '../../../course/ideas/knowledge.ts'
import { sum } from '../../../engine/kernel/sum.ts'
import { joinColumns, type Line, line, lineWidth, truncateLine } from '../../terminal/line.ts'
import { sanitizeLine } from '../../terminal/sanitize.ts'
import type { Size } from '../../terminal/size.ts'
import type { Theme } from '../../terminal/theme.ts'
import { stringWidth } from '../../terminal/width.ts'
import { withViKeys } from '../../widgets/prose/list.ts'
import { formsOfWhatIsLeft, LOOKS } from './idea-wording.ts'
import type { ProgressSource } from './progress-state.ts'

interface Cell {
  readonly idea: KnownIdea
  /** Counted from the left edge of its column. */
  readonly x: number
}

/** A subject's heading, some of its ideas, or nothing. */
type Row = { readonly heading?: Track; readonly cells: readonly Cell[] }

export interface Grid {
  /** Each has whole subjects, in the order of the course. */
  readonly columns: readonly (readonly Row[])[]
  readonly columnWidth: number
}

/** The pointer, the mark and a space. */
const MARK_WIDTH = 3
const COLUMN_GAP = 2
/** The longest fallacy, or a subject's title with what is left of it. */
const MIN_COLUMN_WIDTH = 38

const widthOf = ({ name }: KnownIdea): number => MARK_WIDTH + stringWidth(sanitizeLine(name))

/** Undefined if a table with `perRow` ideas in each row is wider than `width`. */
const tableOf = (ideas: readonly KnownIdea[], perRow: number, minCellWidth: number, width: number) => {
  const widestIn = (column: number): number =>
    Math.max(0, ...ideas.filter((_, at) => at % perRow === column).map(widthOf))
  const startOf = (column: number): number =>
    column === 0 ? 0 : startOf(column - 1) + Math.max(minCellWidth, widestIn(column - 1) + 1)
  if (perRow > 1 && startOf(perRow - 1) + widestIn(perRow - 1) > width) return undefined
  return Array.from({ length: Math.ceil(ideas.length / perRow) }, (_, y) => ({
    cells: ideas.slice(y * perRow, (y + 1) * perRow).map((idea, column) => ({ idea, x: startOf(column) })),
  }))
}

/** Where they can, all subjects' ideas line up. A few short names share a row, and numbered ones get one each. */
const rowsOfSubject = (ideas: readonly KnownIdea[], width: number): readonly Row[] => {
  if (ideas.length === 0) return []
  const table = (perRow: number, minCellWidth = 0) => tableOf(ideas, perRow, minCellWidth, width)
  if (ideas.some(({ lesson }) => lesson.fallacy !== undefined)) return table(1)!
  return (
    (ideas.length > 2 ? table(ideas.length) : undefined) ?? table(2, Math.floor(width / 2) + 2) ?? table(2) ?? table(1)!
  )
}

/** Divides the subjects between two columns of nearly the same height, if `size` is wide enough. */
export const layOutGrid = (ideas: readonly KnownIdea[], tracks: readonly Track[], size: Size): Grid => {
  const hasTwoColumns = tracks.length > 1 && size.columns >= 2 * MIN_COLUMN_WIDTH + COLUMN_GAP
  const columnWidth = hasTwoColumns ? Math.floor((size.columns - COLUMN_GAP) / 2) : size.columns
  const subjects = tracks.map((track): readonly Row[] => [
    { heading: track, cells: [] },
    ...rowsOfSubject(
      ideas.filter(({ lesson }) => track.lessons.includes(lesson)),
      columnWidth,
    ),
  ])
  const heightOf = (some: typeof subjects): number => sum(some.map(({ length }) => length))
  const heights = subjects.map((_, at) => Math.max(heightOf(subjects.slice(0, at)), heightOf(subjects.slice(at))))
  const split = heights.lastIndexOf(Math.min(...heights))
  const groups = hasTwoColumns ? [subjects.slice(0, split), subjects.slice(split)] : [subjects]
  const spaced = groups.map(group => group.flatMap((rows, at) => (at === 0 ? rows : [{ cells: [] }, ...rows])))
  return {
    columns: spaced.every(({ length }) => length <= size.rows) ? spaced : groups.map(group => group.flat()),
    columnWidth,
  }
}

const placesIn = ({ columns }: Grid) =>
  columns.flatMap((rows, column) => rows.flatMap(({ cells }, y) => cells.map(cell => ({ ...cell, column, y }))))

export const rowOfIdea = (grid: Grid, idea: KnownIdea): number => placesIn(grid).find(place => place.idea === idea)!.y

/** Up and down run on from one column into the other. */
export const ideaAfterKey = (pressed: string, lit: KnownIdea, grid: Grid): KnownIdea => {
  const key = withViKeys(pressed)
  const places = placesIn(grid)
  if (key === 'home' || key === 'end') return places.at(key === 'home' ? 0 : -1)!.idea
  const at = places.findIndex(({ idea }) => idea === lit)
  const from = places[at]!
  const isInRowOf = (one: typeof from) => (other: typeof from) => other.column === one.column && other.y === one.y
  const onward = [...places.slice(at + 1), ...places.slice(0, at)]
  const ahead = key === 'up' || key === 'left' ? onward.toReversed() : onward
  if (key === 'up' || key === 'down') {
    const row = places.filter(isInRowOf(ahead.find(place => !isInRowOf(from)(place)) ?? from))
    return row.toSorted((a, b) => Math.abs(a.x - from.x) - Math.abs(b.x - from.x))[0]!.idea
  }
  if (key !== 'left' && key !== 'right') return lit
  const [next = from] = ahead
  const [beside = next] = ahead
    .filter(({ column }) => column !== from.column)
    .sort((a, b) => Math.abs(a.y - from.y) - Math.abs(b.y - from.y))
  return (isInRowOf(from)(next) ? next : beside).idea
}

const drawHeading = (track: Track, width: number, { progress }: ProgressSource, theme: Theme): Line => {
  const title = sanitizeLine(track.title)
  const forms = formsOfWhatIsLeft(track, progress)
  const left = forms.find(form => stringWidth(title) + form.length + 2 <= width) ?? forms.at(-1)!
  const shown = truncateLine(line(title, 'strong'), width - left.length - 2, theme)
  const rule = theme.glyph.horizontal.repeat(width - lineWidth(shown) - left.length - 2)
  return [...shown, ...line(` ${rule} `, 'dim'), ...line(left)]
}

const drawCells = (cells: readonly Cell[], lit: KnownIdea | undefined, theme: Theme): Line =>
  cells.flatMap(({ idea, x }, at) => {
    const previous = cells[at - 1]
    const { glyph, style } = LOOKS[idea.state]
    return [
      ...line(' '.repeat(previous ? x - previous.x - widthOf(previous.idea) : 0)),
      ...line(idea === lit ? theme.glyph.pointer : ' ', 'accent'),
      ...line(`${theme.glyph[glyph]} `, style),
      ...line(sanitizeLine(idea.name), idea === lit ? [style === 'dim' ? 'plain' : style, 'selected'] : style),
    ]
  })

export const drawGrid = (grid: Grid, source: ProgressSource, theme: Theme, lit?: KnownIdea): readonly Line[] => {
  const { columns, columnWidth: width } = grid
  const drawRow = ({ heading, cells }: Row): Line =>
    heading ? drawHeading(heading, width, source, theme) : drawCells(cells, lit, theme)
  return joinColumns(
    columns.map(rows => ({ lines: rows.map(drawRow), width })),
    theme,
    COLUMN_GAP,
  )
}
