import type { Json, JsonObject } from '../kernel/json.ts'
import { type History, isRead, isWrite, type Operation, type OperationKind } from '../kernel/operation.ts'
import { parseNameValuePairs } from './shared/name-value.ts'

/** What a request means to a store, so that a run is judged by what its store really does. */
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

export const asKind = (op: Operation, kind: OperationKind, input: Json = op.input): Operation =>
  op.kind === kind && op.input === input ? op : { ...op, kind, input }

/** A store that refuses some requests. Such a request has no effect, even if the refusal never arrives. */
export const accepting = (accepts: (op: Operation) => boolean): StoreSemantics => ({
  meaningOf: op => (op.outcome === 'unknown' && !accepts(op) ? undefined : op),
})

export const READS_AND_WRITES = accepting(op => isRead(op) || isWrite(op))

/** Such a server answers a transaction like any other request, without a result for each step. */
export const STORES_NOTHING: StoreSemantics = {
  storesNothing: true,
  meaningOf: op => (op.kind === 'txn' ? asKind(op, 'write') : op),
}

/** Reads an option such as `[x=1, y=2]`. */
export const preloadedFrom = (pairs: readonly string[], parse: (text: string) => Json): JsonObject =>
  Object.fromEntries(parseNameValuePairs(pairs).map(([key, text]) => [key, parse(text)]))
