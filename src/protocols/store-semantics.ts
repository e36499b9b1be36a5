/**
 * What a request means to each store, so that a run is judged by what its store really does. A protocol that is not
 * listed here behaves like `shared/kv-machine.ts`, or only passes requests on.
 */

import { isSameJson, type Json, type JsonObject, textOf } from '../kernel/json.ts'
import { lookup } from '../kernel/lookup.ts'
import { type History, isRead, type Operation, type OperationKind } from '../kernel/operation.ts'
import { sum } from '../kernel/sum.ts'
import { parseNameValuePairs } from './shared/name-value.ts'

export interface StoreSemantics {
  /** The data type of every key, if the store has only one. */
  readonly type?: 'register' | 'counter' | 'set' | 'text'
  /** The value of a key that has not been written; null by default. */
  readonly initial?: Json
  readonly preloaded?: JsonObject
  /** Set if even a confirmed write leaves no value behind. */
  readonly storesNothing?: true
  /** Set for a client whose requests keep their meaning, whichever server answers. */
  readonly overridesServer?: boolean
  /**
   * The operation of `shared/kv-machine.ts` that has the same effect and answer as `op`. Undefined if `op` neither
   * changes nor shows any stored data.
   */
  meaningOf?(op: Operation): Operation | undefined
  /** Why no sequential model describes these operations on one key, if none does. */
  whyUnmodelled?(operations: History): string | undefined
}

const as = (op: Operation, kind: OperationKind, input: Json = op.input): Operation =>
  op.kind === kind && op.input === input ? op : { ...op, kind, input }

const isWrite = ({ kind }: Operation): boolean => kind === 'write' || kind === 'put'

/** A store that refuses some requests. Such a request has no effect, even if the refusal never arrives. */
const accepting = (accepts: (op: Operation) => boolean): StoreSemantics => ({
  meaningOf: op => (op.outcome === 'unknown' && !accepts(op) ? undefined : op),
})

const READS_AND_WRITES = accepting(op => isRead(op) || isWrite(op))
const WITH_SIBLINGS: StoreSemantics = {
  ...READS_AND_WRITES,
  whyUnmodelled: operations =>
    operations.some(({ output }) => Array.isArray(output) && !operations.some(({ input }) => isSameJson(input, output)))
      ? 'a read returned concurrent versions together, which no model with one order of the writes describes'
      : undefined,
}
const ATTACKS: readonly string[] = ['change', 'forge', 'replay']

const crdt = (type: NonNullable<StoreSemantics['type']>): StoreSemantics => {
  if (type === 'register') return { type, ...READS_AND_WRITES }
  const accepts = (op: Operation): boolean => {
    if (type === 'set') return op.kind === 'add' || (isWrite(op) && Array.isArray(op.input))
    if (type === 'text') return (op.kind === 'append' || isWrite(op)) && typeof op.input === 'string'
    return op.kind === 'add' ? typeof (op.input ?? 1) === 'number' : isWrite(op) && typeof op.input === 'number'
  }
  return {
    type,
    meaningOf: op => (isRead(op) ? as(op, 'read') : accepts(op) ? op : undefined),
    whyUnmodelled: operations => {
      if (operations.some(isWrite))
        return `a write to a replicated ${type} changes only what its client had read, and no model describes that`
      return type === 'counter' && !addsUpInAnyOrder(operations.map(({ input }) => (input ?? 1) as number))
        ? 'the sum of such large or fine numbers depends on the order in which they are added'
        : undefined
    },
  }
}

/** The checker's counter keeps nine decimal places, which leaves room for the rounding errors of modest fractions. */
const addsUpInAnyOrder = (amounts: readonly number[]): boolean =>
  amounts.every(amount => Number(amount.toFixed(6)) === amount) &&
  sum(amounts.map(Math.abs)) <= (amounts.every(Number.isInteger) ? Number.MAX_SAFE_INTEGER : 10_000)

