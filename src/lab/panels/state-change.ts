import type { StateArrow } from './shapes/states.ts'

/**
 * The latest transition of a state machine that a panel draws. `from` and `to` are names of states, or undefined for no
 * state. For example, `from` is undefined while the machine is in its initial state.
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

/** Sets `isLatest` on the arrow of a state diagram that matches the latest change of state. */
export const markLatestTransition = (
  transitions: readonly Omit<StateArrow, 'isLatest'>[],
  latest: StateChange | undefined,
): readonly StateArrow[] =>
  transitions.map(transition => ({
    ...transition,
    isLatest: transition.from === latest?.from && transition.to === latest.to,
  }))
