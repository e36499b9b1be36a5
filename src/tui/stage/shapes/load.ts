import { formatUsAsSeconds } from '../../../kernel/time.ts'
import type { Arrivals, LoadShape } from '../../../lab/panels/shapes/load.ts'
import { Canvas } from '../../canvas.ts'
import { verticalBarGlyphs } from '../../glyphs.ts'
import { alignLeftAndRight, type Line, line } from '../../line.ts'
import type { Theme } from '../../theme.ts'
import type { Panel } from '../panel.ts'

/** The totals above the plot, and the time axis below it. */
const FIXED_ROWS = 2
const PLOT_ROWS = { min: 3, narrow: 5, wide: 8 }
const MIN_WIDE_COLUMNS = 60
const MAX_WIDTH = 107
const DESCRIBED_INTERVALS = 12

const sizeOf = ({ accepted, dropped }: Arrivals): number => accepted + dropped
const droppedGlyph = ({ colour, unicode, glyph }: Theme): string => (unicode ? (colour ? '■' : '▒') : glyph.bad)
const lastTryGlyph = ({ colour, glyph }: Theme): string => (colour ? glyph.shade : glyph.dot)

/** A column that covers several intervals shows the busiest, so that a height means the same on any axis. */
const columnsOf = (arrivals: LoadShape['arrivals'], shape: LoadShape, width: number): ReadonlyMap<number, Arrivals> => {
  const edge = (interval: number): number => Math.floor((interval * shape.intervalUs * width) / shape.axisUs)
  const columns = new Map<number, Arrivals>()
  for (const [interval, counts] of [...arrivals].sort(([, a], [, b]) => sizeOf(a) - sizeOf(b)))
    for (let x = edge(interval); x < Math.max(edge(interval) + 1, edge(interval + 1)); x++) columns.set(x, counts)
  return columns
}

/** Turns a count into rows. The room gets whole rows, because a cell can have only one colour. */
const scaleOf = ({ max, room = 0 }: LoadShape, rows: number): ((count: number) => number) => {
  if (room === 0 || room >= max) return count => (count * rows) / Math.max(max, room)
  const roomRows = Math.max(1, Math.min(rows - 1, Math.round((rows * room) / max)))
  return count =>
    count <= room ? (count * roomRows) / room : roomRows + ((count - room) * (rows - roomRows)) / (max - room)
}

const totalsLine = ({ total }: LoadShape, width: number, theme: Theme): Line =>
  alignLeftAndRight(
    line(`${sizeOf(total)} ${sizeOf(total) === 1 ? 'request' : 'requests'}`, 'strong'),
    [
      { text: theme.colour && theme.unicode ? '■' : theme.glyph.block, style: 'ok' },
      { text: ` ${total.accepted} accepted  ` },
      { text: droppedGlyph(theme), style: 'bad' },
      { text: ` ${total.dropped} dropped` },
    ],
    width,
    theme,
  )

const drawAxis = (canvas: Canvas, { axisUs, outages }: LoadShape, left: number, { glyph }: Theme): void => {
  const [y, width] = [canvas.height - 1, canvas.width - left]
  const xOf = (us: number): number => left + Math.round((Math.min(us, axisUs) * width) / axisUs)
  const end = ` ${axisUs / 1e6} s`
  canvas.text(left, y, glyph.horizontal.repeat(Math.max(0, width)), 'dim')
  canvas.text(left - '0 s '.length, y, '0 s', 'dim')
  for (const { fromUs, toUs } of outages) {
    const length = xOf(toUs) - xOf(fromUs)
    canvas.text(xOf(fromUs), y, glyph.heavy.repeat(length), 'bad')
    if (length >= 8) canvas.text(xOf(fromUs) + Math.floor(length / 2) - 3, y, ' down ', 'bad')
  }
  canvas.text(canvas.width - end.length, y, end, 'dim')
}

const drawPlot = (shape: LoadShape, width: number, rows: number, theme: Theme): readonly Line[] => {
  const { max, room, lastTry } = shape
  const canvas = new Canvas(width, rows + 1, theme)
  const roomLabel = room === undefined ? '' : `room ${room}`
  const left = Math.max(roomLabel.length, `${max}`.length, '0 s'.length) + 1
  const scale = scaleOf(shape, rows)
  const blocks = verticalBarGlyphs(theme.unicode)
  if (max > (room ?? 0)) canvas.text(0, 0, `${max}`.padStart(left - 1), 'dim')
  if (room !== undefined) {
    canvas.text(0, rows - scale(room), `${roomLabel} `)
    canvas.text(left, rows - scale(room), (theme.unicode ? '▔' : '-').repeat(Math.max(0, width - left)), 'dim')
  }
  if (lastTry !== undefined) {
    for (const [x, counts] of columnsOf(lastTry, shape, width - left))
      for (let level = 0; level < scale(sizeOf(counts)); level++)
        canvas.text(left + x, rows - 1 - level, lastTryGlyph(theme), 'dim')
    canvas.text(width - ' ░ your last try'.length, 0, ` ${lastTryGlyph(theme)} your last try`, 'dim')
  }
  for (const [x, counts] of columnsOf(shape.arrivals, shape, width - left)) {
    const top = scale(sizeOf(counts))
    for (let level = 0; level < top; level++) {
      const filled = Math.min(1, top - level)
      const isAccepted = scale(counts.accepted) >= level + filled / 2
      const block = theme.unicode ? (blocks[Math.ceil(filled * 8)] ?? '') : theme.glyph.block
      const text = isAccepted || (theme.colour && theme.unicode) ? block : droppedGlyph(theme)
      canvas.text(left + x, rows - 1 - level, text, isAccepted ? 'ok' : 'bad')
    }
  }
  drawAxis(canvas, shape, left, theme)
  return canvas.lines()
}

const describe = ({ arrivals, total, room, outages, intervalUs }: LoadShape): readonly string[] => {
  const seconds = (us: number): string => `${formatUsAsSeconds(us, 1)} s`
  const busiest = [...arrivals]
    .sort(([, a], [, b]) => sizeOf(b) - sizeOf(a))
    .slice(0, DESCRIBED_INTERVALS)
    .sort(([a], [b]) => a - b)
    .map(([interval, counts]) => `${sizeOf(counts)} at ${seconds(interval * intervalUs)}`)
  return [
    ...(room === undefined ? [] : [`The server has room for ${room} requests.`]),
    ...outages.map(({ fromUs, toUs }) => `It is down from ${seconds(fromUs)} to ${seconds(toUs)}.`),
    `Requests: ${sizeOf(total)}, of which ${total.accepted} accepted and ${total.dropped} dropped.`,
    ...(busiest.length === 0 ? [] : [`Busiest moments: ${busiest.join(', ')}.`]),
  ]
}

export const loadPanel = (shape: LoadShape): Panel => ({
  heightRange: width => ({
    min: FIXED_ROWS + PLOT_ROWS.min,
    max: FIXED_ROWS + (width < MIN_WIDE_COLUMNS ? PLOT_ROWS.narrow : PLOT_ROWS.wide),
  }),
  draw: (stageWidth, height, theme) => {
    const width = Math.min(stageWidth, MAX_WIDTH)
    const plot = drawPlot(shape, width, Math.max(PLOT_ROWS.min, height - FIXED_ROWS), theme)
    return [totalsLine(shape, width, theme), ...plot].slice(0, height)
  },
  describe: () => describe(shape).map(text => line(text)),
})
