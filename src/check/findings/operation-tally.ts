import type { History } from '../../kernel/operation.ts'
import type { Finding, FindingName } from '../finding.ts'
import { writtenKeys } from './written-keys.ts'

/**
 * Counts of a run's acknowledged writes, and of its operations with each kind of anomaly. One operation may be in
 * several counts.
 */
export interface OperationTally {
  /** Acknowledged writes that are not known to be lost. */
  readonly ackedAndKept: number
  readonly ackedAndLost: number
  readonly unackedButKept: number
  readonly staleReads: number
  /** Requests that a server did not serve although it was up. */
  readonly refusedAtLiveNode: number
  readonly dirtyReads: number
}

/**
 * Counts a run's acknowledged writes and its anomalies, such as lost writes and stale reads. It counts operations
 * rather than findings, so a transaction that lost two keys is one lost write.
 */
export const tallyOperations = (history: History, findings: readonly Finding[]): OperationTally => {
  const count = (name: FindingName): number =>
    new Set(findings.flatMap(finding => (finding.name === name ? finding.ops.slice(0, 1) : []))).size
  const acked = history.filter(op => op.outcome === 'ok' && writtenKeys(op).length > 0).length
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
