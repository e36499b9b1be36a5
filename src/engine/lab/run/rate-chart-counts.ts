import type { NodeId } from '../../kernel/ids.ts'
import type { TraceEvent } from '../../kernel/trace.ts'
import type { LabChart, RateSeries } from '../definition/lab.ts'

/** `interval` is an index, from 0. */
interface IntervalCounts {
  readonly interval: number
  readonly counts: ReadonlyMap<NodeId, number>
}

/** The latest non-empty intervals of each series, oldest first. */
export type RateChartCounts = ReadonlyMap<RateSeries, readonly IntervalCounts[]>

/** A rate chart has one column per time interval, and shows at most this many. */
export const MAX_CHART_INTERVALS = 200

const completedWith =
  (...outcomes: readonly string[]) =>
  ({ effects }: TraceEvent): readonly NodeId[] =>
    effects.flatMap(effect => (effect.type === 'completed' && outcomes.includes(effect.outcome) ? effect.node : []))

/** Each function returns the nodes whose count goes up by 1: `['n1', 'n1']` if n1 sends two messages in the event. */
export const RATE_CHART_MEASURES: { readonly [measure: string]: (event: TraceEvent) => readonly NodeId[] } = {
  // An operation at a paused or busy client has a second `invoke` event, with `waited` set, which must not count.
  operations: ({ cause }) => (cause.type === 'invoke' && cause.waited !== true ? [cause.node] : []),
  ok: completedWith('ok'),
  fail: completedWith('fail'),
  unserved: completedWith('fail', 'unknown'),
  // Requests from servers count too.
  calls: ({ cause }) => (cause.type === 'deliver' && cause.message.info.purpose === 'request' ? [cause.node] : []),
  // Sent and lost messages count at their sender.
  messages: ({ effects }) => effects.flatMap(effect => (effect.type === 'sent' ? effect.message.from : [])),
  lost: ({ effects }) => effects.flatMap(effect => (effect.type === 'lost' ? effect.message.from : [])),
}

/** Returns `before` itself if no series matches. */
export const countEventInRateCharts = (
  before: RateChartCounts,
  charts: readonly LabChart[],
  event: TraceEvent,
): RateChartCounts => {
  let rateCounts = before
  for (const { rates, intervalUs } of charts.filter(chart => chart.kind === 'rates'))
    for (const rate of rates) {
      const nodes = RATE_CHART_MEASURES[rate.measure.name]?.(event) ?? []
      if (nodes.length === 0) continue
      const interval = Math.floor(event.atUs / intervalUs)
      const intervals = rateCounts.get(rate)?.slice(-MAX_CHART_INTERVALS) ?? []
      const counts = new Map(intervals.at(-1)?.interval === interval ? intervals.pop()?.counts : [])
      for (const node of nodes) counts.set(node, (counts.get(node) ?? 0) + 1)
      rateCounts = new Map(rateCounts).set(rate, [...intervals, { interval, counts }])
    }
  return rateCounts
}
