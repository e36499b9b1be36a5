import { type CompletedOperation, canLinearizeNextInGroup, type IndexedHistory } from './indexed-history.ts'
import type { Lookahead } from './lookahead.ts'
import type { PartialLinearization } from './partial-linearization.ts'

/**
 * Extends `partial` with the operations in progress at `responseIndex` that can always go next, so that the search need
 * not branch on them:
 * - a read-only operation that is legal in the current state;
 * - an add to a set, if `lookahead` shows that every remaining read contains the added element.
 */
export const linearizeEagerly = (
  history: IndexedHistory,
  lookahead: Lookahead | undefined,
  responseIndex: number,
  partial: PartialLinearization,
): PartialLinearization =>
  lookahead === undefined
    ? linearizeReads(history, responseIndex, partial)
    : linearizeReadsAndAdds(history, lookahead, responseIndex, partial)

const linearizeReads = (
  history: IndexedHistory,
  responseIndex: number,
  partial: PartialLinearization,
): PartialLinearization => {
  const { state, skippableMask, indeterminateCounts, endsInUnreadWrite } = partial
  let { linearizedMask } = partial
  for (const { transition, bit } of history.inProgressAt[responseIndex] as readonly CompletedOperation[]) {
    if (transition.isReadOnly && (linearizedMask & bit) === 0n && transition.apply(state) !== undefined)
      linearizedMask |= bit
  }
  return linearizedMask === partial.linearizedMask
    ? partial
    : { state, linearizedMask, skippableMask, indeterminateCounts, endsInUnreadWrite }
}

const linearizeReadsAndAdds = (
  history: IndexedHistory,
  lookahead: Lookahead,
  responseIndex: number,
  partial: PartialLinearization,
): PartialLinearization => {
  let { linearizedMask, skippableMask, indeterminateCounts } = partial
  let state = lookahead.normalize(responseIndex, partial.state)
  for (let hasProgressed = true; hasProgressed;) {
    hasProgressed = false
    for (const operation of history.inProgressAt[responseIndex] as readonly CompletedOperation[]) {
      const { transition, bit } = operation
      if ((linearizedMask & bit) !== 0n) continue
      const canGoFirst =
        transition.isReadOnly ||
        (transition.addedElement !== undefined && lookahead.canLinearizeAdd(responseIndex, operation, linearizedMask))
      const after = canGoFirst ? transition.apply(state) : undefined
      if (after === undefined) continue
      hasProgressed = true
      state = after
      linearizedMask |= bit
    }
    for (const [at, group] of history.indeterminateGroups.entries()) {
      const isUnusedAdd = group.transition.addedElement !== undefined && indeterminateCounts[at] === 0
      if (!isUnusedAdd || !canLinearizeNextInGroup(history, responseIndex, group, 0)) continue
      const add = group.operations[0]
      if (add === undefined || !lookahead.isEverRead(add)) continue
      if (!lookahead.canLinearizeAdd(responseIndex, add, linearizedMask)) continue
      hasProgressed = true
      state = group.transition.apply(state) ?? state
      indeterminateCounts = indeterminateCounts.with(at, 1)
    }
  }
  if (state === lookahead.unobservableState) {
    // No remaining read sees `state`, so the writes in progress could take effect now without being noticed. Let the
    // search skip them.
    skippableMask = (skippableMask | (history.writeOnlyMaskAt[responseIndex] as bigint)) & ~linearizedMask
  }
  const isUnchanged =
    state === partial.state &&
    linearizedMask === partial.linearizedMask &&
    skippableMask === partial.skippableMask &&
    indeterminateCounts === partial.indeterminateCounts
  return isUnchanged
    ? partial
    : { state, linearizedMask, skippableMask, indeterminateCounts, endsInUnreadWrite: partial.endsInUnreadWrite }
}
