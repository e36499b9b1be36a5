import type { TintedLabel } from '../../../lab/panels/label.ts'
import { plainText, type TextSpan } from '../../line.ts'
import { sanitizeLine } from '../../sanitize.ts'
import type { Theme } from '../../theme.ts'
import { stringWidth } from '../../width.ts'
import { wrapText } from '../../wrap-text.ts'

/** The text is sanitised, because it can come from a user's files. */
export const textSpanOfLabel = ({ text, tint = 'plain' }: TintedLabel): TextSpan => ({
  text: sanitizeLine(text),
  style: tint,
})

/** An empty label still takes a line. */
export const wrapLabel = ({ text, tint }: TintedLabel, width: number): readonly TintedLabel[] =>
  text === '' ? [{ text, tint }] : wrapText(sanitizeLine(text), width).map(row => ({ text: plainText(row), tint }))

/** A chip is text on a filled background, or else in brackets. It is at least `width` wide. */
export const chipOfLabel = ({ text, tint = 'plain' }: TintedLabel, theme: Theme, width = 0): TextSpan => {
  const clean = sanitizeLine(text)
  const padded = clean + ' '.repeat(Math.max(0, width - 2 - stringWidth(clean)))
  return theme.colour && tint !== 'dim' && tint !== 'struck'
    ? { text: ` ${padded} `, style: [tint, 'filled'] }
    : { text: `[${padded}]`, style: tint }
}
