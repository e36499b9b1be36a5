import { type History, isRead, type Operation } from '../kernel/operation.ts'
import { formatCount } from '../kernel/plural.ts'
import { isCasMismatch } from './model.ts'
import { transactionAccessesOf } from './transaction.ts'

/** How many entries of a history file the parser ignored, by reason. The parsed history no longer shows this. */
export interface IgnoredByParserCounts {
  /**
   * Reads that returned nil, which in Knossos's histories means "result unknown". The parser turns them into reads
   * without a response.
   */
  readonly nilReads: number
  /** Reads inside transactions that returned nil for "result unknown". The parser removes them from the transaction. */
  readonly nilSteps: number
  /** Entries logged by Jepsen's nemesis, the process that injects faults. */
  readonly nemesis: number
  /** Jepsen's `:info` entries (outcome unknown) that have no matching invocation. */
  readonly withoutCall: number
}

/** How much of a history file the parser or the checker ignored, by reason. None of it affects the verdict. */
export interface IgnoredCounts extends IgnoredByParserCounts {
  /** Operations that failed, and from which the checker learns nothing. */
  readonly failed: number
  /** Reads and read-only transactions without a response. Reads that returned nil are counted in `nilReads` instead. */
  readonly unansweredReads: number
}

const NOTHING_IGNORED: IgnoredByParserCounts = { nilReads: 0, nilSteps: 0, nemesis: 0, withoutCall: 0 }

const onlyReads = (op: Operation): boolean =>
  isRead(op) || (op.kind === 'txn' && transactionAccessesOf(op).every(({ f }) => f === 'r'))

/**
 * Counts the operations that the checker ignores, and adds the parser's own counts. Only some checkers learn anything
 * from a cas whose comparison failed.
 */
export const countIgnored = (
  history: History,
  checkerUsesCasMismatches: boolean,
  ignoredByParser: IgnoredByParserCounts = NOTHING_IGNORED,
): IgnoredCounts => ({
  failed: history.filter(op => (isCasMismatch(op) ? !checkerUsesCasMismatches : op.outcome === 'fail')).length,
  unansweredReads: history.filter(op => op.outcome === 'unknown' && onlyReads(op)).length - ignoredByParser.nilReads,
  ...ignoredByParser,
})

const reasons: readonly (readonly [reason: keyof IgnoredCounts, singular: string, plural: string, why: string])[] = [
  ['failed', 'operation', 'operations', 'that failed and had no effect'],
  ['unansweredReads', 'read', 'reads', 'without an answer'],
  ['nilReads', 'read', 'reads', 'of nil, which in this format means "result unknown"'],
  ['nilSteps', 'read', 'reads', 'of nil in transactions, which means "result unknown"'],
  ['nemesis', 'entry', 'entries', 'from the nemesis'],
  ['withoutCall', ':info entry', ':info entries', 'without a call'],
]

/** The report's lines about what the check ignored, such as `left out: 3 reads without an answer`. */
export const formatIgnoredCounts = (counts: IgnoredCounts): readonly string[] =>
  reasons
    .filter(([reason]) => counts[reason] > 0)
    .map(([reason, singular, plural, why]) => `left out: ${formatCount(counts[reason], singular, plural)} ${why}`)
