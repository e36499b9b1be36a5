import { type History, isRead, type Operation } from '../kernel/operation.ts'
import { formatCount } from '../kernel/plural.ts'
import { isCasMismatch } from './model.ts'
import { transactionAccessesOf } from './transaction.ts'
import type { RequestedConsistency } from './verdict.ts'

/** How many entries of a history file the parser discarded, by reason. The field names are part of the JSON report. */
export interface ParserIgnoredEntryCounts {
  /**
   * The number of read responses that were discarded because their value was nil. In EDN and JSON files, the parser
   * follows Jepsen's checker Knossos and takes nil to mean "result unknown".
   */
  readonly nilReads: number
  /** The number of reads inside transactions that were discarded because their value was nil ("result unknown"). */
  readonly nilSteps: number
  /** The number of the file's entries that come from Jepsen's nemesis, the process that injects faults. */
  readonly nemesis: number
  /** The number of Jepsen's `:info` entries (outcome unknown) whose call, the `:invoke` entry, is missing. */
  readonly withoutCall: number
}

/**
 * How many entries of a history were ignored, by reason, whether by the parser or by the consistency checker. The JSON
 * report prints these fields under `leftOut`.
 */
export interface IgnoredEntryCounts extends ParserIgnoredEntryCounts {
  /** The number of failed operations that the checker ignored. */
  readonly failed: number
  /** The number of reads and read-only transactions for which the file has no response. */
  readonly unansweredReads: number
}

const NOTHING_IGNORED: ParserIgnoredEntryCounts = { nilReads: 0, nilSteps: 0, nemesis: 0, withoutCall: 0 }

const onlyReads = (op: Operation): boolean =>
  isRead(op) || (op.kind === 'txn' && transactionAccessesOf(op).every(({ f }) => f === 'r'))

/**
 * Whether `op` failed, and the checker of `consistency` learns nothing from it. A cas that found an unexpected value
 * shows what the register did not hold, but only the linearizability and sequential checkers can use that information.
 */
const isIgnoredFailure = (op: Operation, consistency: RequestedConsistency): boolean =>
  isCasMismatch(op) ? consistency !== 'linearizable' && consistency !== 'sequential' : op.outcome === 'fail'

/** Counts the operations that the checker of `consistency` ignores. The result also includes the parser's counts. */
export const ignoredEntryCountsOf = (
  history: History,
  consistency: RequestedConsistency,
  ignoredByParser: ParserIgnoredEntryCounts = NOTHING_IGNORED,
): IgnoredEntryCounts => {
  const readsWithoutResponse = history.filter(op => op.outcome === 'unknown' && onlyReads(op))
  return {
    failed: history.filter(op => isIgnoredFailure(op, consistency)).length,
    // Subtract the reads that the parser has already counted as `nilReads`, because their outcome is also `unknown`.
    unansweredReads: readsWithoutResponse.length - ignoredByParser.nilReads,
    ...ignoredByParser,
  }
}

const reasons: readonly (readonly [reason: keyof IgnoredEntryCounts, singular: string, plural: string, why: string])[] =
  [
    ['failed', 'operation', 'operations', 'that failed and had no effect'],
    ['unansweredReads', 'read', 'reads', 'without an answer'],
    ['nilReads', 'read', 'reads', 'of nil, which in this format means "result unknown"'],
    ['nilSteps', 'read', 'reads', 'of nil in transactions, which means "result unknown"'],
    ['nemesis', 'entry', 'entries', 'from the nemesis'],
    ['withoutCall', ':info entry', ':info entries', 'without a call'],
  ]

/** The report's lines about what the check ignored, such as `left out: 3 reads without an answer`. */
export const formatIgnoredEntryCounts = (counts: IgnoredEntryCounts): readonly string[] =>
  reasons
    .filter(([reason]) => counts[reason] > 0)
    .map(([reason, singular, plural, why]) => `left out: ${formatCount(counts[reason], singular, plural)} ${why}`)
