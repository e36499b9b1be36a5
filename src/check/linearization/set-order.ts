import { canonicalJson, type Json } from '../../kernel/json.ts'
import type { History, Operation } from '../../kernel/operation.ts'
import type { Subhistory } from '../subhistory.ts'

const responseUsOf = (op: Operation): number => op.returnedUs ?? Number.POSITIVE_INFINITY
const elementsOf = (list: Json): ReadonlySet<string> => new Set(Array.isArray(list) ? list.map(canonicalJson) : [])

/**
 * Decides whether the history of a grow-only set is linearizable, without a search. The set never shrinks, so reads
 * take effect in order of size, and each contains the elements of the previous read.
 *
 * Each read is linearized as early as possible (`earliestUs`): once it is invoked, the previous read is linearized, and
 * an add has been invoked for each element. That fails if the read has completed by then, or if it lacks an element
 * whose add has completed by then.
 *
 * Returns the conflicting operations, starting with a read, or an empty list if the history is linearizable.
 */
export const nonLinearizableOpsOfSet = ({ operations, initial }: Subhistory): History => {
  const adds = operations.filter(op => op.kind === 'add' && op.outcome !== 'fail')
  const firstAdd = new Map(adds.toReversed().map(op => [canonicalJson(op.input), op]))
  const due = adds.filter(op => op.outcome === 'ok').sort((a, b) => responseUsOf(b) - responseUsOf(a))
  const reads = operations
    .filter(op => op.kind === 'read' && op.outcome === 'ok')
    .map(read => ({ read, size: elementsOf(read.output).size }))
    .sort((a, b) => a.size - b.size || a.read.invokedUs - b.read.invokedUs)
  let held: ReadonlySet<string> = new Set(initial === '' ? [] : initial.split('\n'))
  let previous: History = []
  let earliestUs = Number.NEGATIVE_INFINITY
  // What last raised `earliestUs`: `[read]`, or `[add, the read that saw its element]`.
  let delayingOps: History = []
  for (const { read } of reads) {
    const saw = elementsOf(read.output)
    for (const element of held) if (!saw.has(element)) return [read, ...previous]
    if (read.invokedUs > earliestUs) [earliestUs, delayingOps] = [read.invokedUs, [read]]
    for (const element of saw) {
      if (held.has(element)) continue
      const add = firstAdd.get(element)
      if (add === undefined || add.invokedUs > responseUsOf(read)) return [read]
      if (add.invokedUs > earliestUs) [earliestUs, delayingOps] = [add.invokedUs, [add, read]]
    }
    if (earliestUs > responseUsOf(read)) return [read, ...delayingOps]
    for (let add = due.at(-1); add !== undefined && responseUsOf(add) < earliestUs; add = due.at(-1)) {
      if (!saw.has(canonicalJson(add.input))) return [...new Set([read, add, ...delayingOps])]
      due.pop()
    }
    held = saw
    previous = [read]
  }
  return []
}
