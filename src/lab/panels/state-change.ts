import type { StateArrow } from './shapes/states.ts'

/**
 * The latest transition of a state machine that a panel draws. `from` or `to` is undefined if no state applies, so
 * entering the initial state is a transition from undefined.
 */
export interface StateChange {
  readonly from: string | undefined
  readonly to: string | undefined
}

/**
 * Returns the transition from the current state (`latest.to`) to `state`, or `latest` itself if the state has not
 * changed.
 */
export const latestStateChange = (
  latest: StateChange | undefined,
  state: string | undefined,
): StateChange | undefined => (latest?.to === state ? latest : { from: latest?.to, to: state })

export const markLatestArrow = (
  transitions: readonly Omit<StateArrow, 'isLatest'>[],
  latest: StateChange | undefined,
): readonly StateArrow[] =>
  transitions.map(transition => ({
    ...transition,
    isLatest: transition.from === latest?.from && transition.to === latest.to,
  }))
