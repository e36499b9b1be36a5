import type { ObjectState } from '../model.ts'
import type { IndexedHistory } from './indexed-history.ts'

/**
 * A linearization under construction (a configuration in Lowe, "Testing for Linearizability", 2017). The search goes
 * through the history's responses in order of time. At each response, it needs to know only the object's state and
 * which operations have taken effect without having returned.
 */
export interface PartialLinearization {
  readonly state: ObjectState
  /** The `CompletedOperation.bit` of each operation that is linearized but has not returned yet. */
  readonly linearizedMask: bigint
  /**
   * The writes and appends in progress that may count as done without being applied, because they could have been
   * overwritten before anybody read them.
   *
   * Suppose that `write(1)` is in progress when `write(2)` is linearized. `write(1)` could have happened just before,
   * so it becomes skippable. The search can still apply it later instead, if a read needs its value.
   */
  readonly skippableMask: bigint
  /**
   * How many operations without a response, such as timed-out writes, have been linearized. Operations with the same
   * effect are interchangeable, so there is one count per effect, in the order of `IndexedHistory.indeterminateGroups`.
   */
  readonly indeterminateCounts: readonly number[]
  /**
   * True if the last operation linearized is a write or an append that is still in progress and that no read has seen.
   * The search does not try to overwrite this operation straight away, because leaving it out gives the same state.
   */
  readonly endsInUnreadWrite: boolean
}

export const emptyLinearization = (history: IndexedHistory, initial: ObjectState): PartialLinearization => ({
  state: initial,
  linearizedMask: 0n,
  skippableMask: 0n,
  indeterminateCounts: history.indeterminateGroups.map(() => 0),
  endsInUnreadWrite: false,
})
