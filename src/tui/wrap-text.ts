import { type Line, line, lineWidth, type TextSpan, takeColumns } from './line.ts'
import { stringWidth } from './width.ts'

/** By default, prose is wrapped no wider than this, however wide the screen is. */
export const MAX_PROSE_COLUMNS = 72

interface Word {
  readonly spans: readonly TextSpan[]
  readonly width: number
}

/** Splits a line into words at spaces. A word may have several styles. A newline becomes the marker 'line end'. */
const splitIntoWords = (spans: Line): (Word | 'line end')[] => {
  const words: (Word | 'line end')[] = []
  let current: TextSpan[] = []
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

const splitLongWord = (word: Word, width: number): Word[] => {
  if (word.width <= width) return [word]
  return word.spans.flatMap(span => {
    const parts: Word[] = []
    let rest = span.text
    while (rest !== '') {
      // A wide character does not fit in a row of one column. It is taken anyway, so that the loop advances.
      const [firstCharacter = rest] = rest
      const text = takeColumns(rest, width) || firstCharacter
      parts.push({ spans: [{ ...span, text }], width: stringWidth(text) })
      rest = rest.slice(text.length)
    }
    return parts
  })
}

/**
 * Whether the text is one span that fits and has no spaces or newlines to tidy. This is the fast path, because most
 * texts are a few words separated by single spaces.
 */
const needsNoWrapping = ([first, second]: Line, width: number): boolean =>
  first !== undefined &&
  second === undefined &&
  !/^$|^ | $| {2}|\n/.test(first.text) &&
  stringWidth(first.text) <= width

/**
 * Wraps prose at spaces, to the smaller of `columns` and `maxColumns`. The default `maxColumns` keeps prose readable on
 * a wide screen. Pass a larger value for text that may fill the whole row, such as a notice.
 */
export const wrapText = (prose: Line | string, columns: number, maxColumns = MAX_PROSE_COLUMNS): Line[] => {
  const width = Math.max(1, Math.min(columns, maxColumns))
  const spans = typeof prose === 'string' ? [{ text: prose }] : prose
  if (needsNoWrapping(spans, width)) return [spans]
  const lines: TextSpan[][] = [[]]
  let used = 0
  let needsSpace = false
  for (const entry of splitIntoWords(spans)) {
    if (entry === 'line end') {
      lines.push([])
      used = 0
      continue
    }
    for (const word of splitLongWord(entry, width)) {
      const current = lines.at(-1) ?? []
      needsSpace = used > 0
      if (needsSpace && used + 1 + word.width > width) {
        lines.push([...word.spans])
        used = word.width
        continue
      }
      if (needsSpace) current.push(spaceBetween(current.at(-1), word.spans[0]))
      current.push(...word.spans)
      used += word.width + (needsSpace ? 1 : 0)
    }
  }
  return lines
}

/** Creates the space between two words. It is styled only if the text on both sides has the same style. */
const spaceBetween = (before: TextSpan | undefined, after: TextSpan | undefined): TextSpan =>
  before?.style !== undefined && before.style === after?.style ? { text: ' ', style: before.style } : { text: ' ' }

/** Wraps text to fill the rest of each row after the indent, even beyond `MAX_PROSE_COLUMNS`. */
const wrapBesideIndent = (text: Line, columns: number, indent: number): Line[] =>
  wrapText(text, columns - indent, Number.POSITIVE_INFINITY)

/** Wraps text after `prefix`, which keeps its own styles. Later rows are indented by the prefix's width. */
export const wrapAfterPrefix = (prefix: Line, text: Line, columns: number): Line[] => {
  const indent = lineWidth(prefix)
  return wrapBesideIndent(text, columns, indent).map((row, index) => [
    ...(index === 0 ? prefix : line(' '.repeat(indent))),
    ...row,
  ])
}

/** Wraps text with a dim `marker`, such as a bullet or a time, before its first row. Later rows are indented. */
export const wrapWithHangingMarker = (marker: string, text: Line, columns: number, indent = marker.length): Line[] =>
  wrapBesideIndent(text, columns, indent).map((row, at) => [
    { text: at === 0 ? marker : ' '.repeat(indent), style: 'dim' },
    ...row,
  ])
