import { type History, isRead, type Operation } from '../kernel/operation.ts'
import { transactionAccessesOf } from './transaction.ts'
import type { ConsistencyVerdict } from './verdict.ts'

const showsState = (op: Operation): boolean =>
  isRead(op) || op.kind === 'cas' || (op.kind === 'txn' && transactionAccessesOf(op).some(({ f }) => f === 'r'))

/** Why any store at all could have produced `history`, so that its passing a check proves nothing. */
export const whyUntested = (history: History): string | undefined => {
  if (history.some(op => op.outcome === 'ok' && showsState(op))) return undefined
  return history.some(op => op.outcome === 'ok')
    ? 'no read succeeded, so nothing was tested; record reads as well as writes'
    : 'no operation succeeded, so nothing was tested; record a history in which some reads and writes do'
}

/** A pass proves nothing if there is a reason `why` the history is untested. */
export const undecidedIfUntested = (verdict: ConsistencyVerdict, why: string | undefined): ConsistencyVerdict =>
  verdict.answer === 'holds' && why ? { ...verdict, answer: 'unknown', why } : verdict
