import { plain } from '../wording.ts'
import { BadHistory } from './bad-history.ts'
import { untagged } from './edn.ts'
import { ednText, nameOf } from './edn-json.ts'
import { type Entry, isGiven, itemsOf } from './entry.ts'
import { answerOf, type Pair } from './pair-up.ts'

/** Splits one of Jepsen's independent tuples: `[key value]`, or a record with both. */
const split = (entry: Entry, independent: boolean, file: string): Entry => {
  const marked = entry.value?.is === 'tagged' && entry.value.tag.startsWith('jepsen.independent')
  if (entry.key !== undefined || !(independent || marked)) return entry
  const bare = entry.value && untagged(entry.value)
  if (bare?.is === 'list' && bare.items.length === 2) return { ...entry, key: bare.items[0], value: bare.items[1] }
  const members = bare?.is === 'map' ? new Map(bare.entries.map(([name, one]) => [nameOf(name), one])) : undefined
  const [key, value] = [members?.get('key'), members?.get('value') ?? members?.get('val')]
  if (key !== undefined && value !== undefined) return { ...entry, key, value }
  throw new BadHistory(file, entry.line, 'with --independent every :value is a pair [key value], but this one is not')
}

/** An operation with its key taken out of its values, if they are independent tuples. @throws BadHistory */
export const withKey = (pair: Pair, independent: boolean, file: string): Pair => {
  const call = split(pair.call, independent, file)
  const answer = answerOf(pair)
  const end = answer && split(answer, independent, file)
  if (end?.key !== undefined && (call.key === undefined || ednText(end.key) !== ednText(call.key))) {
    const called = `process ${plain(ednText(call.process))} called ${call.f} at line ${call.line}`
    throw new BadHistory(file, end.line, `${called}, but this answers ${end.f} of another key`)
  }
  return { ...pair, call, end: end ?? pair.end }
}

/**
 * Refuses tuples that nothing marks as such, because they would be judged as the values of one register. Two things give them away:
 * a read that is called with `[key nil]`, and `[key [old new]]` in a history in which every value starts with a key. @throws BadHistory
 */
export const refuseUnmarkedTuples = (pairs: readonly Pair[], file: string): void => {
  const allKeyed = pairs.every(({ call }) => {
    const [key, ...rest] = itemsOf(call.value) ?? []
    return rest.length === 1 && isGiven(key) && itemsOf(key) === undefined
  })
  for (const { kind, call } of pairs) {
    const items = itemsOf(call.value)
    if (call.key !== undefined || items?.length !== 2) continue
    const reads = kind === 'read' || kind === 'get'
    const nested = allKeyed && (reads || kind === 'cas' || kind === 'txn') && itemsOf(items[1]) !== undefined
    if (!nested && !(reads && !isGiven(items[1]))) continue
    const reason = `this ${kind} has a key, as Jepsen's independent tuples [key value] do; check it with --independent`
    throw new BadHistory(file, call.line, reason)
  }
}
