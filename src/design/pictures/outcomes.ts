import type { ChartOutcome, TimeSeries } from '../../engine/lab/panels/shapes/time-chart.ts'
import type { RequestTrace } from '../running/spans.ts'

export interface Intervals {
  readonly fromUs: number
  readonly intervalUs: number
  readonly count: number
}

/** Counts each request in the interval in which it was sent. One that was sent as the last ends counts for that. */
export const outcomeSeriesOf = (
  traces: readonly RequestTrace[],
  outcomeOf: (trace: RequestTrace) => ChartOutcome,
  { fromUs, intervalUs, count }: Intervals,
): TimeSeries => {
  const counts = Array.from({ length: count }, () => ({ served: 0, degraded: 0, failed: 0 }))
  for (const trace of traces) {
    const position = (trace.sent.atUs - fromUs) / intervalUs
    const interval = counts[position === count ? count - 1 : Math.floor(position)]
    if (interval) interval[outcomeOf(trace)]++
  }
  return { kind: 'outcomes', counts }
}
