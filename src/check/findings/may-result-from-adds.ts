import type { History, Operation } from '../../kernel/operation.ts'
import { transactionAccessesOf } from '../transaction.ts'
import { precedes, valueWrittenBy } from './run-notes.ts'

/**
 * The amounts by which an operation increments `key`, where the history does not show the resulting value. A plain
 * `add` never shows it, and a transaction's `add` step shows it only if the transaction got a response.
 */
const amountsOf = (op: Operation, key: string): readonly number[] => {
  if (op.kind === 'txn')
    return transactionAccessesOf(op).flatMap(access => (access.key === key ? (access.adds ?? []) : []))
  return op.kind === 'add' && op.key === key ? [Number(op.input)] : []
}

/**
 * Whether adds on top of `write` might explain the number that a read (the first argument) returned, which then only
 * looks like an old value. It checks only that the adds in the right direction are together large enough, not that some
 * of them give exactly that number.
 */
export const mayResultFromAdds = ({ key, output }: Operation, write: Operation, history: History): boolean => {
  if (typeof output !== 'number') return false
  const gap = output - Number(valueWrittenBy(write, key))
  const maxChange = history
    .filter(op => op.outcome !== 'fail' && !precedes(op, write))
    .flatMap(op => amountsOf(op, key))
    .reduce((sum, amount) => sum + Math.max(0, amount * Math.sign(gap)), 0)
  return maxChange >= Math.abs(gap)
}
