import type { History, Operation } from '../../kernel/operation.ts'
import { transactionAccessesOf } from '../transaction.ts'
import { succeededBefore, valueWrittenBy } from './run-notes.ts'

/**
 * The amounts of an operation's increments of `key` whose resulting value is unknown. These are a plain `add`, and the
 * increments of a transaction without a response, which are the only accesses that have `adds`.
 */
const amountsOf = (op: Operation, key: string): readonly number[] => {
  if (op.kind === 'txn')
    return transactionAccessesOf(op).flatMap(access => (access.key === key ? (access.adds ?? []) : []))
  return op.kind === 'add' && op.key === key ? [Number(op.input)] : []
}

/**
 * Whether the number that a read (the first argument) returned could be the value of `write` plus later increments, and
 * so only look stale. If 5 was written and 3 was read, the negative increments must total at least 2 in size. They need
 * not give exactly 3.
 */
export const mayResultFromAdds = ({ key, output }: Operation, write: Operation, history: History): boolean => {
  if (typeof output !== 'number') return false
  const gap = output - Number(valueWrittenBy(write, key))
  const maxChange = history
    .filter(op => op.outcome !== 'fail' && !succeededBefore(op, write))
    .flatMap(op => amountsOf(op, key))
    .reduce((sum, amount) => sum + Math.max(0, amount * Math.sign(gap)), 0)
  return maxChange >= Math.abs(gap)
}
