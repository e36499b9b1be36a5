import type { History, Operation } from '../../kernel/operation.ts'
import { transactionAccessesOf } from '../transaction.ts'
import { jsonTextWrittenBy, succeededBeforeInvocationOf } from './written-values.ts'

/**
 * The amounts that an operation adds to `key` without reporting the new value. If a transaction did report it,
 * `transactionAccessesOf` gives a write of that value and no `adds`.
 */
const amountsOf = (op: Operation, key: string): readonly number[] => {
  if (op.kind === 'txn')
    return transactionAccessesOf(op).flatMap(access => (access.key === key ? (access.adds ?? []) : []))
  return op.kind === 'add' && op.key === key ? [Number(op.input)] : []
}

/**
 * Whether increments could have turned the value of `write` into the number that `read` returned. If so, the read may
 * only look stale.
 *
 * The test is an over-approximation: it asks only whether the increments are large enough. If 5 was written and 3 was
 * read, clients' `add` operations with negative amounts must subtract at least 2 in total. No combination of them has
 * to give exactly 3.
 */
export const couldIncrementsExplainRead = (read: Operation, write: Operation, history: History): boolean => {
  const { key, output } = read
  if (typeof output !== 'number') return false
  const gap = output - Number(jsonTextWrittenBy(write, key))
  const maxChange = history
    .filter(op => op.outcome !== 'fail' && !succeededBeforeInvocationOf(op, write))
    .flatMap(op => amountsOf(op, key))
    .reduce((sum, amount) => sum + Math.max(0, amount * Math.sign(gap)), 0)
  return maxChange >= Math.abs(gap)
}
