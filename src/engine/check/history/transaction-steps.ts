import { sanitizeAndElideMiddle } from '../format.ts'
import { EDN_NIL, type Edn } from './edn.ts'
import { canonicalEdn } from './edn-json.ts'
import { isNil, itemsOfList, type JepsenEntry, keywordNameOf } from './entry.ts'
import { HistoryFileError } from './history-file-error.ts'
import { type JepsenEntryPair, okCompletionOf } from './pair-entries.ts'

/** A micro-operation, in Jepsen's terms. Its tests write `[:r x nil]` and `[:w x 1]`; Knossos, `:read` and `:write`. */
interface TransactionStep {
  readonly f: string
  readonly key: Edn
  readonly value: Edn
}

const isReadStep = (f: string): boolean => f === 'r' || f === 'read'
const isWriteStep = (f: string): boolean => f === 'w' || f === 'write'

const hasStep = (entry: JepsenEntry | undefined, matches: (f: string) => boolean): boolean =>
  (itemsOfList(entry?.value) ?? []).some(step => {
    const [f, ...rest] = itemsOfList(step) ?? []
    // A step has three items, as in [:r x nil]. A shorter list like ["r" 255] is ordinary data. A longer one counts as
    // a step here, and is later rejected as malformed.
    return f !== undefined && rest.length >= 2 && matches(keywordNameOf(f))
  })

/** A read or write of a list like `[[:r x nil] [:w y 1]]` becomes a `txn`, unless such lists are the stored data. */
export const withInferredTransactions = (pairs: readonly JepsenEntryPair[]): readonly JepsenEntryPair[] => {
  const isStep = (f: string): boolean => isReadStep(f) || isWriteStep(f) || f === 'append'
  // A plain read, invoked with nil, cannot perform a write. So if one returns `[[:w x 1]]`, that list is a stored value
  // and not a transaction's steps. All such lists in the history are then taken to be plain values.
  const storesListsAsValues = pairs.some(
    pair => pair.kind === 'read' && isNil(pair.invocation.value) && hasStep(okCompletionOf(pair), isWriteStep),
  )
  // A history with an `add` tests a set or a counter, so the lists that its reads return are data, not transactions.
  const hasAdds = pairs.some(({ kind }) => kind === 'add')
  if (storesListsAsValues || hasAdds) return pairs
  return pairs.map(pair =>
    (pair.kind === 'read' || pair.kind === 'write') &&
    (hasStep(pair.invocation, isStep) || hasStep(okCompletionOf(pair), isStep))
      ? { ...pair, kind: 'txn' }
      : pair,
  )
}

const stepsOf = ({ value: list = EDN_NIL, type, line }: JepsenEntry, file: string): readonly TransactionStep[] => {
  const rejectMalformed = (found: Edn): never => {
    const reason = `a transaction is a list of [:r key value] and [:w key value], but this one has ${sanitizeAndElideMiddle(canonicalEdn(found))}`
    throw new HistoryFileError(file, line, reason)
  }
  return (itemsOfList(list) ?? rejectMalformed(list)).map(step => {
    const [name, key, value, ...more] = itemsOfList(step) ?? []
    if (name === undefined || key === undefined) return rejectMalformed(step)
    const f = keywordNameOf(name)
    if (!isReadStep(f) && !isWriteStep(f))
      throw new HistoryFileError(
        file,
        line,
        `a transaction may read (:r) and write (:w) registers, not :${sanitizeAndElideMiddle(f)}`,
      )
    if (more.length > 0 || (value === undefined && (isWriteStep(f) || type === 'ok'))) return rejectMalformed(step)
    return { f, key, value: value ?? EDN_NIL }
  })
}

const signatureOf = (steps: readonly TransactionStep[]): string =>
  steps
    .map(({ f, key }) => `${f.charAt(0)} ${canonicalEdn(key)}`)
    .sort()
    .join()

/** @throws HistoryFileError for a malformed step, or if the invocation and the completion have different steps. */
export const transactionStepsOf = (pair: JepsenEntryPair, file: string): readonly TransactionStep[] => {
  const { invocation } = pair
  const completion = okCompletionOf(pair)
  if (isNil(invocation.value) && pair.completion?.type === 'fail') return []
  if (completion === undefined) return stepsOf(invocation, file)
  if (isNil(invocation.value)) return stepsOf(completion, file)
  const invokedSteps = stepsOf(invocation, file)
  // The completion may omit the steps only if they are all writes, because a read's result is recorded nowhere else.
  if (isNil(completion.value) && invokedSteps.every(({ f }) => isWriteStep(f))) return invokedSteps
  const completedSteps = stepsOf(completion, file)
  if (invokedSteps.length === 0 || signatureOf(invokedSteps) === signatureOf(completedSteps)) return completedSteps
  const reason = `this transaction differs from its call at line ${invocation.line}; both must read and write the same keys`
  throw new HistoryFileError(file, completion.line, reason)
}
