import { sanitizeAndElideMiddle } from '../format.ts'
import { EDN_NIL, type Edn } from './edn.ts'
import { canonicalEdn } from './edn-json.ts'
import { isNonNil, itemsOfList, type JepsenEntry, keywordNameOf } from './entry.ts'
import { HistoryFileError } from './history-file-error.ts'
import { type JepsenEntryPair, okCompletionOf } from './pair-entries.ts'

/** One step of a transaction. Jepsen's tests write `[:r x nil]` and `[:w x 1]`, Knossos writes `:read` and `:write`. */
interface MicroOperation {
  readonly f: string
  readonly key: Edn
  readonly value: Edn
}

const isReadStep = (f: string): boolean => f === 'r' || f === 'read'
const isWriteStep = (f: string): boolean => f === 'w' || f === 'write'

const hasStep = (entry: JepsenEntry | undefined, matches: (f: string) => boolean): boolean =>
  (itemsOfList(entry?.value) ?? []).some(step => {
    const [f, ...rest] = itemsOfList(step) ?? []
    // A micro-operation (one step of a transaction) has three items, as in [:r x nil]. A pair like ["r" 255] is
    // ordinary data.
    return f !== undefined && rest.length >= 2 && matches(keywordNameOf(f))
  })

/**
 * Gives the kind `txn` to the reads and writes whose values are lists of micro-operations like `[:r x nil]`. Changes
 * nothing if the history seems just to store such lists as data. A history with an `add` is left alone too, because it
 * tests a set or a counter.
 */
export const withInferredTransactions = (pairs: readonly JepsenEntryPair[]): readonly JepsenEntryPair[] => {
  const isStep = (f: string): boolean => isReadStep(f) || isWriteStep(f) || f === 'append'
  // A plain read, invoked with nil, cannot perform a write. So if one returns `[[:w x 1]]`, that list is a stored value
  // and not a transaction's steps. All such lists in the history are then taken to be plain values.
  const areStepsData = pairs.some(
    pair => pair.kind === 'read' && !isNonNil(pair.invocation.value) && hasStep(okCompletionOf(pair), isWriteStep),
  )
  if (areStepsData || pairs.some(({ kind }) => kind === 'add')) return pairs
  return pairs.map(pair =>
    (pair.kind === 'read' || pair.kind === 'write') &&
    (hasStep(pair.invocation, isStep) || hasStep(okCompletionOf(pair), isStep))
      ? { ...pair, kind: 'txn' }
      : pair,
  )
}

const stepsOf = ({ value: list = EDN_NIL, type, line }: JepsenEntry, file: string): readonly MicroOperation[] => {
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

const signatureOf = (steps: readonly MicroOperation[]): string =>
  steps
    .map(({ f, key }) => `${f.charAt(0)} ${canonicalEdn(key)}`)
    .sort()
    .join()

/**
 * The steps of a transaction. They are taken from its `:ok` completion if the completion lists them, and otherwise from
 * its invocation. A failed transaction that was invoked with nil has none.
 * @throws HistoryFileError if a step is not a read or a write of a register, or if the invocation and the completion do
 * not read and write the same keys.
 */
export const microOperationsOf = (pair: JepsenEntryPair, file: string): readonly MicroOperation[] => {
  const { invocation, completion } = pair
  const response = okCompletionOf(pair)
  if (!isNonNil(invocation.value) && completion?.type === 'fail') return []
  if (response === undefined) return stepsOf(invocation, file)
  if (!isNonNil(invocation.value)) return stepsOf(response, file)
  const callSteps = stepsOf(invocation, file)
  if (!isNonNil(response.value) && callSteps.every(({ f }) => isWriteStep(f))) return callSteps
  const responseSteps = stepsOf(response, file)
  if (callSteps.length === 0 || signatureOf(callSteps) === signatureOf(responseSteps)) return responseSteps
  const reason = `this transaction differs from its call at line ${invocation.line}; both must read and write the same keys`
  throw new HistoryFileError(file, response.line, reason)
}
