import { type Line, type Span, takeColumns } from './line.ts'
import { stringWidth } from './width.ts'

/** Prose is never set wider than this, however wide the screen. */
export const PROSE_COLUMNS = 72

interface Word {
  readonly spans: readonly Span[]
  readonly width: number
}

/** Splits at blanks; a word may change its style inside. An empty word stands for a forced line end. */
const wordsOf = (spans: Line): (Word | 'line end')[] => {
  const words: (Word | 'line end')[] = []
  let current: Span[] = []
  const finish = (): void => {
    if (current.length > 0) {
      words.push({ spans: current, width: current.reduce((sum, { text }) => sum + stringWidth(text), 0) })
    }
    current = []
  }
  for (const span of spans) {
    for (const piece of span.text.split(/( +|\n)/)) {
      if (piece === '') continue
      if (piece === '\n') {
        finish()
        words.push('line end')
      } else if (piece.startsWith(' ')) finish()
      else current.push({ ...span, text: piece })
    }
  }
  finish()
  return words
}

/** Cuts a word that is wider than a line. */
const pieces = (word: Word, width: number): Word[] => {
  if (word.width <= width) return [word]
  return word.spans.flatMap(span => {
    const parts: Word[] = []
    let rest = span.text
    while (rest !== '') {
      const text = takeColumns(rest, width) || rest.slice(0, 2)
      parts.push({ spans: [{ ...span, text }], width: stringWidth(text) })
      rest = rest.slice(text.length)
    }
    return parts
  })
}

/** Most texts are a few words with single blanks between them. */
const fitsAsItIs = ([only, more]: Line, width: number): boolean =>
  only !== undefined && more === undefined && !/^$|^ | $| {2}|\n/.test(only.text) && stringWidth(only.text) <= width

/** Sets prose in lines of at most `columns`, ragged right, breaking at blanks. Only a notice may fill a row of any width. */
export const wrap = (prose: Line | string, columns: number, most = PROSE_COLUMNS): Line[] => {
  const width = Math.max(1, Math.min(columns, most))
  const spans = typeof prose === 'string' ? [{ text: prose }] : prose
  if (fitsAsItIs(spans, width)) return [spans]
  const lines: Span[][] = [[]]
  let used = 0
  let open = false
  for (const entry of wordsOf(spans)) {
    if (entry === 'line end') {
      lines.push([])
      used = 0
      continue
    }
    for (const word of pieces(entry, width)) {
      const current = lines.at(-1) ?? []
      open = used > 0
      if (open && used + 1 + word.width > width) {
        lines.push([...word.spans])
        used = word.width
        continue
      }
      if (open) current.push(blankBetween(current.at(-1), word.spans[0]))
      current.push(...word.spans)
      used += word.width + (open ? 1 : 0)
    }
  }
  return lines
}

/** The blank between two words belongs to their style only where both share it. */
const blankBetween = (before: Span | undefined, after: Span | undefined): Span =>
  before?.style !== undefined && before.style === after?.style ? { text: ' ', style: before.style } : { text: ' ' }
