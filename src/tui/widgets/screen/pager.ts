// Paging shows every word of a text, however the terminal is resized on the way.
//
// The window is the range of lines in view. A mark takes its first row if there is more above, and its last row if
// there is more below. Line numbers change when the text is wrapped again, so a position is stored as the number of
// non-space characters from there to the end of the text. `ReadingPosition` stores where the window ends, and
// `windowOf` fills the window upwards from there. So a window that shrinks, as it does for a verdict, loses only lines
// already shown.

import { sum } from '../../../engine/kernel/sum.ts'
import { type Line, line, lineWidth, plainText } from '../../terminal/line.ts'
import type { Size } from '../../terminal/size.ts'
import type { Theme } from '../../terminal/theme.ts'
import { wrapToWidth } from '../../terminal/wrap-text.ts'
import { fitWords, type Words } from '../prose/forms.ts'
import { countUsedRows } from '../prose/line-blocks.ts'

/** Words that may be taller than their pane. Enter pages through them before it does anything else. */
export interface PagedText {
  /** Differs whenever there is something new to read from the top, such as another page or an answer's reasons. */
  readonly id: string
  readonly lines: readonly Line[]
  /** Stays in view under the lines, such as a verdict. It is paged with them if it would leave them no room. */
  readonly pinned?: readonly Line[]
  readonly rows: number
  /** From `titleAboveRest`. It heads a window from which the start of the text has scrolled away. */
  readonly scrolledTitle?: readonly Line[]
  /** Set while another view, such as the picture on a small screen, has the words' place. */
  readonly isHidden?: boolean
  /** Set if the view that hides the words repeats only part of `pinned`. The text then counts as unread. */
  readonly isPinnedCut?: boolean
  /**
   * A `question` takes no answer until it has been read. An `article` also scrolls with the arrows. A `commentary`
   * stands beside a run that is playing, and leaves enter to that. So does a `log`, which opens at its end.
   */
  readonly use?: 'question' | 'article' | 'commentary' | 'log'
  readonly stage?: ScrolledStage
}

export interface PagedView {
  readonly text: PagedText
  /** The width of the words, if it is not that of their pane. */
  readonly columns?: number
  /** The rows that stay in view above `text`. */
  readonly head?: readonly Line[]
  drawStage?(top: number): readonly Line[]
  /** The rows of the stage that a long notice must not take. By default, all that it uses. */
  readonly keptStageRows?: number
  /** Whether the cursor of a numbered list may be on the stage. */
  readonly hasOptionsOnStage?: boolean
}

/** Words without a picture, in the fullest form that fits. If none does, enter pages through the shortest. */
export const pagedViewOf = (
  about: Pick<PagedText, 'id' | 'use'>,
  words: Words,
  size: Size,
  theme: Theme,
): PagedView => ({
  text: { ...about, lines: fitWords(words, size, theme), rows: size.rows },
  columns: size.columns,
})

interface ScrolledStage {
  /** A picture stays scrolled for as long as this stays the same. */
  readonly id: string
  readonly height: number
  readonly rows: number
  /** Whether enter pages through it too, as it does through the code that a question asks about. */
  readonly mustBeRead?: boolean
}

/** How far the learner has come in a `PagedText`. */
export interface ReadingPosition {
  readonly id: string
  /** The length of a verdict that is paged with the text. If it changes, reading starts again from the top. */
  readonly verdictCharacters: number
  /** The position of the window's end. */
  readonly charactersLeft: number
  /** The position at which the new lines began after the last turn forward. `paragraphTopOf` must not skip it. */
  readonly charactersAtTurn: number
  readonly hasReadWords: boolean
  readonly stageId: string | undefined
  readonly stageTop: number
  readonly hasReadStage: boolean
}

interface Reader {
  readonly theme: Theme
  readonly reading?: ReadingPosition | undefined
}

const MARK_ROWS = 1
const MIN_WINDOW_ROWS = 1 + 2 * MARK_ROWS

const countCharacters = (row: Line): number => plainText(row).replace(/\s/g, '').length

const isBlank = (row: Line): boolean => countCharacters(row) === 0

const endsSentence = (row: Line): boolean => /[.?!]$/.test(plainText(row).trimEnd())

