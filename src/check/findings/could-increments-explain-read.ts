import type { History, Operation } from '../../kernel/operation.ts'
import { transactionAccessesOf } from '../transaction.ts'
import { jsonTextWrittenBy, succeededBeforeInvocationOf } from './written-values.ts'

/** The amounts, possibly negative, by which `op` increments `key`. */
const incrementsOf = (op: Operation, key: string): readonly number[] => {
  // Count a transaction's increment only if its result is unknown. When the result is known, the detectors already see
  // the increment as a write of that result.
  if (op.kind === 'txn')
    return transactionAccessesOf(op).flatMap(access => (access.key === key ? (access.incrementBy ?? []) : []))
  return op.kind === 'add' && op.key === key ? [Number(op.input)] : []
}

/**
 * Whether increments could account for the difference between the number that `write` stored and the number that `read`
 * returned. Detectors use this check to avoid reporting an up-to-date read of a counter as stale.
 *
 * The check errs towards true: the increments need only be large enough, and need not add up exactly. For example,
 * `add 10` is accepted as explaining a write of 5 followed by a read of 8.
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
