import { canonicalJson, type Json } from '../../kernel/json.ts'
import type { History, Operation } from '../../kernel/operation.ts'
import { casInput, isCasMismatch } from '../model.ts'
import { programOrderOf } from '../program-order.ts'
import { transactionAccessesOf } from '../transaction.ts'

/** One read or write of one key by one client. A `cas` or a transaction is a sequence of several accesses. */
export interface Access {
  readonly op: Operation
  /** The index of its client in `ProgramOrder.programs`. */
  readonly client: number
  readonly type: 'read' | 'write'
  readonly key: string
  /** The value as canonical JSON. */
  readonly value: string
  /**
   * The accesses that directly precede this one in program order, as indexes into the list from `accessesOf`. There can
   * be several if the client's earlier operations overlapped.
   */
  readonly programPredecessors: readonly number[]
}

const partsOf = (op: Operation): readonly Pick<Access, 'type' | 'key' | 'value'>[] => {
  const isOk = op.outcome === 'ok'
  const part = (type: Access['type'], value: Json) => ({ type, key: op.key, value: canonicalJson(value) })
  if (op.outcome === 'fail') return []
  switch (op.kind) {
    case 'read':
    case 'get':
      return isOk ? [part('read', op.output)] : []
    case 'write':
    case 'put':
      return [part('write', op.input)]
    case 'cas': {
      // A cas whose comparison failed shows only that the register held some other value, so it reads from no
      // particular write. Leaving it out can only make the check more lenient.
      if (isCasMismatch(op)) return []
      const { from, to } = casInput(op)
      return isOk ? [part('read', from), part('write', to)] : [part('write', to)]
    }
    case 'txn':
      return transactionAccessesOf(op).flatMap(({ f, key, value, adds }) =>
        adds === undefined && (f === 'w' || isOk)
          ? [{ type: f === 'w' ? ('write' as const) : ('read' as const), key, value: canonicalJson(value) }]
          : [],
      )
    default:
      return []
  }
}

/**
 * The reads and writes of a history. Each access lists its predecessors in program order. A write without a response
 * may take effect at any later time, so nothing follows it in program order.
 */
export const accessesOf = (history: History): readonly Access[] => {
  const accesses: Access[] = []
  const add = (op: Operation, client: number, predecessors: readonly number[]): readonly number[] => {
    let last = predecessors
    for (const part of partsOf(op)) {
      accesses.push({ op, client, ...part, programPredecessors: last })
      last = [accesses.length - 1]
    }
    return last === predecessors ? [] : last
  }
  const { programs, indeterminate } = programOrderOf(history)
  const ends = programs.map((program, client) => {
    let before: readonly number[] = []
    return program.map(overlapGroup => {
      const groupEnds: (readonly [Operation, readonly number[]])[] = []
      for (const op of overlapGroup) {
        const earlier = groupEnds
          .filter(([other]) => (other.returnedUs ?? Infinity) <= op.invokedUs)
          .flatMap(([, last]) => last)
        groupEnds.push([op, add(op, client, [...before, ...earlier])])
      }
      const all = groupEnds.flatMap(([, last]) => last)
      if (all.length > 0) before = all
      return before
    })
  })
  for (const { op, client, precedingOverlapGroups } of indeterminate)
    add(op, client, ends[client]?.[precedingOverlapGroups - 1] ?? [])
  return accesses
}
