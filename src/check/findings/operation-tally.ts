import type { History } from '../../kernel/operation.ts'
import type { Finding, FindingName } from '../finding.ts'
import { attemptedWriteKeys } from './attempted-write-keys.ts'

/** One operation may be in several counts. */
export interface OperationTally {
  readonly ackedAndKept: number
  readonly ackedAndLost: number
  readonly unackedButKept: number
  readonly staleReads: number
  /** A reply that the network lost does not count. */
  readonly refusedAtLiveNode: number
  readonly dirtyReads: number
}

/** An operation counts once even if it has several findings of one kind, like a transaction with two lost writes. */
export const tallyOperations = (history: History, findings: readonly Finding[]): OperationTally => {
  // `ops[0]` is the operation that suffered the anomaly.
  const count = (name: FindingName): number =>
    new Set(findings.flatMap(finding => (finding.name === name ? finding.ops.slice(0, 1) : []))).size
  const acked = history.filter(op => op.outcome === 'ok' && attemptedWriteKeys(op).length > 0).length
  const ackedAndLost = count('acked-write-lost')
  return {
    ackedAndKept: acked - ackedAndLost,
    ackedAndLost,
    unackedButKept: count('unacked-but-kept'),
    staleReads: count('stale-read'),
    refusedAtLiveNode: count('refused-at-live-node'),
    dirtyReads: count('dirty-read'),
  }
}
