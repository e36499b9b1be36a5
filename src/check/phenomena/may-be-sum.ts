import type { History, Operation } from '../../kernel/operation.ts'
import { accesses } from '../transaction.ts'
import { overwritesWith, precedes } from './run-notes.ts'

/** What an operation adds to a key without telling the result. */
const amountsOf = (op: Operation, key: string): readonly number[] => {
  if (op.kind === 'txn') return accesses(op).flatMap(access => (access.key === key ? (access.adds ?? []) : []))
  return op.kind === 'add' && op.key === key ? [Number(op.input)] : []
}

/** Whether additions on top of `write` can reach the number that `read` returned, which then only looks like an old value. */
export const mayBeSum = ({ key, output }: Operation, write: Operation, history: History): boolean => {
  if (typeof output !== 'number') return false
  const gap = output - Number(overwritesWith(write, key))
  const reach = history
    .filter(op => op.outcome !== 'fail' && !precedes(op, write))
    .flatMap(op => amountsOf(op, key))
    .reduce((sum, amount) => sum + Math.max(0, amount * Math.sign(gap)), 0)
  return reach >= Math.abs(gap)
}
