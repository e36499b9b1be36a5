import { type History, isRead, type Operation } from '../kernel/operation.ts'
import { formatCount } from '../kernel/plural.ts'
import { isCasMismatch } from './model.ts'
import { transactionAccessesOf } from './transaction.ts'
import type { RequestedConsistency } from './verdict.ts'

/** The field names are part of the JSON report. */
export interface ParserIgnoredEntryCounts {
  readonly nemesis: number
  /** `:info` entries whose `:invoke` is missing. */
  readonly withoutCall: number
}

/** The JSON report prints these fields under `leftOut`. */
export interface IgnoredEntryCounts extends ParserIgnoredEntryCounts {
  readonly failed: number
  /** Includes read-only transactions. */
  readonly unansweredReads: number
}

const NOTHING_IGNORED: ParserIgnoredEntryCounts = { nemesis: 0, withoutCall: 0 }

const onlyReads = (op: Operation): boolean =>
  isRead(op) || (op.kind === 'txn' && transactionAccessesOf(op).every(({ f }) => f === 'r'))

/** A cas mismatch shows what the register did not hold, but only two of the checkers can use that. */
const isIgnoredFailure = (op: Operation, consistency: RequestedConsistency): boolean =>
  isCasMismatch(op) ? consistency !== 'linearizable' && consistency !== 'sequential' : op.outcome === 'fail'

export const ignoredEntryCountsOf = (
  history: History,
  consistency: RequestedConsistency,
  ignoredByParser: ParserIgnoredEntryCounts = NOTHING_IGNORED,
): IgnoredEntryCounts => {
  const readsWithoutResponse = history.filter(op => op.outcome === 'unknown' && onlyReads(op))
  return {
    failed: history.filter(op => isIgnoredFailure(op, consistency)).length,
    unansweredReads: readsWithoutResponse.length,
    ...ignoredByParser,
  }
}

const reasons: readonly (readonly [reason: keyof IgnoredEntryCounts, singular: string, plural: string, why: string])[] =
  [
    ['failed', 'operation', 'operations', 'that failed and had no effect'],
    ['unansweredReads', 'read', 'reads', 'without an answer'],
    ['nemesis', 'entry', 'entries', 'from the nemesis'],
    ['withoutCall', ':info entry', ':info entries', 'without a call'],
  ]

export const formatIgnoredEntryCounts = (counts: IgnoredEntryCounts): readonly string[] =>
  reasons
    .filter(([reason]) => counts[reason] > 0)
    .map(([reason, singular, plural, why]) => `left out: ${formatCount(counts[reason], singular, plural)} ${why}`)
