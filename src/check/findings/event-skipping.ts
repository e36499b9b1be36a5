import type { TraceEvent } from '../../kernel/trace.ts'
import type { Detector } from '../finding.ts'

/**
 * Whether a node did nothing but send messages and set timers, in response to a message, a timer or a finished fsync.
 * Most events of a run are like this, and detectors can usually skip them.
 */
export const onlySendsAndSetsTimers = ({ cause, effects }: TraceEvent): boolean =>
  (cause.type === 'deliver' || cause.type === 'timer' || cause.type === 'synced') &&
  effects.every(({ type }) => type === 'sent' || type === 'timer-set')

/** A detector that can tell the run which events it does not need to see, which saves time. */
export interface DetectorWithSkipHint<State = unknown> extends Detector<State> {
  /**
   * The time from which the detector needs every event; Infinity for never, and 0 by default. Until then, the run may
   * skip the events in which a node only sends messages and sets timers. Nothing is skipped once the run has ended.
   */
  needsAllEventsFromUs?(state: State): number
}

/**
 * Marks a detector as never needing the events in which a node only sends messages and sets timers. This suits a
 * detector that reads only operations, faults and what protocols report with `Outbox.note`.
 */
export const withEventSkipping = (detector: Detector): DetectorWithSkipHint => ({
  ...detector,
  needsAllEventsFromUs: () => Infinity,
})