/** A window that is too low for the title has only the mark. */
const topMarkOf = ({ scrolledTitle, rows }: PagedText): readonly Line[] =>
  scrolledTitle && rows - scrolledTitle.length >= MIN_WINDOW_ROWS - MARK_ROWS ? scrolledTitle : [START_MARK]

const positionOf = (lines: readonly Line[], index: number): number => sum(lines.slice(index).map(countCharacters))

/** Takes the pinned lines' rows from the window. If that would leave too few, it appends those lines to the text. */
const withRoomToPage = (text: PagedText) => {
  const { pinned = [], rows } = text
  const lines = text.lines.length + pinned.length <= rows ? text.lines : text.lines.slice(0, countUsedRows(text.lines))
  if (rows - pinned.length >= Math.min(MIN_WINDOW_ROWS, lines.length))
    return { ...text, lines, pinned, rows: rows - pinned.length, verdictCharacters: 0 }
  // A question stays read when its pinned lines change, because an unread question takes no answer.
  const verdictCharacters = text.use === 'question' ? 0 : sum(pinned.map(countCharacters))
  return { ...text, lines: [...lines, ...pinned], pinned: [], verdictCharacters }
}

/** The index after the last line of a window from `start`. The window stops at a paragraph break in its lower half. */
const endOfWindowFrom = (text: PagedText, start: number): number => {
  const { lines, rows } = text
  const firstWithWords = lines.findIndex((row, index) => index >= start && !isBlank(row))
  const top = start === 0 ? 0 : Math.max(start, firstWithWords)
  const limit = top + rows - (top > 0 ? topMarkOf(text).length : 0)
  if (limit >= lines.length) return lines.length
  const gap = lines.slice(0, limit).findLastIndex(isBlank)
  return gap >= top + rows / 2 ? gap : Math.max(top + 1, limit - MARK_ROWS)
}

/** Moves `top` past the short tail of a paragraph, unless the learner has turned the page in order to read it. */
const paragraphTopOf = (
  { lines, rows, use }: PagedText,
  top: number,
  end: number,
  charactersAtTurn: number,
): number => {
  const firstAfter = (isEnd: (row: Line) => boolean): number =>
    lines.findIndex((row, index) => index >= top && !isBlank(row) && isEnd(lines[index - 1]!))
  if (use === 'log') {
    // The further rows of an entry are indented.
    const entry = lines.findIndex((row, index) => index >= top && /^\S/.test(plainText(row)))
    return entry >= 0 && entry - top <= (end - top) / 2 ? entry : top
  }
  // A panel's text may have given up its blank rows.
  const start = firstAfter(isBlank) < 0 ? firstAfter(endsSentence) : firstAfter(isBlank)
  if (use === 'question' || start < 0 || start >= end || start - top > Math.max(rows / 2, MIN_WINDOW_ROWS)) return top
  return positionOf(lines, start) < charactersAtTurn && charactersAtTurn <= positionOf(lines, top) ? top : start
}

const windowOf = (whole: PagedText, { theme, reading }: Reader) => {
  const text = withRoomToPage(
    theme.screenReader ? { ...whole, rows: Number.POSITIVE_INFINITY, isHidden: false } : whole,
  )
  const { id, lines, rows } = text
  const known = reading?.id === id && reading.verdictCharacters === text.verdictCharacters ? reading : undefined
  const firstEnd = endOfWindowFrom(text, 0)
  let end = known || text.use === 'log' ? lines.length : firstEnd
  for (let left = known?.charactersLeft ?? 0; left > 0 && end > firstEnd; end--)
    left -= countCharacters(lines[end - 1]!)
  if (end < lines.length) end = countUsedRows(lines.slice(0, end))
  const room = rows - (end < lines.length ? MARK_ROWS : 0)
  const hasReadWords = known?.hasReadWords || lines.length === 0 || (end === lines.length && !text.isHidden)
  const charactersAtTurn = known?.charactersAtTurn ?? 0
  const top = end <= room ? 0 : paragraphTopOf(text, end - room + topMarkOf(text).length, end, charactersAtTurn)
  return { text, top, end, hasReadWords, hasReadStage: known?.hasReadStage ?? false, charactersAtTurn }
}

