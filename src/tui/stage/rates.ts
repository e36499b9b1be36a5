import type { LabRateChart, RateSeries } from '../../lab/definition/lab.ts'
import { resolveNodeSetLeniently } from '../../lab/language/node-set.ts'
import { MAX_CHART_INTERVALS } from '../../lab/run/rate-chart-counts.ts'
import type { RunView } from '../../lab/run/run-view.ts'
import type { LabSession } from '../../lab/session/session.ts'
import { verticalBarGlyphs } from '../glyphs.ts'
import { alignLeftAndRight, type Line, line, type TextSpan } from '../line.ts'
import type { Theme } from '../theme.ts'
import { stringWidth } from '../width.ts'

interface Series {
  readonly label: string
  readonly isBad: boolean
  /** The count for the whole run so far, not only for the intervals in `counts`. */
  readonly total: number
  /** The number of events in each of the latest intervals. The last interval is still in progress. */
  readonly counts: readonly number[]
  /** The counts of the learner's last try, by the index of their interval. */
  readonly lastTry?: ReadonlyMap<number, number> | undefined
}

/** The data of a chart that shows how many events happened in each interval of time. All series share one scale. */
export interface RateChartView {
  readonly intervalUs: number
  /** The exclusive end of the charted intervals, as an index from the start of the run. */
  readonly endInterval: number
  /** The lab's whole duration, in units of `intervalUs`. */
  readonly intervalsInFullRun: number
  readonly series: readonly Series[]
}

const FAILURE_MEASURES: readonly string[] = ['fail', 'unserved', 'lost']

const countsByInterval = (run: RunView, rate: RateSeries): ReadonlyMap<number, number> => {
  const nodes = rate.measure.of ? resolveNodeSetLeniently(rate.measure.of, run) : [...run.servers, ...run.clients]
  return new Map(
    run.rateChartCounts
      .get(rate)
      ?.map(({ interval, counts }) => [interval, nodes.reduce((sum, node) => sum + (counts.get(node) ?? 0), 0)]),
  )
}

export const rateChartViewOf = (
  session: LabSession,
  { rates, intervalUs }: LabRateChart,
  lastTry?: RunView,
): RateChartView => {
  const currentInterval = Math.floor(session.nowUs / intervalUs)
  const lastEventInterval = Math.max(0, ...rates.map(rate => session.rateChartCounts.get(rate)?.at(-1)?.interval ?? 0))
  // In a long idle period, stop scrolling once the last event has reached the middle of the chart, so that the event
  // stays in view.
  const lastShownInterval = Math.min(currentInterval, lastEventInterval + MAX_CHART_INTERVALS / 2)
  const endInterval = lastShownInterval + 1
  const first = Math.max(0, endInterval - MAX_CHART_INTERVALS)
  const series = rates.map((rate): Series => {
    const byInterval = countsByInterval(session, rate)
    const counts = Array.from({ length: endInterval - first }, (_, index) => byInterval.get(first + index) ?? 0)
    const isBad = FAILURE_MEASURES.includes(rate.measure.name)
    const total = session.measure(rate.measure) ?? 0
    return { label: rate.label, isBad, total, counts, lastTry: lastTry && countsByInterval(lastTry, rate) }
  })
  return { intervalUs, endInterval, intervalsInFullRun: Math.ceil(session.lab.untilUs / intervalUs), series }
}

const DESCRIBED_INTERVALS = 20

export const describeRates = ({ series, intervalUs }: RateChartView): readonly string[] =>
  series.map(
    ({ label, total, counts }) =>
      `${label}: ${total} in all; every ${intervalUs / 1e6} s: ${counts.slice(-DESCRIBED_INTERVALS).join(', ')}`,
  )

export const MAX_PLOT_ROWS = 5

/**
 * Trims a long idle period from the end of the series, so that scrolling stops when the last non-zero count is in the
 * middle of the chart. It keeps at least `width` intervals, and all intervals up to the lab's end time.
 */
const withoutIdleTail = (view: RateChartView, width: number): RateChartView => {
  const idle = Math.min(...view.series.map(({ counts }) => counts.length - 1 - counts.findLastIndex(Boolean)))
  const idlePastMiddle = idle - Math.floor(width / 2)
  const minEndInterval = Math.max(width, view.intervalsInFullRun)
  const excess = Math.min(idlePastMiddle, view.endInterval - minEndInterval)
  if (excess <= 0) return view
  const series = view.series.map(oneSeries => ({ ...oneSeries, counts: oneSeries.counts.slice(0, -excess) }))
  return { ...view, endInterval: view.endInterval - excess, series }
}

