import type { History } from '../kernel/operation.ts'
import { withoutResponse } from './model.ts'

/** True only if a violation is proved, so also false if the search gives up. */
export type ViolationTest = (operations: History) => Generator<void, boolean, void>

/**
 * Narrows a consistency violation down to the operations that conflict, by delta debugging. `history` must be a
 * violation. `candidates` are operations of `history`, in the order in which to try dropping their responses. Returns
 * the candidates whose responses could not be dropped.
 *
 * It drops ever smaller batches, and keeps each change after which the history is still a violation. An operation
 * without its response may or may not have taken effect, so dropping a response never creates a violation. Dropping a
 * whole operation could, because it may be the write that explains a read.
 *
 * Shrinking ends early once `isTestOutOfSteps` says that `isViolation` has no search steps left.
 */
export function* shrinkByDroppingResponses(
  history: History,
  candidates: History,
  isViolation: ViolationTest,
  isTestOutOfSteps: () => boolean = () => false,
): Generator<void, History, void> {
  let current = history
  let needed = candidates.filter(op => op.outcome !== 'unknown')
  for (let size = Math.ceil(needed.length / 2); size >= 1; size = size === 1 ? 0 : Math.ceil(size / 2)) {
    for (let from = 0; from < needed.length && !isTestOutOfSteps();) {
      const batch = new Set(needed.slice(from, from + size).map(op => op.id))
      const attempt = current.map(op => (batch.has(op.id) ? withoutResponse(op) : op))
      if (yield* isViolation(attempt)) {
        current = attempt
        needed = needed.filter(op => !batch.has(op.id))
      } else from += size
    }
  }
  return needed
}
