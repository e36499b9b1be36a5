import type { Evidence } from '../../course/incidents/evidence.ts'
import { type Outage, ROUND_MS } from '../../course/incidents/outage.ts'
import { SLOW_MS, TROUBLES } from '../../course/incidents/telemetry.ts'
import { bars } from '../glyphs.ts'
import { blankLine, type Line, line, lineWidth, type Span } from '../line.ts'
import type { Layout } from '../screen/layout.ts'
import type { Theme } from '../theme.ts'
import { wrap } from '../wrap.ts'

const LABEL = 16
const ROUND_S = ROUND_MS / 1000

/** What customers suffer, second by second: this round, and the one before the latest remedy. */
export const drawDashboard = (
  { requests, nowMs }: Outage,
  shownMs: number,
  { isRead, unicode }: Theme,
): readonly Line[] => {
  const firstS = Math.max(0, nowMs / 1000 - 2 * ROUND_S)
  const isFirst = nowMs === ROUND_MS
  // The bank may charge again after the customer has left. That must not change a second that is already drawn.
  const noticed = requests.flatMap(({ atMs, troubles, appliedMs }) =>
    troubles.map(trouble => ({
      trouble,
      atMs: trouble === 'charged again' ? Math.max(atMs, appliedMs[1] ?? 0) : atMs,
    })),
  )
  const seconds = Array.from({ length: Math.floor(shownMs / 1000) - firstS }, (_, index) =>
    noticed.filter(({ atMs }) => Math.floor(atMs / 1000) === firstS + index).map(({ trouble }) => trouble),
  )
  const cell = (count: number, index: number): Span[] => [
    { text: index === ROUND_S ? '│' : isFirst && index > 0 ? ' ' : '', style: 'accent' },
    count === 0
      ? { text: '·', style: 'old' }
      : { text: bars(unicode)[Math.min(8, count + 3)] ?? '', style: ['bad', 'strong'] },
  ]
  const rows = TROUBLES.map((trouble): Line => {
    const counts = seconds.map(all => all.filter(one => one === trouble).length)
    const last = counts.findLastIndex(count => count > 0)
    const first = counts.findIndex(count => count > 0)
    const total = counts.reduce((sum, count) => sum + count, 0)
    const when = `${total} from ${firstS + first} s on, last seen at ${firstS + last} s`
    if (isRead) return line(`${trouble}: ${last < 0 ? 'none' : when}`)
    return [{ text: trouble.padEnd(LABEL), style: last < 0 ? 'old' : 'plain' }, ...counts.flatMap(cell)]
  })
  const axis = `${firstS} s`.padEnd(ROUND_S) + (isFirst ? '' : '↑ change').padEnd(isFirst ? 9 : 11)
  return [
    line('Dashboard: bad requests in each second', 'title'),
    ...rows,
    line(`${' '.repeat(LABEL)}${axis}${nowMs / 1000} s`, 'old'),
  ]
}

/** How the shop is built. It does not show what state anything is in. */
export const drawShop = (dbs: readonly string[]): readonly Line[] => [
  [{ text: 'carts'.padEnd(10) }, { text: `web → ${dbs.join(' ')}`, style: 'accent' }],
  [{ text: 'payments'.padEnd(10) }, { text: 'pay → bank', style: 'accent' }],
  line('web asks the dbs in turn. Each db answers from', 'old'),
  line('its own copy and passes writes to the others.', 'old'),
  line(`Slow: a cart over ${SLOW_MS.cart} ms, a payment over ${SLOW_MS.payment / 1000} s.`, 'old'),
]

export const drawEvidence = ({ title, head, rows, legend }: Evidence, layout: Layout): readonly Line[] => {
  const below = wrap(line(legend, 'old'), layout.stageColumns)
  const room = layout.rows - below.length - (head ? 2 : 1)
  const shown: Evidence['rows'] =
    rows.length > room ? [...rows.slice(0, room - 1), { text: `and ${rows.length - room + 1} more lines` }] : rows
  const facts = [
    line(title, 'title'),
    line(head ?? '', 'old'),
    ...shown.map(({ text, odd }) => line(text, odd ? 'unknown' : 'plain')),
  ]
  const all = [...facts, blankLine, ...below]
  return all.length <= layout.rows ? all : all.filter(row => lineWidth(row) > 0)
}
