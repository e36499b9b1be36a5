import type { ObjectTransition } from '../model.ts'
import type { RankedOperation } from './ranked-operation.ts'

/**
 * An operation that has a response. `bit` stands for it in the bit masks of a `PartialLinearization`. Operations that
 * do not overlap in time may share a bit.
 */
export interface CompletedOperation extends RankedOperation {
  readonly bit: bigint
}

/**
 * Operations that have no response and all have the same effect, such as several timed-out writes of one value. Each
 * may take effect once, at any time after its invocation, or never.
 */
export interface IndeterminateGroup {
  readonly transition: ObjectTransition
  /** The `invocationRank` of each of `operations`, in ascending order. */
  readonly invocationRanks: readonly number[]
  readonly operations: readonly RankedOperation[]
}

/**
 * One object's history, indexed for a search that goes through its responses in order of time. An operation must take
 * effect before its response, so the search can pass a response only once that operation is linearized.
 */
export interface IndexedHistory {
  /** The operations that have a response, in order of response time. A `responseIndex` is an index into this list. */
  readonly completed: readonly CompletedOperation[]
  /**
   * `inProgressAt[i]` lists the operations of `completed` that are in progress just before the i-th response, in order
   * of response time. So it starts with `completed[i]`.
   */
  readonly inProgressAt: readonly (readonly CompletedOperation[])[]
  /** `writeOnlyMaskAt[i]` is the bit mask of the blind writes and appends in `inProgressAt[i]`. */
  readonly writeOnlyMaskAt: readonly bigint[]
  readonly indeterminateGroups: readonly IndeterminateGroup[]
}

const groupIndeterminate = (operations: readonly RankedOperation[]): readonly IndeterminateGroup[] => {
  const byEffect = new Map<string, RankedOperation[]>()
  for (const operation of operations) {
    if (operation.responseRank !== Number.POSITIVE_INFINITY) continue
    const group = byEffect.get(operation.transition.effectId)
    if (group) group.push(operation)
    else byEffect.set(operation.transition.effectId, [operation])
  }
  return [...byEffect.values()].map(group => ({
    transition: (group[0] as RankedOperation).transition,
    invocationRanks: group.map(operation => operation.invocationRank),
    operations: group,
  }))
}

/** Builds the index that the linearizability search needs. `operations` must be in order of invocation. */
export const indexHistory = (operations: readonly RankedOperation[]): IndexedHistory => {
  const byInvocation = operations.filter(operation => operation.responseRank !== Number.POSITIVE_INFINITY)
  const byResponse = [...byInvocation].sort((a, b) => a.responseRank - b.responseRank)
  const completed: CompletedOperation[] = []
  const inProgressAt: CompletedOperation[][] = []
  const writeOnlyMaskAt: bigint[] = []
  const freeBits: bigint[] = []
  let bits = 0n
  let active: CompletedOperation[] = []
  let next = 0
  for (const operation of byResponse) {
    const newlyInvoked: CompletedOperation[] = []
    for (
      let invoked = byInvocation[next];
      invoked !== undefined && invoked.invocationRank < operation.responseRank;
      invoked = byInvocation[next]
    ) {
      const bit = freeBits.pop() ?? 1n << bits++
      newlyInvoked.push({ bit, ...invoked })
      next += 1
    }
    if (newlyInvoked.length > 0) active = [...active, ...newlyInvoked].sort((a, b) => a.responseRank - b.responseRank)
    const first = active[0] as CompletedOperation
    completed.push(first)
    inProgressAt.push(active)
    writeOnlyMaskAt.push(active.reduce((mask, other) => (other.transition.isWriteOnly ? mask | other.bit : mask), 0n))
    active = active.slice(1)
    freeBits.push(first.bit)
  }
  return { completed, inProgressAt, writeOnlyMaskAt, indeterminateGroups: groupIndeterminate(operations) }
}

/** Whether `group` has an operation that is not yet linearized and was invoked before this response. */
export const hasUnlinearizedIndeterminateAt = (
  history: IndexedHistory,
  responseIndex: number,
  group: IndeterminateGroup,
  linearizedCount: number,
): boolean => {
  const rank = group.invocationRanks[linearizedCount]
  return rank !== undefined && rank < (history.completed[responseIndex] as CompletedOperation).responseRank
}
