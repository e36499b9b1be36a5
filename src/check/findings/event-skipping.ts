import type { TraceEvent } from '../../kernel/trace.ts'
import type { Detector } from '../finding.ts'

/**
 * Whether a node did nothing but send messages and set timers, in response to a message, a timer or a finished fsync.
 * Most events of a run are like this, and detectors can usually skip them.
 */
export const onlySendsAndSetsTimers = ({ cause, effects }: TraceEvent): boolean =>
  (cause.type === 'deliver' || cause.type === 'timer' || cause.type === 'synced') &&
  effects.every(({ type }) => type === 'sent' || type === 'timer-set')

/**
 * Returns a copy of `detector` that opts out of routine events, in which a node only sends messages and sets timers.
 * Use this to speed up a detector that looks only at operations, faults and notes.
 */
export const withEventSkipping = (detector: Detector): Detector => ({
  ...detector,
  eventSkippingDeadlineUs: () => Infinity,
})
