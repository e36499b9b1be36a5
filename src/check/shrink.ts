import type { History } from '../kernel/operation.ts'
import { withoutResponse } from './model.ts'

/** Whether a history is proved to violate a consistency model. It is false if the budget runs out first. */
export type ViolationTest = (operations: History) => Generator<void, boolean, void>

/**
 * Shrinks a counterexample by delta debugging. It tries removing the responses of ever smaller batches of `candidates`,
 * in their order, and keeps each removal after which `history` is still a violation. Returns the candidates whose
 * responses remain.
 */
export function* shrinkByDroppingResponses(
  history: History,
  candidates: History,
  isViolation: ViolationTest,
  isExhausted: () => boolean = () => false,
): Generator<void, History, void> {
  let current = history
  let needed = candidates.filter(op => op.outcome !== 'unknown')
  for (let size = Math.ceil(needed.length / 2); size >= 1; size = size === 1 ? 0 : Math.ceil(size / 2)) {
    for (let from = 0; from < needed.length && !isExhausted(); ) {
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
