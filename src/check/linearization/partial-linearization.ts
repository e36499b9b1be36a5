import type { ObjectState } from '../model.ts'
import type { IndexedHistory } from './indexed-history.ts'

/**
 * A linearization under construction (a configuration in Lowe, "Testing for Linearizability", 2017). The search goes
 * through the history's responses in order of time. At each response, it needs to know only the object's state and
 * which of the unfinished operations have taken effect.
 */
export interface PartialLinearization {
  readonly state: ObjectState
  /**
   * The operations that are still in progress at this point of the history, but have already been linearized. In both
   * masks, an operation is represented by the `bit` that `indexHistory` gave it.
   */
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
   * For each of `IndexedHistory.indeterminateGroups`, how many of its operations have been linearized. A count is
   * enough, because a group's operations have the same effect and the earliest are used first.
   */
  readonly indeterminateCounts: readonly number[]
  /**
   * Whether the last operation linearized is a write or an append that no read has seen yet. It is false for the
   * operation whose response the search has reached, because that one cannot wait.
   *
   * While this is true, the search does not overwrite the value. `write(1)` followed at once by `write(2)` ends in the
   * same state as `write(2)` alone, and another branch tries that.
   */
  readonly endsInUnreadWrite: boolean
}

/** The linearization from which a search of the whole history starts. */
export const emptyLinearization = (history: IndexedHistory, initial: ObjectState): PartialLinearization => ({
  state: initial,
  linearizedMask: 0n,
  skippableMask: 0n,
  indeterminateCounts: history.indeterminateGroups.map(() => 0),
  endsInUnreadWrite: false,
})
