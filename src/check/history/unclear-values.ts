import { plain } from '../wording.ts'
import { BadHistory } from './bad-history.ts'
import { type Edn, nil, untagged } from './edn.ts'
import { ednText } from './edn-json.ts'
import { isGiven } from './entry.ts'
import { answerOf, type Pair } from './pair-up.ts'

const partsOf = (value: Edn): readonly Edn[] | undefined => {
  const bare = untagged(value)
  return bare.is === 'map' ? bare.entries.flat() : 'items' in bare ? bare.items : undefined
}

/** Clojure ends a collection with `...` when it is longer than `*print-length*`. */
const isAbridged = (value: Edn): boolean =>
  value.is === 'symbol' ? value.text === '...' : (partsOf(value)?.some(isAbridged) ?? false)

/** The identity of the object that an operation acts on. */
export const objectOf = ({ call }: Pair): string => (call.key === undefined ? '' : ednText(call.key))

/** Refuses values that no model gives a meaning to. `appended` has the objects that something is appended to. @throws BadHistory */
export const refuseUnclearValues = (pairs: readonly Pair[], appended: ReadonlySet<string>, file: string): void => {
  const types = new Map<string, Edn['is']>()
  const kinds = new Set(pairs.map(({ kind }) => kind))
  const transactional = kinds.has('txn') && !kinds.has('write') && !kinds.has('cas')
  const keyed = pairs.some(({ kind, call }) => kind === 'txn' && isGiven(call.key))
  for (const pair of pairs) {
    const { kind, call, end } = pair
    if (end?.type === 'fail') continue
    const answer = answerOf(pair)
    const reads = kind === 'read' || kind === 'get'
    const { value, line } = isGiven(answer?.value) ? answer : call
    if (value === undefined && (kind === 'write' || kind === 'put' || kind === 'append'))
      throw new BadHistory(file, line, `this ${kind} has no :value; add the value that it writes`)
    if (!isGiven(value) || (reads && answer === undefined)) continue
    if (isAbridged(value))
      throw new BadHistory(file, line, 'this value was shortened with "..."; print the history without *print-length*')
    // Knossos copies the result of a read into its call. Any other collection there selects what to read.
    const asked = call.value ?? nil
    if (reads && partsOf(asked)?.length && ednText(asked) !== ednText(value)) {
      const reason = `this ${kind} is called with ${plain(ednText(asked))}; call it with nil, or as a transaction [[:r key nil]]`
      throw new BadHistory(file, call.line, reason)
    }
    if (kind === 'add' && isGiven(call.value) && ednText(asked) !== ednText(value)) {
      const reason = `this add is called with ${plain(ednText(asked))} but returns another value; record what was added in both entries`
      throw new BadHistory(file, line, reason)
    }
    if (reads && transactional && (call.key === undefined || keyed)) {
      const reason = 'this read does not name a register of the transactions; record it as [[:r key value]]'
      throw new BadHistory(file, line, reason)
    }
    const object = objectOf(pair)
    if (!appended.has(object)) continue
    if (kind !== 'append' && !types.has(object)) types.set(object, value.is)
    if (partsOf(value) !== undefined || (kind !== 'append' && types.get(object) !== value.is)) {
      const reason = `append joins strings, but this key also holds other values (here ${plain(ednText(value))}); record them all as strings`
      throw new BadHistory(file, line, reason)
    }
  }
}