const mark = (arrow: string, key: string, label: string): Line => [
  ...line(`${arrow} `, 'dim'),
  ...line(key, 'key'),
  ...line(` ${label}`, 'dim'),
]

const START_MARK = mark('↑', 'page up', 'for the start')

/** A title and the mark that points up, in one row if they fit. */
export const titleAboveRest = (title: Line, columns: number): readonly Line[] => {
  const inOneRow = [START_MARK, START_MARK.slice(0, -1)].map(form => [...title, ...line('  '), ...form])
  const fitting = inOneRow.find(row => lineWidth(row) <= columns)
  if (fitting) return [fitting]
  // Wrapping would strip the indent of a row that has been wrapped before.
  return [...(lineWidth(title) <= columns ? [title] : wrapToWidth(title, columns)), START_MARK]
}

export const wordsInView = (whole: PagedText, reader: Reader): readonly Line[] => {
  const { text, top, end, hasReadWords } = windowOf(whole, reader)
  return [
    // A log's title is about its end.
    ...(top === 0 ? [] : text.use === 'log' && end < text.lines.length ? [START_MARK] : topMarkOf(text)),
    ...text.lines.slice(top, end),
    ...(end < text.lines.length
      ? [mark('↓', hasReadWords || text.use === 'commentary' ? 'page down' : 'enter', 'for the rest')]
      : []),
    ...text.pinned,
  ]
}

/** How far a stage can scroll. Its last row always holds a mark, which points down or up. */
const lastTopOf = (height: number, rows: number): number => (height > rows ? height - rows + MARK_ROWS : 0)

export const stageTopOf = ({ stage }: PagedText, { reading }: Reader): number =>
  stage && reading?.stageId === stage.id ? Math.min(reading.stageTop, lastTopOf(stage.height, stage.rows)) : 0

export const stageInView = (lines: readonly Line[], rows: number, scrolledRows: number): readonly Line[] => {
  const height = countUsedRows(lines)
  if (height <= rows) return lines.slice(0, rows)
  const lastTop = lastTopOf(height, rows)
  const top = Math.min(scrolledRows, lastTop)
  return [
    ...lines.slice(top, top + rows - MARK_ROWS),
    top < lastTop ? mark('↓', 'page down', 'for the rest') : mark('↑', 'page up', 'for the top'),
  ]
}

/** Notes what is in view as read, and then turns both panes by a window. */
export const advanceReading = (whole: PagedText, reader: Reader, turn: -1 | 0 | 1 = 0): ReadingPosition => {
  const { text, top, end, hasReadWords, hasReadStage, charactersAtTurn } = windowOf(whole, reader)
  const { id, lines, stage, isHidden } = text
  const nextEnd =
    turn === 0 || isHidden ? end : turn > 0 ? endOfWindowFrom(text, end) : Math.max(top, endOfWindowFrom(text, 0))
  const stageTop = stageTopOf(text, reader)
  const lastTop = stage && !reader.theme.screenReader ? lastTopOf(stage.height, stage.rows) : 0
  return {
    id,
    verdictCharacters: text.verdictCharacters,
    charactersLeft: positionOf(lines, nextEnd),
    charactersAtTurn: nextEnd > end ? positionOf(lines, end) : charactersAtTurn,
    hasReadWords,
    stageId: stage?.id,
    stageTop: stage ? Math.max(0, Math.min(lastTop, stageTop + turn * (stage.rows - MARK_ROWS))) : 0,
    hasReadStage: !stage?.mustBeRead || stageTop >= lastTop || hasReadStage,
  }
}

/** The window while a notice covers part of it. It keeps its end, so that its marks still say what the keys do. */
export const wordsInFewerRows = (text: PagedText, reader: Reader, rows: number): readonly Line[] =>
  wordsInView({ ...text, rows }, { theme: reader.theme, reading: advanceReading(text, reader) })

export const hasUnread = (text: PagedText, reader: Reader): boolean => {
  const { hasReadWords, hasReadStage } = advanceReading(text, reader)
  return !hasReadWords || !hasReadStage || text.isPinnedCut === true
}

/** Whether enter shows more of the text, instead of what it usually does. */
export const readsOn = (text: PagedText, reader: Reader): boolean =>
  text.use !== 'commentary' && text.use !== 'log' && hasUnread(text, reader)
