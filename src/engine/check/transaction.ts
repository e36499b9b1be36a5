import { compareStrings } from '../kernel/compare-strings.ts'
import { canonicalJson, type Json } from '../kernel/json.ts'
import type { Operation } from '../kernel/operation.ts'
import { type ObjectModel, type ObjectState, type ObjectTransition, objectModels, stateAfterAdd } from './model.ts'

export interface TransactionAccess {
  /** Named as in Jepsen, where `f` stands for function. */
  readonly f: 'r' | 'w'
  readonly key: string
  readonly value: Json
  /** Set for an increment whose result was not recorded, as when the transaction timed out. `value` is then null. */
  readonly incrementBy?: Json
}

/** An increment (`add`) becomes a read of the old value and a write of the new one, if its result was recorded. */
export const transactionAccessesOf = (op: Operation): readonly TransactionAccess[] => {
  const steps = Array.isArray(op.input) ? (op.input as readonly Json[]) : []
  const results = Array.isArray(op.output) ? (op.output as readonly Json[]) : []
  return steps.flatMap((step, at): readonly TransactionAccess[] => {
    const access = step as { readonly f?: Json; readonly key?: Json; readonly value?: Json }
    const key = String(access.key)
    const result = results[at]
    // A step's result is either a bare value or an object with a `value` field. For an increment, the object also has
    // the old value in `from`.
    const resultFields =
      result !== null && typeof result === 'object' && !Array.isArray(result) ? result : { value: result }
    const { from = null, value = null } = resultFields as { readonly from?: Json; readonly value?: Json }
    if (access.f === 'w') return [{ f: 'w', key, value: access.value ?? null }]
    if (access.f !== 'add') return [{ f: 'r', key, value }]
    if (result === undefined) return [{ f: 'w', key, value: null, incrementBy: access.value ?? null }]
    return [
      { f: 'r', key, value: from },
      { f: 'w', key, value },
    ]
  })
}

/** A transaction may list a key more than once. */
export const keysOfOperation = (op: Operation): readonly string[] =>
  op.kind === 'txn' ? transactionAccessesOf(op).map(access => access.key) : [op.key]

type Registers = Map<string, ObjectState>
const encode = (registers: Registers): ObjectState =>
  JSON.stringify([...registers].sort(([a], [b]) => compareStrings(a, b)))
const decode = (state: ObjectState): Registers => new Map(JSON.parse(state) as [string, string][])

const txnTransition = (op: Operation, startOf: (key: string) => ObjectState): ObjectTransition | undefined => {
  const accesses = transactionAccessesOf(op)
  if (op.outcome === 'fail' || (op.outcome !== 'ok' && accesses.every(access => access.f === 'r'))) return undefined
  const apply = (state: ObjectState): ObjectState | undefined => {
    const registers = decode(state)
    for (const { f, key, value, incrementBy } of accesses) {
      const before = registers.get(key) ?? startOf(key)
      if (incrementBy !== undefined) registers.set(key, stateAfterAdd(before, incrementBy))
      else if (f === 'w') registers.set(key, canonicalJson(value))
      else if (op.outcome === 'ok' && before !== canonicalJson(value)) return undefined
    }
    return encode(registers)
  }
  return {
    apply,
    isReadOnly: accesses.every(access => access.f === 'r'),
    effectId: `t${canonicalJson([op.input, op.output])}`,
  }
}

/**
 * A model of several registers as one object, for keys that transactions tie together. Such keys cannot be checked one
 * by one, because linearizability of transactions (strict serializability) is not a property of single keys.
 */
export const multiRegisterModel = (initial?: Json, single: ObjectModel = objectModels.register): ObjectModel => {
  const startOf = (key: string): ObjectState => single.init(initial, key)
  const singleKeyTransition = (op: Operation): ObjectTransition | undefined => {
    const transition = single.transitionOf(op)
    if (transition === undefined) return undefined
    const apply = (state: ObjectState): ObjectState | undefined => {
      const registers = decode(state)
      const after = transition.apply(registers.get(op.key) ?? startOf(op.key))
      if (after === undefined) return undefined
      return transition.isReadOnly ? state : encode(registers.set(op.key, after))
    }
    return { apply, isReadOnly: transition.isReadOnly, effectId: `${op.key}:${transition.effectId}` }
  }
  return {
    name: single.name,
    kinds: single.kinds,
    init: () => '[]',
    transitionOf: op => (op.kind === 'txn' ? txnTransition(op, startOf) : singleKeyTransition(op)),
  }
}