const isNumberStep = (step: Json): boolean => {
  const { f, key, value } = step as JsonObject
  return typeof key === 'string' && (f === 'r' || typeof value === 'number')
}

const databaseMeaningOf = (op: Operation): Operation | undefined => {
  if (isRead(op) || op.outcome === 'fail') return op
  if (op.kind === 'txn') return (op.input as readonly Json[]).every(isNumberStep) ? op : undefined
  const amount = op.input ?? 1
  return typeof amount === 'number' && (op.kind === 'add' || isWrite(op)) ? as(op, op.kind, amount) : undefined
}

/** A coordinator says only that a transaction is committed, and not what it read. */
const coordinatorMeaningOf = (op: Operation): Operation =>
  op.kind === 'txn'
    ? as(
        op,
        'txn',
        (op.input as readonly JsonObject[]).filter(({ f }) => f !== 'r'),
      )
    : op

const pairsOf = (option: Json | undefined, parse: (text: string) => Json): JsonObject =>
  Object.fromEntries(parseNameValuePairs(option as readonly string[]).map(([key, text]) => [key, parse(text)]))

const SEMANTICS: { readonly [protocol: string]: (config: JsonObject) => StoreSemantics } = {
  quorum: ({ conflict }) => (conflict === 'lww' ? READS_AND_WRITES : WITH_SIBLINGS),
  causal: () => READS_AND_WRITES,
  chain: () => READS_AND_WRITES,
  'stamped-store': () => accepting(({ kind }) => kind === 'read' || kind === 'write'),
  crdt: ({ type }) => crdt(type as NonNullable<StoreSemantics['type']>),
  database: ({ start }) => ({ initial: 0, preloaded: pairsOf(start, Number), meaningOf: databaseMeaningOf }),
  'lease-holder': () => ({
    meaningOf: op => {
      if (op.kind === 'add') return as(op, 'add', typeof op.input === 'number' ? op.input : 1)
      return READS_AND_WRITES.meaningOf?.(op)
    },
    whyUnmodelled: operations =>
      operations.some(op => op.kind === 'add') && operations.some(op => Array.isArray(op.input))
        ? 'a lease holder that adds to a list starts again from 0, and no model describes that'
        : undefined,
  }),
  'commit-coordinator': () => ({ meaningOf: coordinatorMeaningOf }),
  // Every request to a sender adds one record, and every request to an archive counts the records.
  'log-shipping': ({ to }) => ({
    initial: 0,
    overridesServer: to !== '',
    meaningOf: op => (to === '' ? as(op, 'read', null) : as(op, 'add', 1)),
  }),
  'api-client': () => ({ meaningOf: op => (isRead(op) || isWrite(op) ? op : as(op, 'write')) }),
  'web-client': () => ({
    meaningOf: op => (isRead(op) ? op : as(op, isWrite(op) ? op.kind : 'put', textOf(op.input ?? ''))),
    whyUnmodelled: ([op]) =>
      op?.key === 'report' || op?.key === 'ping' ? `a read of ${op.key} does not return what is stored` : undefined,
  }),
  'secure-server': ({ holds, issuesFor }) => ({
    preloaded: pairsOf(holds, String),
    meaningOf: op => (issuesFor !== '' && op.outcome === 'ok' ? undefined : op),
  }),
  // These two keep nothing that a client could read, and answer a read with null.
  interceptor: () => ({ meaningOf: op => (isRead(op) && ATTACKS.includes(op.key) ? undefined : op) }),
  connection: () => ({ meaningOf: op => (isRead(op) ? undefined : op.kind === 'add' ? op : as(op, 'write')) }),
  bulk: () => ({
    storesNothing: true,
    meaningOf: op => (op.kind === 'txn' ? as(op, 'write') : op),
    whyUnmodelled: () => 'a bulk transfer stores nothing that a client could read',
  }),
}

export const semanticsOf = (protocol: string, config: JsonObject): StoreSemantics | undefined =>
  lookup(SEMANTICS, protocol)?.(config)