interface DrawnRateChart {
  readonly lines: readonly Line[]
  /** A short form, for when the chart does not fit: one screen row for each series, with its label and total. */
  readonly labelLines: readonly Line[]
}

export const drawRateChart = (view: RateChartView, width: number, height: number, theme: Theme): DrawnRateChart => {
  const { series, endInterval, intervalsInFullRun, intervalUs } = withoutIdleTail(view, width)
  const intervalsOnAxis = Math.min(width, MAX_CHART_INTERVALS, Math.max(intervalsInFullRun, endInterval))
  const first = Math.max(0, endInterval - intervalsOnAxis)
  const peak = Math.max(0, ...series.flatMap(({ counts }) => counts.slice(-intervalsOnAxis)))
  const rows = Math.max(1, Math.min(MAX_PLOT_ROWS, Math.floor((height - 1) / series.length) - 1))
  const blocks = verticalBarGlyphs(theme.unicode)
  const edge = (index: number): number => Math.round((index * width) / intervalsOnAxis)
  const lastTryOf = ({ lastTry }: Series): readonly number[] =>
    Array.from({ length: lastTry ? intervalsOnAxis : 0 }, (_, index) => lastTry?.get(first + index) ?? 0)
  const top = Math.max(1, peak, ...series.flatMap(lastTryOf))
  const rowOf = (oneSeries: Series, level: number): Line => {
    const [counts, earlier] = [oneSeries.counts.slice(-intervalsOnAxis), lastTryOf(oneSeries)]
    const eighthsOf = (count = 0): number => Math.max(0, Math.min(8, Math.ceil((count * rows * 8) / top) - level * 8))
    return Array.from({ length: Math.max(counts.length, earlier.length) }, (_, index): TextSpan => {
      const [eighths, columns] = [eighthsOf(counts[index]), edge(index + 1) - edge(index)]
      if (eighths === 0 && eighthsOf(earlier[index]) > 0)
        return { text: theme.glyph.shade.repeat(columns), style: 'dim' }
      // The unfinished interval is dimmed, so that it is not taken for a fall in the rate.
      const style = index === counts.length - 1 ? 'dim' : oneSeries.isBad ? 'bad' : 'accent'
      return { text: (blocks[eighths] ?? ' ').repeat(columns), style }
    })
  }
  const [from, to] = [`${(first * intervalUs) / 1e6} s `, ` ${((first + intervalsOnAxis) * intervalUs) / 1e6} s`]
  const scale = `peak ${Number(((peak * 1e6) / intervalUs).toPrecision(3))} a second`
  const totalOf = ({ total }: Series): string => `${total} in all`
  // The peak rate is printed above the series that reaches it or, if there is no room, on the axis.
  const highest = series.find(
    oneSeries =>
      peak > 0 &&
      oneSeries.counts.slice(-intervalsOnAxis).includes(peak) &&
      stringWidth(`${oneSeries.label} ${scale}, ${totalOf(oneSeries)}`) <= width,
  )
  const legend = series.some(({ lastTry }) => lastTry) ? ` ${theme.glyph.shade} your last try ` : ''
  const middle = peak === 0 || highest ? legend : ` ${scale} `
  const rule = theme.glyph.horizontal.repeat(Math.max(0, width - from.length - to.length - middle.length))
  const half = Math.floor(rule.length / 2)
  const labelOf = (oneSeries: Series): Line =>
    alignLeftAndRight(
      line(oneSeries.label),
      [...(oneSeries === highest ? line(`${scale}, `, 'dim') : []), ...line(totalOf(oneSeries), 'strong')],
      width,
      theme,
    )
  const plots = series.flatMap(oneSeries => [
    labelOf(oneSeries),
    ...Array.from({ length: rows }, (_, row) => rowOf(oneSeries, rows - 1 - row)),
  ])
  const axis = line(`${from}${rule.slice(0, half)}${middle}${rule.slice(half)}${to}`, 'dim')
  return { lines: [...plots, axis], labelLines: series.map(labelOf) }
}
