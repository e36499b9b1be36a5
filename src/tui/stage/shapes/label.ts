import type { Label } from '../../../lab/panels/label.ts'
import type { Span } from '../../line.ts'
import { sanitizeLine } from '../../sanitize.ts'
import type { Theme } from '../../theme.ts'
import { stringWidth } from '../../width.ts'

/** Turns a label into a styled span. The text is sanitised, because it can come from a user's files. */
export const labelSpan = ({ text, tint = 'plain' }: Label): Span => ({ text: sanitizeLine(text), style: tint })

/**
 * A label on a filled background, at least `width` wide including a space at each end. If the label is dimmed or the
 * terminal has no colour, it gets brackets instead: `[text]`.
 */
export const labelChip = ({ text, tint = 'plain' }: Label, theme: Theme, width = 0): Span => {
  const clean = sanitizeLine(text)
  const padded = clean + ' '.repeat(Math.max(0, width - 2 - stringWidth(clean)))
  return theme.colour && tint !== 'dim'
    ? { text: ` ${padded} `, style: [tint, 'filled'] }
    : { text: `[${padded}]`, style: tint }
}
