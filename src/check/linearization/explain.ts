import { canonicalJson, type Json, kvText } from '../../kernel/json.ts'
import { type History, isRead, type Operation } from '../../kernel/operation.ts'
import { formatCount } from '../../kernel/plural.ts'
import { explainAbortedRead } from '../aborted-read.ts'
import { describeOperation, formatName, formatValue, type TimeFormat, timeInSeconds, toShortText } from '../format.ts'
import { casInput, casMissed, type ObjectState } from '../model.ts'
import type { HistoryPartition } from '../partition.ts'

/** Whether an operation may have overwritten the value of a register or a key. */
export const isOverwrite = (op: Operation): boolean =>
  op.outcome !== 'fail' && (op.kind === 'write' || op.kind === 'put' || (op.kind === 'cas' && !casMissed(op)))

/**
 * The value that a write or a cas leaves if it takes effect. Unlike `valueWrittenBy`, it checks neither kind nor
 * outcome, and returns the value itself and not its canonical text.
 */
export const intendedValueOf = (op: Operation): Json => (op.kind === 'cas' ? casInput(op).to : op.input)

const formatInterval = (op: Operation, timeFormat: TimeFormat): string =>
  op.returnedUs === null || op.outcome === 'unknown'
    ? `asked ${timeFormat.at(op.invokedUs)}, never answered`
    : `asked ${timeFormat.at(op.invokedUs)}, answered ${timeFormat.at(op.returnedUs)}`

const answeredBefore = (a: Operation, b: Operation): boolean =>
  a.outcome !== 'unknown' && a.returnedUs !== null && a.returnedUs < b.invokedUs

const formatResult = (read: Operation): string => formatValue(read.kind === 'get' ? (read.output ?? '') : read.output)

/**
 * The model's state in which `read` would return `value`. Values are compared in this form, because different values
 * may be shown alike.
 */
const stateFor = (read: Operation, value: Json): ObjectState =>
  read.kind === 'get' ? kvText(value) : canonicalJson(value)

const sawInitialValue = (read: Operation, { initial }: HistoryPartition): boolean =>
  stateFor(read, read.output) === initial

/** Whether `op` may have written the value that `read` returned: it writes that value, and did not fail. */
export const wroteResultOf = (read: Operation, op: Operation): boolean =>
  isOverwrite(op) && stateFor(read, intendedValueOf(op)) === stateFor(read, read.output)

/**
 * The latest write that had definitely overwritten what `read` returned: it finished before the read was called, and
 * started after every write of that value had finished. Such a pair is a violation by itself, and the most common one.
 * Undefined if the history has appends, adds or transactions, which can produce a value in other ways.
 */
const overwriterOf = (read: Operation, history: History, partition: HistoryPartition): Operation | undefined => {
  const isGrowing = history.some(op => op.kind === 'append' || op.kind === 'add' || op.kind === 'txn')
  if (isGrowing || !isRead(read)) return undefined
  const sources = history.filter(op => wroteResultOf(read, op))
  if (sawInitialValue(read, partition) ? sources.some(op => op.outcome === 'unknown') : sources.length === 0)
    return undefined
  return history.findLast(
    op =>
      isOverwrite(op) &&
      !wroteResultOf(read, op) &&
      answeredBefore(op, read) &&
      sources.every(source => answeredBefore(source, op)),
  )
}

/** Whether a read of a register returned a value that nobody had tried to write. */
const isThinAirRead = (read: Operation, history: History, partition: HistoryPartition): boolean =>
  isRead(read) &&
  partition.model.name === 'register' &&
  !history.some(op => op.kind === 'txn') &&
  !sawInitialValue(read, partition) &&
  !history.some(op => wroteResultOf(read, op))

/**
 * Finds a conflict that needs no search: `culprit` read a value that was never written, or that had been overwritten.
 * `history` is the failing prefix of one object's history (`partition`). Returns the conflicting operations, with
 * `culprit` last, or undefined if neither is the case.
 */
export const findSimpleConflict = (
  culprit: Operation,
  history: History,
  partition: HistoryPartition,
): History | undefined => {
  if (isThinAirRead(culprit, history, partition)) return [culprit]
  const overwriter = overwriterOf(culprit, history, partition)
  return overwriter === undefined ? undefined : [overwriter, culprit]
}

const explainStale = (read: Operation, overwriter: Operation, history: History, timeFormat: TimeFormat): string => {
  const value = formatResult(read)
  const sources = history.filter(op => wroteResultOf(read, op))
  const source = sources.at(-1)
  const writer =
    source === undefined || sources.length > 1
      ? `all writes of ${value}`
      : `${formatName(source.client)}'s write of ${value}`
  const since =
    source === undefined
      ? `the initial value ${value} was gone by then.`
      : `${writer} had finished before that one began, ${sources.length > 1 ? 'the last ' : ''}${timeFormat.at(source.returnedUs ?? 0)}: it was already overwritten.`
  return `${formatName(overwriter.client)}'s write of ${formatValue(intendedValueOf(overwriter))} had finished ${timeFormat.at(overwriter.returnedUs ?? 0)}, before the read began, and ${since}`
}

/**
 * Explains in sentences why no order accounts for the answer to `culprit`. `others` conflict with it, and `history` is
 * the failing prefix of one object's history (`partition`).
 */
export const explainConflict = (
  culprit: Operation,
  others: History,
  history: History,
  partition: HistoryPartition,
  timeFormat: TimeFormat = timeInSeconds,
): string => {
  const where = partition.key === '' ? '' : ` (key ${toShortText(partition.key)})`
  const when = culprit.returnedUs === null ? '' : ` ${timeFormat.at(culprit.returnedUs)}`
  const opening = `${formatName(culprit.client)} ${describeOperation(culprit)}${where}${when}, asked ${timeFormat.at(culprit.invokedUs)}.`
  const overwriter = overwriterOf(culprit, history, partition)
  if (overwriter !== undefined) return `${opening} ${explainStale(culprit, overwriter, history, timeFormat)}`
  const abortedRead = explainAbortedRead(culprit, history)
  if (abortedRead !== undefined && others.length === 0) return `${opening} ${abortedRead}`
  if (isThinAirRead(culprit, history, partition)) {
    return `${opening} Nobody had tried to write ${formatResult(culprit)} by then.`
  }
  if (others.length === 0) return `${opening} No operation that had begun by then can explain that.`
  const maxListed = 6
  const list = others
    .slice(-maxListed)
    .map(op => `${formatName(op.client)} ${describeOperation(op)} (${formatInterval(op, timeFormat)})`)
  const more = others.length > maxListed ? ` (and ${formatCount(others.length - maxListed, 'earlier operation')})` : ''
  return `${opening} That conflicts with: ${list.join('; ')}${more}. No single order of these operations, each placed between its call and its answer, explains every answer.${abortedRead === undefined ? '' : ` ${abortedRead}`}`
}
