import { type History, isRead, type Operation } from '../kernel/operation.ts'
import { formatCount } from '../kernel/plural.ts'
import { isCasMismatch } from './model.ts'
import { transactionAccessesOf } from './transaction.ts'

/**
 * The parser's part of `IgnoredEntryCounts`: the entries that it dropped, or whose result it dropped. These counts
 * cannot be recovered from the parsed history.
 */
export interface ParserIgnoredCounts {
  /**
   * The number of reads that returned nil in an EDN or JSON file, where Knossos takes nil to mean "result unknown". The
   * parser turns them into reads without a response.
   */
  readonly nilReads: number
  /** Like `nilReads`, but for reads inside transactions. The parser removes these steps from their transactions. */
  readonly nilSteps: number
  /** The number of entries logged by Jepsen's nemesis, the process that injects faults. */
  readonly nemesis: number
  /** The number of Jepsen's `:info` entries (outcome unknown) that have no matching `:invoke` entry. */
  readonly withoutCall: number
}

/**
 * How many entries of a history file the parser or the checker ignored, because they tell the check nothing. The JSON
 * report prints these fields under `leftOut`.
 */
export interface IgnoredEntryCounts extends ParserIgnoredCounts {
  /**
   * The number of failed operations. A cas whose comparison failed is evidence of the value for the linearizability and
   * sequential checks, so only the other checks ignore it and include it here.
   */
  readonly failed: number
  /** The number of reads and read-only transactions for which the file itself has no response. */
  readonly unansweredReads: number
}

const NOTHING_IGNORED: ParserIgnoredCounts = { nilReads: 0, nilSteps: 0, nemesis: 0, withoutCall: 0 }

const onlyReads = (op: Operation): boolean =>
  isRead(op) || (op.kind === 'txn' && transactionAccessesOf(op).every(({ f }) => f === 'r'))

/** Counts the operations that a checker ignores, and merges the result with the counts from parsing the file. */
export const countIgnoredEntries = (
  history: History,
  checkerUsesCasMismatches: boolean,
  ignoredByParser: ParserIgnoredCounts = NOTHING_IGNORED,
): IgnoredEntryCounts => ({
  failed: history.filter(op => (isCasMismatch(op) ? !checkerUsesCasMismatches : op.outcome === 'fail')).length,
  unansweredReads: history.filter(op => op.outcome === 'unknown' && onlyReads(op)).length - ignoredByParser.nilReads,
  ...ignoredByParser,
})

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
export const formatIgnoredCounts = (counts: IgnoredEntryCounts): readonly string[] =>
  reasons
    .filter(([reason]) => counts[reason] > 0)
    .map(([reason, singular, plural, why]) => `left out: ${formatCount(counts[reason], singular, plural)} ${why}`)
