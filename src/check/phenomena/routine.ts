import type { TraceEvent } from '../../kernel/trace.ts'
import type { Detector } from '../phenomenon.ts'

/** Whether a node only sent messages and set timers, in answer to a message, a timer or its disk. Most events of a run are like that. */
export const isRoutine = ({ cause, effects }: TraceEvent): boolean =>
  (cause.type === 'deliver' || cause.type === 'timer' || cause.type === 'synced') &&
  effects.every(({ type }) => type === 'sent' || type === 'timer-set')

/** A detector that can say when it need not see routine events. */
export interface RestingDetector<State = unknown> extends Detector<State> {
  /** The time before which no routine event changes this state, as long as the run has not ended (default 0). */
  restsUntilUs?(state: State): number
}

/** For a detector that reads only operations, notes and faults. */
export const ignoringRoutine = (detector: Detector): RestingDetector => ({ ...detector, restsUntilUs: () => Infinity })
