import { sum } from '../../kernel/sum.ts'
import { type Line, line, plainText } from '../line.ts'
import { countUsedRows } from '../prose/line-blocks.ts'
import type { Theme } from '../theme.ts'

/** Words that may be taller than their pane. Enter pages through them before it does anything else. */
export interface PagedText {
  /** Differs whenever there is something new to read from the top, such as another page or an answer's reasons. */
  readonly id: string
  readonly lines: readonly Line[]
  /** Stays in view under the lines, such as a verdict. It is paged with them if it would leave them no room. */
  readonly pinned?: readonly Line[]
  readonly rows: number
  /** Set while another view, such as the picture on a small screen, has the words' place. */
  readonly isHidden?: boolean
  /** Set if that view has room for only the start of what is pinned. */
  readonly hidesNews?: boolean
  /**
   * A `question` takes no answer until it has been read. An `article` also scrolls with the arrows. A `commentary`
   * stands beside a run that is playing, and leaves enter to that.
   */
  readonly use?: 'question' | 'article' | 'commentary'
  readonly stage?: ScrolledStage
}

export interface PagedView {
  readonly text: PagedText
  /** The width of the words. */
  readonly columns: number
  drawStage?(top: number): readonly Line[]
}

interface ScrolledStage {
  /** A picture stays scrolled for as long as this stays the same. */
  readonly id: string
  readonly height: number
  readonly rows: number
  /** Whether enter pages through it too, as it does through the code that a question asks about. */
  readonly mustBeRead?: boolean
}

/** How far the learner has come in a `PagedText`. */
export interface Reading {
  readonly id: string
  /** Counts what is below the window. Unlike a row's number, this still holds after the text is wrapped anew. */
  readonly charactersLeft: number
  /** Counts from the first line that the last turn forward brought into view. */
  readonly charactersAtTurn: number
  readonly hasReadWords: boolean
  readonly stageId: string | undefined
  readonly stageTop: number
  readonly hasReadStage: boolean
}

interface Reader {
  readonly theme: Theme
  readonly reading?: Reading | undefined
}

/** One line between the marks for more above and more below. */
const MIN_WINDOW_ROWS = 3

const countCharacters = (row: Line): number => plainText(row).replace(/\s/g, '').length

const isBlank = (row: Line): boolean => countCharacters(row) === 0

const withRoomToPage = (text: PagedText): PagedText & { readonly pinned: readonly Line[] } => {
  const { id, pinned = [], rows } = text
  const lines = text.lines.length + pinned.length <= rows ? text.lines : text.lines.slice(0, countUsedRows(text.lines))
  return rows - pinned.length >= Math.min(MIN_WINDOW_ROWS, lines.length)
    ? { ...text, lines, pinned, rows: rows - pinned.length }
    : {
        ...text,
        id: text.use === 'question' ? id : `${id} ${sum(pinned.map(countCharacters))}`,
        lines: [...lines, ...pinned],
        pinned: [],
      }
}

/** The index after the last line of a window that begins at `start`. It ends with a paragraph, if one ends in it. */
const endOfWindowFrom = ({ lines, rows }: PagedText, start: number): number => {
  const top =
    start &&
    Math.max(
      start,
      lines.findIndex((row, index) => index >= start && !isBlank(row)),
    )
  const limit = top + rows - Number(top > 0)
  if (limit >= lines.length) return lines.length
  const gap = lines.slice(0, limit).findLastIndex(isBlank)
  return gap >= top + rows / 2 ? gap : Math.max(top + 1, limit - 1)
}

/** Moves `top` past the short tail of a paragraph, unless the learner has turned the page in order to read it. */
const paragraphTopOf = (
  { lines, rows, use }: PagedText,
  top: number,
  end: number,
  charactersAtTurn: number,
): number => {
  const start = lines.findIndex((row, index) => index >= top && !isBlank(row) && isBlank(lines[index - 1]!))
  if (use === 'question' || start < 0 || start >= end || start - top > Math.max(rows / 2, MIN_WINDOW_ROWS)) return top
  const charactersFrom = (index: number): number => sum(lines.slice(index).map(countCharacters))
  return charactersFrom(start) < charactersAtTurn && charactersAtTurn <= charactersFrom(top) ? top : start
}

