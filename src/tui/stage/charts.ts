import { sum } from '../../kernel/sum.ts'
import type { LabBarChart, LabChart, LabTableChart } from '../../lab/definition/lab.ts'
import type { MeasureExpression } from '../../lab/language/measure-expression.ts'
import { formatQuantity } from '../../lab/panels/format-quantity.ts'
import type { RunView } from '../../lab/run/run-view.ts'
import type { LabSession } from '../../lab/session/session.ts'
import { PARTIAL_BLOCKS } from '../glyphs.ts'
import { alignLeftAndRight, blankLine, type Line, line } from '../line.ts'
import type { Theme } from '../theme.ts'
import { padEndToWidth, padStartToWidth, stringWidth } from '../width.ts'
import type { Panel } from './panel.ts'
import { describeRates, drawRateChart, MAX_PLOT_ROWS, type RateChartView, rateChartViewOf } from './rates.ts'
import { drawPanelHeading } from './story-rows.ts'

/** `value` is null if there is nothing to measure yet. */
export interface ChartBar {
  readonly label: string
  readonly value: number | null
  readonly valueText: string
}

/** A row of column headers, followed by the data rows. The first column holds the rows' names. */
type Table = readonly (readonly string[])[]

/** `bars` is empty if `table` or `rates` (counts over time) is set. */
export interface ChartView {
  readonly title: string
  readonly bars: readonly ChartBar[]
  /** The value of a full-width bar (default: the largest value). */
  readonly max?: number
  readonly table?: Table
  readonly rates?: RateChartView
}

const tableOfRun = (session: LabSession, table: LabTableChart): Table => {
  const cell = (selector: MeasureExpression, column: number): string => {
    const value = session.measure(selector)
    return value === null ? '' : formatQuantity(value, table.columns[column]?.unit ?? 'count')
  }
  return [
    ['', ...table.columns.map(({ label }) => label)],
    ...table.rows.map(({ label, measures }) => [label, ...measures.map(cell)]),
  ]
}

export const describeChartsForScreenReader = (charts: readonly ChartView[]): readonly string[] =>
  charts.flatMap(({ bars, rates, table: [heads = [], ...rows] = [] }) => [
    ...(rates ? describeRates(rates) : []),
    ...bars.map(({ label, valueText }) => `${label}: ${valueText}`),
    ...rows.map(
      ([name, ...cells]) => `${name}: ${cells.map((cell, column) => `${heads[column + 1]} ${cell}`).join(', ')}`,
    ),
  ])

/** Empty `ids` select the lab's default charts, which are those without an id. */
export const chartsOfRun = (
  session: LabSession,
  ids: readonly string[] = [],
  lastTry?: RunView,
): readonly ChartView[] =>
  session.lab.charts
    .filter(({ id }) => (id === null ? ids.length === 0 : ids.includes(id)))
    .map(chart => chartViewOf(session, chart, lastTry))

const chartViewOf = (session: LabSession, chart: LabChart, lastTry: RunView | undefined): ChartView => {
  if (chart.kind === 'table') return { title: chart.title, bars: [], table: tableOfRun(session, chart) }
  if (chart.kind === 'rates') return { title: chart.title, bars: [], rates: rateChartViewOf(session, chart, lastTry) }
  return barsOf(session, chart)
}

const barsOf = (session: LabSession, { title, unit, bars }: LabBarChart): ChartView => ({
  title,
  bars: bars.map(({ label, quantity }) => {
    const value = typeof quantity === 'number' ? quantity : session.measure(quantity)
    return { label, value, valueText: value === null ? 'nothing yet' : formatQuantity(value, unit) }
  }),
})

const tableLines = (table: Table, width: number): readonly Line[] => {
  const widths = (table[0] ?? []).map((_, column) => Math.max(...table.map(row => stringWidth(row[column] ?? ''))))
  const room = width - (widths[0] ?? 0)
  const gap = Math.floor((room - sum(widths.slice(1))) / Math.max(1, widths.length - 1))
  return table.map((row, index) =>
    row.map((text, column) =>
      column === 0
        ? { text: padEndToWidth(text, widths[0] ?? 0) }
        : { text: padStartToWidth(text, (widths[column] ?? 0) + gap), style: index === 0 ? 'dim' : 'strong' },
    ),
  )
}

