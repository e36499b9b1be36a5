import type { Page } from '../../course/lesson/page.ts'
import type { Line } from '../line.ts'
import { sanitizeLine } from '../plain.ts'
import { layoutOf } from '../screen/layout.ts'
import { stringWidth } from '../width.ts'
import { proseLines } from '../words/prose-lines.ts'

/** The room of a takeaway in a terminal of 80x24. */
const COLUMNS = 78
const { rows: ROWS } = layoutOf({ columns: 80, rows: 24 })

const linesOf = ({ title, blocks }: Page, columns: number, isRead = false): Line[] =>
  proseLines([{ kind: 'paragraph', text: [{ text: title, style: 'strong' }] }, ...blocks], columns, isRead)

/** Why a takeaway over the whole width does not fit a terminal of 80x24, and what to do about it. */
export const takeawayTroubles = (page: Page): readonly string[] => {
  const code = page.blocks.flatMap(block => (block.kind === 'code' ? block.lines.map(sanitizeLine) : []))
  const wide = code.find(line => stringWidth(line) > COLUMNS)
  if (wide !== undefined)
    return [
      `the line of code that begins "${wide.trim().slice(0, 24)}" needs ${stringWidth(wide)} columns in a terminal of 80x24, and there are ${COLUMNS}; break it in two`,
    ]
  const rows = linesOf(page, COLUMNS).length
  if (rows <= ROWS) return []
  return [
    `this page needs ${rows} rows in a terminal of 80x24, and there are ${ROWS}; shorten it, or move some words below "### More"`,
  ]
}
