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
 * Keeps track of the latest change in a state diagram, such as a circuit breaker going from `closed` to `open`. Returns
 * a new change if `currentState` differs from the state that `latest` led to, and otherwise returns `latest`.
 * `currentState` is undefined while none of the diagram's states applies.
 */
export const updateLatestStateChange = (
  latest: DiagramStateChange | undefined,
  currentState: string | undefined,
): DiagramStateChange | undefined => (latest?.to === currentState ? latest : { from: latest?.to, to: currentState })

/** Sets `isLatest` on the arrow that matches the latest change, if the diagram has one. */
export const markLatestArrow = (
  arrows: readonly Omit<StateArrow, 'isLatest'>[],
  latest: DiagramStateChange | undefined,
): readonly StateArrow[] =>
  arrows.map(arrow => ({
    ...arrow,
    isLatest: arrow.from === latest?.from && arrow.to === latest.to,
  }))
