import { plain } from '../wording.ts'
import { BadHistory } from './bad-history.ts'
import { type Edn, nil } from './edn.ts'
import { ednText } from './edn-json.ts'
import { type Entry, isGiven, itemsOf, wordOf } from './entry.ts'
import { answerOf, type Pair } from './pair-up.ts'

/** One step of a transaction. Jepsen's tests write `[:r x nil]` and `[:w x 1]`, Knossos writes `:read` and `:write`. */
interface MicroOperation {
  readonly f: string
  readonly key: Edn
  readonly value: Edn
}

const reads = (f: string): boolean => f === 'r' || f === 'read'
const writes = (f: string): boolean => f === 'w' || f === 'write'

const hasStep = (entry: Entry | undefined, matches: (f: string) => boolean): boolean =>
  (itemsOf(entry?.value) ?? []).some(step => {
    const [f, ...rest] = itemsOf(step) ?? []
    // A pair like ["r" 255] is ordinary data.
    return f !== undefined && rest.length >= 2 && matches(wordOf(f))
  })

/** Marks as transactions the reads and writes whose values are micro-operations. */
export const withTransactions = (pairs: readonly Pair[]): readonly Pair[] => {
  const isStep = (f: string): boolean => reads(f) || writes(f) || f === 'append'
  // If a plain read returns [[:w x 1]], then such lists are the data that this test stores.
  const stored = pairs.some(
    pair => pair.kind === 'read' && !isGiven(pair.call.value) && hasStep(answerOf(pair), writes),
  )
  if (stored || pairs.some(({ kind }) => kind === 'add')) return pairs
  return pairs.map(pair =>
    (pair.kind === 'read' || pair.kind === 'write') && (hasStep(pair.call, isStep) || hasStep(answerOf(pair), isStep))
      ? { ...pair, kind: 'txn' }
      : pair,
  )
}

const stepsOf = ({ value: list = nil, type, line }: Entry, file: string): readonly MicroOperation[] => {
  const malformed = (found: Edn): never => {
    const reason = `a transaction is a list of [:r key value] and [:w key value], but this one has ${plain(ednText(found))}`
    throw new BadHistory(file, line, reason)
  }
  return (itemsOf(list) ?? malformed(list)).map(step => {
    const [name, key, value, ...more] = itemsOf(step) ?? []
    if (name === undefined || key === undefined) return malformed(step)
    const f = wordOf(name)
    if (!reads(f) && !writes(f))
      throw new BadHistory(file, line, `a transaction may read (:r) and write (:w) registers, not :${plain(f)}`)
    if (more.length > 0 || (value === undefined && (writes(f) || type === 'ok'))) return malformed(step)
    return { f, key, value: value ?? nil }
  })
}

const outline = (steps: readonly MicroOperation[]): string =>
  steps
    .map(({ f, key }) => `${f.charAt(0)} ${ednText(key)}`)
    .sort()
    .join()

/** The steps of a transaction, taken from its answer if it has one. @throws BadHistory for anything but reads and writes of registers. */
export const microOperationsOf = (pair: Pair, file: string): readonly MicroOperation[] => {
  const { call, end } = pair
  const answer = answerOf(pair)
  if (!isGiven(call.value) && end?.type === 'fail') return []
  if (answer === undefined) return stepsOf(call, file)
  if (!isGiven(call.value)) return stepsOf(answer, file)
  const asked = stepsOf(call, file)
  if (!isGiven(answer.value) && asked.every(({ f }) => writes(f))) return asked
  const answered = stepsOf(answer, file)
  if (asked.length === 0 || outline(asked) === outline(answered)) return answered
  const reason = `this transaction differs from its call at line ${call.line}; both must read and write the same keys`
  throw new BadHistory(file, answer.line, reason)
}