/** `max` is `width` columns long. Any value above zero is visible, however small. */
export const barText = (
  value: number,
  max: number,
  width: number,
  { glyph, unicode }: Pick<Theme, 'glyph' | 'unicode'>,
): string => {
  const eighths = max === 0 ? 0 : Math.round((value / max) * width * 8)
  const rest = unicode ? (PARTIAL_BLOCKS[eighths % 8] ?? '').trim() : ''
  const text = `${glyph.block.repeat(Math.floor(eighths / 8))}${rest}`
  return text === '' && value > 0 ? (unicode ? '▏' : '|') : text
}

/**
 * A chart that does not fit is skipped, but the top one, unless it is a table, is reduced to its labels and values so
 * that the panel is not empty.
 */
export const drawCharts = (
  charts: readonly ChartView[],
  statusText: string,
  width: number,
  height: number,
  theme: Theme,
): Line[] => {
  const rows: Line[] = []
  for (const { title, bars, rates, max = Math.max(...bars.map(({ value }) => value ?? 0)), table = [] } of charts) {
    const heading = drawPanelHeading(title, rows.length === 0 ? statusText : '', width, theme)
    const labelledBars = bars.map(({ label, value, valueText }) => ({
      label: alignLeftAndRight(line(label), line(valueText, 'strong'), width, theme),
      bar: line(barText(value ?? 0, max, width, theme), 'accent'),
    }))
    const ratePlots = rates && drawRateChart(rates, width, height - rows.length - 1, theme)
    const chartLines = [
      heading,
      ...labelledBars.flatMap(({ label, bar }) => [label, bar]),
      ...tableLines(table, width),
      ...(ratePlots?.lines ?? []),
    ]
    const labelLines = ratePlots?.labelLines ?? labelledBars.map(({ label }) => label)
    const showsLabelsIfTooTall = rows.length === 0 && table.length === 0
    if (rows.length + chartLines.length <= height) rows.push(...chartLines, blankLine)
    else if (showsLabelsIfTooTall) rows.push(heading, ...labelLines, blankLine)
  }
  return [...rows, ...Array.from({ length: Math.max(0, height - rows.length) }, () => blankLine)].slice(0, height)
}

/** The height of one item, including its label. */
interface ChartItemRows {
  readonly bar: number
  readonly rate: number
}

const LABEL_ROWS = 1
const BAR_ROWS = 1
const MIN_PLOT_ROWS = 1

/** The heights when space is short. A bar chart then shows only the labels and values, without the bars. */
const MIN_ITEM_ROWS: ChartItemRows = { bar: LABEL_ROWS, rate: LABEL_ROWS + MIN_PLOT_ROWS }
const MAX_ITEM_ROWS: ChartItemRows = { bar: LABEL_ROWS + BAR_ROWS, rate: LABEL_ROWS + MAX_PLOT_ROWS }
const HEADING_ROWS = 1
const TIME_AXIS_ROWS = 1

const chartHeight = ({ bars, table = [], rates }: ChartView, itemRows: ChartItemRows): number => {
  const rateRows = rates ? rates.series.length * itemRows.rate + TIME_AXIS_ROWS : 0
  return HEADING_ROWS + bars.length * itemRows.bar + table.length + rateRows
}

/** Any wider, and it is hard to match a label to its number. */
const MAX_CHART_WIDTH = 80

/** The top heading ends with `statusText`, such as "now 1.5 s". */
export const chartsPanel = (charts: readonly ChartView[], statusText: string): Panel => ({
  heightRange: () => {
    const blankRowsBetween = charts.length - 1
    return {
      min: charts[0] ? chartHeight(charts[0], MIN_ITEM_ROWS) : 0,
      max: sum(charts.map(chart => chartHeight(chart, MAX_ITEM_ROWS))) + blankRowsBetween,
    }
  },
  draw: (width, height, theme) => drawCharts(charts, statusText, Math.min(width, MAX_CHART_WIDTH), height, theme),
  describe: () => describeChartsForScreenReader(charts).map(text => line(text)),
})