/** The window holds on to its last line, so that the start of the text gives way when a verdict needs rows. */
const windowOf = (whole: PagedText, { theme, reading }: Reader) => {
  const text = withRoomToPage(
    theme.screenReader ? { ...whole, rows: Number.POSITIVE_INFINITY, isHidden: false } : whole,
  )
  const { id, lines, rows } = text
  const known = reading?.id === id ? reading : undefined
  const firstEnd = endOfWindowFrom(text, 0)
  let end = known ? lines.length : firstEnd
  for (let left = known?.charactersLeft ?? 0; left > 0 && end > firstEnd; end--)
    left -= countCharacters(lines[end - 1]!)
  if (end < lines.length) end = countUsedRows(lines.slice(0, end))
  const room = rows - Number(end < lines.length)
  const hasReadWords = known?.hasReadWords || lines.length === 0 || (end === lines.length && !text.isHidden)
  const charactersAtTurn = known?.charactersAtTurn ?? 0
  const top = end <= room ? 0 : paragraphTopOf(text, end - room + 1, end, charactersAtTurn)
  return { text, top, end, hasReadWords, charactersAtTurn }
}

const mark = (arrow: string, key: string, label: string): Line => [
  ...line(`${arrow} `, 'dim'),
  ...line(key, 'key'),
  ...line(` ${label}`, 'dim'),
]

export const wordsInView = (whole: PagedText, reader: Reader): readonly Line[] => {
  const { text, top, end, hasReadWords } = windowOf(whole, reader)
  return [
    ...(top > 0 ? [mark('↑', 'page up', 'for the start')] : []),
    ...text.lines.slice(top, end),
    ...(end < text.lines.length
      ? [mark('↓', hasReadWords || text.use === 'commentary' ? 'page down' : 'enter', 'for the rest')]
      : []),
    ...text.pinned,
  ]
}

/** A stage that scrolls gives its last row to saying so. */
const lastTopOf = (height: number, rows: number): number => (height > rows ? height - rows + 1 : 0)

export const stageTopOf = ({ stage }: PagedText, { reading }: Reader): number =>
  stage && reading?.stageId === stage.id ? Math.min(reading.stageTop, lastTopOf(stage.height, stage.rows)) : 0

export const stageInView = (lines: readonly Line[], rows: number, scrolledRows: number): readonly Line[] => {
  const height = countUsedRows(lines)
  if (height <= rows) return lines.slice(0, rows)
  const lastTop = lastTopOf(height, rows)
  const top = Math.min(scrolledRows, lastTop)
  return [
    ...lines.slice(top, top + rows - 1),
    top < lastTop ? mark('↓', 'page down', 'for the rest') : mark('↑', 'page up', 'for the top'),
  ]
}

/** Notes what is in view as read, and then turns both panes by a window. */
export const readingOf = (whole: PagedText, reader: Reader, turn: -1 | 0 | 1 = 0): Reading => {
  const { text, top, end, hasReadWords, charactersAtTurn } = windowOf(whole, reader)
  const { id, lines, stage, isHidden } = text
  const nextEnd =
    turn === 0 || isHidden ? end : turn > 0 ? endOfWindowFrom(text, end) : Math.max(top, endOfWindowFrom(text, 0))
  const stageTop = stageTopOf(text, reader)
  const lastTop = stage && !reader.theme.screenReader ? lastTopOf(stage.height, stage.rows) : 0
  return {
    id,
    charactersLeft: sum(lines.slice(nextEnd).map(countCharacters)),
    charactersAtTurn: nextEnd > end ? sum(lines.slice(end).map(countCharacters)) : charactersAtTurn,
    hasReadWords,
    stageId: stage?.id,
    stageTop: stage ? Math.max(0, Math.min(lastTop, stageTop + turn * (stage.rows - 1))) : 0,
    hasReadStage:
      !stage?.mustBeRead || stageTop >= lastTop || (reader.reading?.id === id && reader.reading.hasReadStage),
  }
}

export const hasUnread = (text: PagedText, reader: Reader): boolean => {
  const { hasReadWords, hasReadStage } = readingOf(text, reader)
  return !hasReadWords || !hasReadStage || text.hidesNews === true
}

/** Whether enter shows more of the text, instead of what it usually does. */
export const readsOn = (text: PagedText, reader: Reader): boolean =>
  text.use !== 'commentary' && hasUnread(text, reader)
