import type { StateArrow } from './shapes/states.ts'

/**
 * A change of the current state in a state machine's diagram. `from` or `to` is undefined if no state applies, so
 * entering the initial state is a change from undefined.
 */
export interface StateChange {
  readonly from: string | undefined
  readonly to: string | undefined
}

/** The change from the current state (`latest.to`) to `state`, or `latest` itself if the two are the same. */
export const latestStateChange = (
  latest: StateChange | undefined,
  state: string | undefined,
): StateChange | undefined => (latest?.to === state ? latest : { from: latest?.to, to: state })

/** Sets `isLatest` on the arrow that matches the latest change, if the diagram has one. */
export const markLatestArrow = (
  arrows: readonly Omit<StateArrow, 'isLatest'>[],
  latest: StateChange | undefined,
): readonly StateArrow[] =>
  arrows.map(arrow => ({
    ...arrow,
    isLatest: arrow.from === latest?.from && arrow.to === latest.to,
  }))
