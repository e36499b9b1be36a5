import type { StateArrow } from './shapes/states.ts'

/**
 * The latest transition of a state machine that a panel draws. Undefined means that no state applies, as before the
 * first event. Entering the initial state is thus a transition from undefined.
 */
export interface StateChange {
  readonly from: string | undefined
  readonly to: string | undefined
}

/** Records a transition to `state`. Returns `latest` itself if the state has not changed. */
export const trackStateChange = (
  latest: StateChange | undefined,
  state: string | undefined,
): StateChange | undefined => (latest?.to === state ? latest : { from: latest?.to, to: state })

/** Sets `isLatest` on the arrow of a state diagram that matches `latest`. */
export const markLatestTransition = (
  transitions: readonly Omit<StateArrow, 'isLatest'>[],
  latest: StateChange | undefined,
): readonly StateArrow[] =>
  transitions.map(transition => ({
    ...transition,
    isLatest: transition.from === latest?.from && transition.to === latest.to,
  }))
