import { type History, isRead, type Operation } from '../kernel/operation.ts'
import { formatCount } from '../kernel/plural.ts'
import { casMissed } from './model.ts'
import { transactionAccessesOf } from './transaction.ts'

/** Counts of what the parser of a history file skipped, which the history itself does not show. */
export interface SkippedCounts {
  /**
   * Reads of nil, in a format in which that means "result unknown". The history holds them as reads without an answer.
   */
  readonly nilReads: number
  /** Such reads of nil that are steps of a transaction. */
  readonly nilSteps: number
  /** Entries of Jepsen's nemesis, the process that injects faults. */
  readonly nemesis: number
  /** Jepsen's `:info` entries (outcome unknown) that complete no call. */
  readonly withoutCall: number
}

/** How much of a history file has no bearing on the verdict, counted by reason. */
export interface LeftOutCounts extends SkippedCounts {
  /** Operations that failed, and from which the checker learns nothing. */
  readonly failed: number
  /** Reads and read-only transactions without an answer, not counting `nilReads`. */
  readonly unansweredReads: number
}

const NOTHING_SKIPPED: SkippedCounts = { nilReads: 0, nilSteps: 0, nemesis: 0, withoutCall: 0 }

const onlyReads = (op: Operation): boolean =>
  isRead(op) || (op.kind === 'txn' && transactionAccessesOf(op).every(({ f }) => f === 'r'))

/**
 * Counts what has no bearing on the verdict. `usesMisses` says whether the checker learns anything from a cas that
 * found another value.
 */
export const countLeftOut = (
  history: History,
  usesMisses: boolean,
  skipped: SkippedCounts = NOTHING_SKIPPED,
): LeftOutCounts => ({
  failed: history.filter(op => (casMissed(op) ? !usesMisses : op.outcome === 'fail')).length,
  unansweredReads: history.filter(op => op.outcome === 'unknown' && onlyReads(op)).length - skipped.nilReads,
  ...skipped,
})

const reasons: readonly (readonly [reason: keyof LeftOutCounts, singular: string, plural: string, why: string])[] = [
  ['failed', 'operation', 'operations', 'that failed and had no effect'],
  ['unansweredReads', 'read', 'reads', 'without an answer'],
  ['nilReads', 'read', 'reads', 'of nil, which in this format means "result unknown"'],
  ['nilSteps', 'read', 'reads', 'of nil in transactions, which means "result unknown"'],
  ['nemesis', 'entry', 'entries', 'from the nemesis'],
  ['withoutCall', ':info entry', ':info entries', 'without a call'],
]

/** One line of the report for each reason that applies. */
export const formatLeftOut = (counts: LeftOutCounts): readonly string[] =>
  reasons
    .filter(([reason]) => counts[reason] > 0)
    .map(([reason, singular, plural, why]) => `left out: ${formatCount(counts[reason], singular, plural)} ${why}`)
