import type { History, Operation } from '../../kernel/operation.ts'
import { transactionAccessesOf } from '../transaction.ts'
import { jsonTextWrittenBy, succeededBeforeInvocationOf } from './written-values.ts'

/**
 * The amounts that `op` adds to `key`, which may be negative. A transaction's increment is left out if its response
 * gives the new value, because it then counts as a plain write of that value.
 */
const incrementsOf = (op: Operation, key: string): readonly number[] => {
  if (op.kind === 'txn')
    return transactionAccessesOf(op).flatMap(access => (access.key === key ? (access.adds ?? []) : []))
  return op.kind === 'add' && op.key === key ? [Number(op.input)] : []
}

/**
 * Whether increments could have turned the value of `write` into the number that `read` returned. If so, the read may
 * only look stale.
 *
 * The test is lenient: it asks only whether the increments are large enough, not whether some of them add up exactly.
 * If 5 was written and 8 was read, a single `add 10` passes. If 3 was read, only negative amounts count.
 */
export const couldIncrementsExplainRead = (read: Operation, write: Operation, history: History): boolean => {
  const { key, output } = read
  if (typeof output !== 'number') return false
  const gap = output - Number(jsonTextWrittenBy(write, key))
  const maxChange = history
    // An increment that finished before `write` began was overwritten by it.
    .filter(op => op.outcome !== 'fail' && !succeededBeforeInvocationOf(op, write))
    .flatMap(op => incrementsOf(op, key))
    .reduce((sum, amount) => sum + Math.max(0, amount * Math.sign(gap)), 0)
  return maxChange >= Math.abs(gap)
}
