import type { StateArrow } from './shapes/states.ts'

/**
 * A change of the current state in a state machine's diagram. `from` or `to` is undefined if no state applies, so
 * entering the initial state is a change from undefined.
 */
export interface DiagramStateChange {
  readonly from: string | undefined
  readonly to: string | undefined
}

/**
 * The most recent change of a state machine that is now in `state`, or in no state if that is undefined. Returns
 * `latest` itself if the machine has stayed where it was.
 */
export const latestStateChangeOf = (
  latest: DiagramStateChange | undefined,
  state: string | undefined,
): DiagramStateChange | undefined => (latest?.to === state ? latest : { from: latest?.to, to: state })

/** Sets `isLatest` on the arrow that matches the latest change, if the diagram has one. */
export const markLatestArrow = (
  arrows: readonly Omit<StateArrow, 'isLatest'>[],
  latest: DiagramStateChange | undefined,
): readonly StateArrow[] =>
  arrows.map(arrow => ({
    ...arrow,
    isLatest: arrow.from === latest?.from && arrow.to === latest.to,
  }))
