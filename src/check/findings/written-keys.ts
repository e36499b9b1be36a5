import type { Operation } from '../../kernel/operation.ts'
import { isCasMismatch } from '../model.ts'
import { transactionAccessesOf } from '../transaction.ts'

/**
 * The keys that an operation writes, even if it failed or has no response. The exception is a cas that found an
 * unexpected value: it counts as a read, and has none.
 */
export const writtenKeys = (op: Operation): readonly string[] => {
  switch (op.kind) {
    case 'read':
    case 'get':
      return []
    case 'cas':
      return isCasMismatch(op) ? [] : [op.key]
    case 'txn':
      return [...new Set(transactionAccessesOf(op).flatMap(access => (access.f === 'w' ? [access.key] : [])))]
    default:
      return [op.key]
  }
}
