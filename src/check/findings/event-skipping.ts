import type { TraceEvent } from '../../kernel/trace.ts'
import type { Detector } from '../finding.ts'

/**
 * Whether a node did nothing but send messages and set timers, in response to a message, a timer or a finished sync.
 * Most events of a run are like this, and detectors can usually skip them.
 */
export const onlySendsAndSetsTimers = ({ cause, effects }: TraceEvent): boolean =>
  (cause.type === 'deliver' || cause.type === 'timer' || cause.type === 'synced') &&
  effects.every(({ type }) => type === 'sent' || type === 'timer-set')

/** A detector that can tell the run which events it does not need to see, which saves time. */
export interface DetectorWithSkipHint<State = unknown> extends Detector<State> {
  /**
   * The time until which the detector does not need the events in which a node only sends messages and sets timers.
   * Infinity means that it never needs them in this `state`. With 0, or without this method, the detector gets every
   * event. Nothing is skipped once the run has ended.
   */
  canSkipEventsUntilUs?(state: State): number
}

/**
 * Marks a detector as never needing the events in which a node only sends messages and sets timers. This suits a
 * detector that reads only operations, faults and notes in the trace (`out.note`).
 */
export const withEventSkipping = (detector: Detector): DetectorWithSkipHint => ({
  ...detector,
  canSkipEventsUntilUs: () => Infinity,
})
