import { DAY_MS } from '../../kernel/time.ts'
import type { ProgressEvent } from './progress-event.ts'

/** A progress event may be dated this far ahead and still be trusted, because computers' clocks never agree exactly. */
export const MAX_FUTURE_DATING_MS = 60_000

/**
 * Re-dates events that a wrong clock dated in the future, which would otherwise count as the latest until their date
 * arrives. `events` must be in the order in which they happened. Each future event is re-dated to 1 ms after the latest
 * of the events before it.
 */
export const withPlausibleTimes = (events: readonly ProgressEvent[], nowMs: number): readonly ProgressEvent[] => {
  const limit = new Date(nowMs + MAX_FUTURE_DATING_MS).toISOString()
  const isAhead = ({ at }: ProgressEvent): boolean => at > limit
  if (!events.some(isAhead)) return events
  const timeOf = ({ at }: ProgressEvent): number => Date.parse(at) || 0
  const firstMs = events.reduce((first, event) => Math.min(first, timeOf(event) || first), nowMs)
  // Future events at the start of the list have nothing to follow, so they go a day before everything else. Dated
  // `nowMs`, a wrong answer among them would always seem to be from today, and would never become due for review.
  let latestMs = firstMs - DAY_MS
  return events.map(event => {
    latestMs = isAhead(event) ? latestMs + 1 : Math.max(latestMs, timeOf(event))
    return isAhead(event) ? { ...event, at: new Date(latestMs).toISOString() } : event
  })
}
