import type { TintedLabel } from '../../../lab/panels/label.ts'
import { plainText, type TextSpan } from '../../line.ts'
import { sanitizeLine } from '../../sanitize.ts'
import type { Theme } from '../../theme.ts'
import { stringWidth } from '../../width.ts'
import { wrapText } from '../../wrap-text.ts'

/** Turns a label into a styled span. The text is sanitised, because it can come from a user's files. */
export const textSpanOfLabel = ({ text, tint = 'plain' }: TintedLabel): TextSpan => ({
  text: sanitizeLine(text),
  style: tint,
})

/**
 * Sanitises a label's text and wraps it to `width`. Each resulting line is returned with the label's tint. An empty
 * label still takes a line.
 */
export const wrapLabel = ({ text, tint }: TintedLabel, width: number): readonly TintedLabel[] =>
  text === '' ? [{ text, tint }] : wrapText(sanitizeLine(text), width).map(row => ({ text: plainText(row), tint }))

/**
 * Draws a label as a chip: text on a filled background, with a space at each end, and at least `width` wide in all. If
 * the label is dimmed or struck out, or the terminal has no colour, it gets brackets instead: `[text]`.
 */
export const chipOfLabel = ({ text, tint = 'plain' }: TintedLabel, theme: Theme, width = 0): TextSpan => {
  const clean = sanitizeLine(text)
  const padded = clean + ' '.repeat(Math.max(0, width - 2 - stringWidth(clean)))
  return theme.colour && tint !== 'dim' && tint !== 'struck'
    ? { text: ` ${padded} `, style: [tint, 'filled'] }
    : { text: `[${padded}]`, style: tint }
}
