import { isSameJson, type Json } from '../kernel/json.ts'
import { type History, isRead, type Operation } from '../kernel/operation.ts'
import { casInput, casMissed, mutexStepOf } from './model.ts'
import { type Access, accesses } from './transaction.ts'
import { named, plain, shown } from './wording.ts'

/** The values that an operation saw and that it asked to write. */
const valuesOf = (op: Operation): readonly Access[] => {
  const { key, kind } = op
  if (kind === 'txn') return accesses(op)
  if (isRead(op)) return [{ f: 'r', key, value: op.output }]
  if (kind !== 'cas') return [{ f: 'w', key, value: op.input }]
  const { from, to } = casInput(op)
  const write: Access = { f: 'w', key, value: to }
  return casMissed(op) ? [write] : [{ f: 'r', key, value: from }, write]
}

const shows = (seen: Json, written: Json, { kind }: Operation): boolean => {
  if (kind === 'add' && Array.isArray(seen)) return seen.some(element => isSameJson(element, written))
  if (kind === 'append' && typeof seen === 'string' && typeof written === 'string') return seen.includes(written)
  return isSameJson(seen, written)
}

const failed = (op: Operation): boolean => op.outcome === 'fail' || casMissed(op)

/** If `reader` saw a value that only failed operations had tried to write (an aborted read), a sentence that names one of them. */
export const failedWriteSeenBy = (reader: Operation, history: History): string | undefined => {
  if (mutexStepOf(reader) !== undefined) return undefined
  const seen = valuesOf(reader).filter(({ f, value }) => f === 'r' && value !== null)
  const writes = history
    .filter(op => op.invokedUs <= (reader.returnedUs ?? Number.POSITIVE_INFINITY))
    .flatMap(op => valuesOf(op).flatMap(({ f, key, value }) => (f === 'w' ? [{ op, key, value }] : [])))
  const possible = new Set(writes.filter(({ op }) => !failed(op)).map(({ key, value }) => JSON.stringify([key, value])))
  const source = writes.findLast(
    ({ op, key, value }) =>
      !possible.has(JSON.stringify([key, value])) &&
      seen.some(read => read.key === key && shows(read.value, value, op)),
  )
  if (source === undefined) return undefined
  const { client, kind, id } = source.op
  const verb = kind === 'add' || kind === 'append' ? kind : 'write'
  return `${named(client)} had asked to ${verb} ${shown(source.value)}, but that operation (${plain(id)}) failed, so it must have no effect.`
}
