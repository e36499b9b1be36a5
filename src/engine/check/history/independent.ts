import { sanitizeAndElideMiddle } from '../format.ts'
import { stripTags } from './edn.ts'
import { canonicalEdn, ednToPlainText } from './edn-json.ts'
import { isNil, isNonNil, itemsOfList, type JepsenEntry } from './entry.ts'
import { HistoryFileError } from './history-file-error.ts'
import { type JepsenEntryPair, okCompletionOf } from './pair-entries.ts'

const splitTuple = (entry: JepsenEntry, assumesTuples: boolean, file: string): JepsenEntry => {
  const isTagged = entry.value?.is === 'tagged' && entry.value.tag.startsWith('jepsen.independent')
  if (entry.key !== undefined || !(assumesTuples || isTagged)) return entry
  const bare = entry.value && stripTags(entry.value)
  if (bare?.is === 'list' && bare.items.length === 2) return { ...entry, key: bare.items[0], value: bare.items[1] }
  const fields =
    bare?.is === 'map' ? new Map(bare.entries.map(([name, field]) => [ednToPlainText(name), field])) : undefined
  const [key, value] = [fields?.get('key'), fields?.get('value') ?? fields?.get('val')]
  if (key !== undefined && value !== undefined) return { ...entry, key, value }
  throw new HistoryFileError(
    file,
    entry.line,
    'with --independent every :value is a pair [key value], but this one is not',
  )
}

/**
 * Jepsen records `[key value]` tuples when it tests many independent keys at once. With `assumesTuples`
 * (`--independent`), every value must be one. Otherwise only values tagged `#jepsen.independent` are split.
 * @throws HistoryFileError
 */
export const splitKeyValueTuples = (pair: JepsenEntryPair, assumesTuples: boolean, file: string): JepsenEntryPair => {
  const invocation = splitTuple(pair.invocation, assumesTuples, file)
  const okCompletion = okCompletionOf(pair)
  const completion = okCompletion && splitTuple(okCompletion, assumesTuples, file)
  if (
    completion?.key !== undefined &&
    (invocation.key === undefined || canonicalEdn(completion.key) !== canonicalEdn(invocation.key))
  ) {
    const called = `process ${sanitizeAndElideMiddle(canonicalEdn(invocation.process))} called ${invocation.f} at line ${invocation.line}`
    throw new HistoryFileError(file, completion.line, `${called}, but this answers ${completion.f} of another key`)
  }
  return { ...pair, invocation, completion: completion ?? pair.completion }
}

const looksLikeTuple = ({ value }: JepsenEntry): boolean => {
  const [key, ...rest] = itemsOfList(value) ?? []
  return rest.length === 1 && isNonNil(key) && itemsOfList(key) === undefined
}

/** Without `--independent`, all keys would wrongly be checked as a single register. */
export const rejectTuplesWithoutIndependentFlag = (operations: readonly JepsenEntryPair[], file: string): void => {
  const allLookLikeTuples = operations.every(({ invocation }) => looksLikeTuple(invocation))
  for (const { kind, invocation } of operations) {
    const items = itemsOfList(invocation.value)
    if (invocation.key !== undefined || items?.length !== 2) continue
    const isRead = kind === 'read' || kind === 'get'
    const isReadOfKey = isRead && isNil(items[1])
    const hasListAfterKey = (isRead || kind === 'cas' || kind === 'txn') && itemsOfList(items[1]) !== undefined
    // Two items alone do not prove a `[key value]` tuple, because a plain cas is `[old new]`.
    const isTuple = isReadOfKey || (allLookLikeTuples && hasListAfterKey)
    if (!isTuple) continue
    const reason = `this ${kind} has a key, as Jepsen's independent tuples [key value] do; check it with --independent`
    throw new HistoryFileError(file, invocation.line, reason)
  }
}
