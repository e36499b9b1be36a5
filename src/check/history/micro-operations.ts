import { toShortText } from '../format.ts'
import { BadHistory } from './bad-history.ts'
import { EDN_NIL, type Edn } from './edn.ts'
import { ednText } from './edn-json.ts'
import { isNonNil, type JepsenEntry, keywordNameOf, listItemsOf } from './entry.ts'
import { type EntryPair, okCompletionOf } from './pair-entries.ts'

/** One step of a transaction. Jepsen's tests write `[:r x nil]` and `[:w x 1]`, Knossos writes `:read` and `:write`. */
interface MicroOperation {
  readonly f: string
  readonly key: Edn
  readonly value: Edn
}

const isReadStep = (f: string): boolean => f === 'r' || f === 'read'
const isWriteStep = (f: string): boolean => f === 'w' || f === 'write'

const hasStep = (entry: JepsenEntry | undefined, matches: (f: string) => boolean): boolean =>
  (listItemsOf(entry?.value) ?? []).some(step => {
    const [f, ...rest] = listItemsOf(step) ?? []
    // A step has three items, as in [:r x nil], so a pair like ["r" 255] is ordinary data.
    return f !== undefined && rest.length >= 2 && matches(keywordNameOf(f))
  })

/**
 * Gives the kind `txn` to the reads and writes whose values are lists of steps like `[:r x nil]` (Jepsen's
 * micro-operations). Nothing changes if such lists are just the data that the test stores. That is assumed for any
 * history with an `add`, which tests a set or a counter rather than registers.
 */
export const markTransactions = (pairs: readonly EntryPair[]): readonly EntryPair[] => {
  const isStep = (f: string): boolean => isReadStep(f) || isWriteStep(f) || f === 'append'
  // A plain read that returns [[:w x 1]] is no transaction, so in this test lists that look like micro-operations are
  // just stored data.
  const areStepsData = pairs.some(
    pair => pair.kind === 'read' && !isNonNil(pair.call.value) && hasStep(okCompletionOf(pair), isWriteStep),
  )
  if (areStepsData || pairs.some(({ kind }) => kind === 'add')) return pairs
  return pairs.map(pair =>
    (pair.kind === 'read' || pair.kind === 'write') &&
    (hasStep(pair.call, isStep) || hasStep(okCompletionOf(pair), isStep))
      ? { ...pair, kind: 'txn' }
      : pair,
  )
}

const stepsOf = ({ value: list = EDN_NIL, type, line }: JepsenEntry, file: string): readonly MicroOperation[] => {
  const rejectMalformed = (found: Edn): never => {
    const reason = `a transaction is a list of [:r key value] and [:w key value], but this one has ${toShortText(ednText(found))}`
    throw new BadHistory(file, line, reason)
  }
  return (listItemsOf(list) ?? rejectMalformed(list)).map(step => {
    const [name, key, value, ...more] = listItemsOf(step) ?? []
    if (name === undefined || key === undefined) return rejectMalformed(step)
    const f = keywordNameOf(name)
    if (!isReadStep(f) && !isWriteStep(f))
      throw new BadHistory(file, line, `a transaction may read (:r) and write (:w) registers, not :${toShortText(f)}`)
    if (more.length > 0 || (value === undefined && (isWriteStep(f) || type === 'ok'))) return rejectMalformed(step)
    return { f, key, value: value ?? EDN_NIL }
  })
}

const signatureOf = (steps: readonly MicroOperation[]): string =>
  steps
    .map(({ f, key }) => `${f.charAt(0)} ${ednText(key)}`)
    .sort()
    .join()

/**
 * The steps of a transaction, taken from its `:ok` completion if that lists them, and otherwise from its call. @throws
 * BadHistory for anything but reads and writes of registers, or if call and completion have different steps.
 */
export const microOperationsOf = (pair: EntryPair, file: string): readonly MicroOperation[] => {
  const { call, end } = pair
  const response = okCompletionOf(pair)
  if (!isNonNil(call.value) && end?.type === 'fail') return []
  if (response === undefined) return stepsOf(call, file)
  if (!isNonNil(call.value)) return stepsOf(response, file)
  const callSteps = stepsOf(call, file)
  if (!isNonNil(response.value) && callSteps.every(({ f }) => isWriteStep(f))) return callSteps
  const responseSteps = stepsOf(response, file)
  if (callSteps.length === 0 || signatureOf(callSteps) === signatureOf(responseSteps)) return responseSteps
  const reason = `this transaction differs from its call at line ${call.line}; both must read and write the same keys`
  throw new BadHistory(file, response.line, reason)
}
