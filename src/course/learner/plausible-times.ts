import { DAY_MS } from '../../kernel/time.ts'
import type { ProgressEvent } from './progress-event.ts'

/** A progress event may be dated this far ahead and still be trusted, because computers' clocks never agree exactly. */
export const MAX_FUTURE_DATING_MS = 60_000

/**
 * Corrects the times of events that are dated in the future. Such an event would otherwise count as the latest one
 * until its date arrives. The journal is append-only, so each such event is moved to just after the events that precede
 * it in the journal.
 *
 * If the journal begins with such an event, the event is moved to a day before all others. A wrong answer that it
 * records is then already due for review.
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
