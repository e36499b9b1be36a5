import { sanitizeAndElideMiddle } from '../format.ts'
import { stripTags } from './edn.ts'
import { canonicalEdn, ednToPlainText } from './edn-json.ts'
import { isNonNil, itemsOfList, type JepsenEntry } from './entry.ts'
import { HistoryFileError } from './history-file-error.ts'
import { type JepsenEntryPair, okCompletionOf } from './pair-entries.ts'

/**
 * Splits an entry's value into a key and a value, if it is one of Jepsen's independent tuples. Such a tuple is a list
 * `[key value]`, or a map with a key and a value.
 */
const splitTuple = (entry: JepsenEntry, independent: boolean, file: string): JepsenEntry => {
  const marked = entry.value?.is === 'tagged' && entry.value.tag.startsWith('jepsen.independent')
  if (entry.key !== undefined || !(independent || marked)) return entry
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
 * Sets `key` on an operation's invocation and completion by splitting their `[key value]` tuples. Jepsen records such
 * tuples when it tests many independent keys at once. A value counts as a tuple if it is tagged `#jepsen.independent`,
 * or if `independent` is true.
 * @throws HistoryFileError
 */
export const splitKeyValueTuples = (pair: JepsenEntryPair, independent: boolean, file: string): JepsenEntryPair => {
  const invocation = splitTuple(pair.invocation, independent, file)
  const response = okCompletionOf(pair)
  const end = response && splitTuple(response, independent, file)
  if (
    end?.key !== undefined &&
    (invocation.key === undefined || canonicalEdn(end.key) !== canonicalEdn(invocation.key))
  ) {
    const called = `process ${sanitizeAndElideMiddle(canonicalEdn(invocation.process))} called ${invocation.f} at line ${invocation.line}`
    throw new HistoryFileError(file, end.line, `${called}, but this answers ${end.f} of another key`)
  }
  return { ...pair, invocation, completion: end ?? pair.completion }
}

/**
 * Rejects a history that seems to consist of Jepsen's `[key value]` tuples, but has neither their EDN tag nor the
 * `--independent` option. It would wrongly be checked as one register. A pair alone proves nothing, since a plain cas
 * is `[old new]`, so one of these signs is needed:
 * - A read is invoked with `[key nil]`.
 * - Every invocation is a pair, and some read, cas or transaction has a list as its second item: `[key [old new]]`.
 * @throws HistoryFileError
 */
export const rejectUnmarkedTuples = (pairs: readonly JepsenEntryPair[], file: string): void => {
  const allKeyed = pairs.every(({ invocation }) => {
    const [key, ...rest] = itemsOfList(invocation.value) ?? []
    return rest.length === 1 && isNonNil(key) && itemsOfList(key) === undefined
  })
  for (const { kind, invocation } of pairs) {
    const items = itemsOfList(invocation.value)
    if (invocation.key !== undefined || items?.length !== 2) continue
    const isRead = kind === 'read' || kind === 'get'
    const isNested = allKeyed && (isRead || kind === 'cas' || kind === 'txn') && itemsOfList(items[1]) !== undefined
    if (!isNested && !(isRead && !isNonNil(items[1]))) continue
    const reason = `this ${kind} has a key, as Jepsen's independent tuples [key value] do; check it with --independent`
    throw new HistoryFileError(file, invocation.line, reason)
  }
}
