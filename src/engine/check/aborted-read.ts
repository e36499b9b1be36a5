import { isSameJson, type Json } from '../kernel/json.ts'
import { type History, isRead, type Operation } from '../kernel/operation.ts'
import { formatHistoryValue, formatNodeId, sanitizeAndElideMiddle } from './format.ts'
import { casInput, isCasMismatch, mutexOperationOf } from './model.ts'
import { type TransactionAccess, transactionAccessesOf } from './transaction.ts'

/** A cas whose comparison failed does not reveal what it read, so only its attempted write is listed. */
const readsAndWritesOf = (op: Operation): readonly TransactionAccess[] => {
  const { key, kind } = op
  if (kind === 'txn') return transactionAccessesOf(op)
  if (isRead(op)) return [{ f: 'r', key, value: op.output }]
  if (kind !== 'cas') return [{ f: 'w', key, value: op.input }]
  const { from, to } = casInput(op)
  const write: TransactionAccess = { f: 'w', key, value: to }
  return isCasMismatch(op) ? [write] : [{ f: 'r', key, value: from }, write]
}

const isReadAccess = ({ f }: TransactionAccess): boolean => f === 'r'

const reflectsWrite = (seen: Json, written: Json, { kind }: Operation): boolean => {
  if (kind === 'add' && Array.isArray(seen)) return seen.some(element => isSameJson(element, written))
  if (kind === 'append' && typeof seen === 'string' && typeof written === 'string') return seen.includes(written)
  return isSameJson(seen, written)
}

const hasFailed = (op: Operation): boolean => op.outcome === 'fail' || isCasMismatch(op)

/** Explains an aborted read (Adya's G1a): `reader` saw a value that only failed operations had tried to write. */
export const explainAbortedRead = (reader: Operation, history: History): string | undefined => {
  if (mutexOperationOf(reader) !== undefined) return undefined
  // A read of nil proves nothing, because nil may be the initial value.
  const seen = readsAndWritesOf(reader).filter(access => isReadAccess(access) && access.value !== null)
  const writes = history
    .filter(op => op.invokedUs <= (reader.returnedUs ?? Number.POSITIVE_INFINITY))
    .flatMap(op => readsAndWritesOf(op).flatMap(access => (isReadAccess(access) ? [] : [{ ...access, op }])))
  const possiblyWritten = new Set(
    writes.filter(({ op }) => !hasFailed(op)).map(({ key, value }) => JSON.stringify([key, value])),
  )
  const failedWrite = writes.findLast(
    ({ op, key, value }) =>
      !possiblyWritten.has(JSON.stringify([key, value])) &&
      seen.some(read => read.key === key && reflectsWrite(read.value, value, op)),
  )
  if (failedWrite === undefined) return undefined
  const { client, kind, id } = failedWrite.op
  const verb = kind === 'add' || kind === 'append' ? kind : 'write'
  return `${formatNodeId(client)} had asked to ${verb} ${formatHistoryValue(failedWrite.value)}, but that operation (${sanitizeAndElideMiddle(id)}) failed, so it must have no effect.`
}
