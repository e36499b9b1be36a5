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
export interface EventSkippingDetector<State = unknown> extends Detector<State> {
  /**
   * The simulation time from which `observe` must be called for every event. The default is 0.
   *
   * Before that time, the caller may skip an event in which a node only sends messages and sets timers, unless that
   * event ends the run. Infinity always allows such skipping.
   */
  needsAllEventsFromUs?(state: State): number
}

/**
 * Lets the run skip, for this detector, every event in which a node only sends messages and sets timers. This suits a
 * detector that reads only operations, faults and notes (`Outbox.note`).
 */
export const withEventSkipping = (detector: Detector): EventSkippingDetector => ({
  ...detector,
  needsAllEventsFromUs: () => Infinity,
})
