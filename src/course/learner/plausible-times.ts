import { DAY_MS } from '../../kernel/time.ts'
import type { ProgressEvent } from './progress-event.ts'

/** A progress event may be dated this far ahead and still be trusted, because computers' clocks never agree exactly. */
export const MAX_FUTURE_DATING_MS = 60_000

/**
 * Re-dates events that are dated in the future, which would otherwise count as the latest until their date arrives. The
 * journal is in the order in which things happened, so each gets a time just after the events before it.
 *
 * If the first event is in the future, it is dated a day before all others, so a wrong answer in it is due for review.
 */
export const withPlausibleTimes = (events: readonly ProgressEvent[], nowMs: number): readonly ProgressEvent[] => {
  const limit = new Date(nowMs + MAX_FUTURE_DATING_MS).toISOString()
  const isAhead = ({ at }: ProgressEvent): boolean => at > limit
  if (!events.some(isAhead)) return events
  const timeOf = ({ at }: ProgressEvent): number => Date.parse(at) || 0
  const firstMs = events.reduce((first, event) => Math.min(first, timeOf(event) || first), nowMs)
  let latestMs = firstMs - DAY_MS
  return events.map(event => {
    latestMs = isAhead(event) ? latestMs + 1 : Math.max(latestMs, timeOf(event))
    return isAhead(event) ? { ...event, at: new Date(latestMs).toISOString() } : event
  })
}
