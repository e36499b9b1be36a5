import type { JsonObject } from '../kernel/json.ts'
import { canonicalJson, type Json, kvText } from '../kernel/json.ts'
import type { Operation, OperationKind } from '../kernel/operation.ts'

/**
 * The kinds of object whose histories can be checked. A `register` has read, write and cas, and transactions act on
 * several registers. A `mutex` is a register that is "free" or "held", so acquiring it is a cas.
 */
export type ModelName = 'register' | 'kv' | 'counter' | 'set' | 'mutex'

/**
 * The state of one object, as text. Equal states have equal text, so comparing the text serves as the `Equal` of
 * porcupine, the linearizability checker in Go.
 */
export type ObjectState = string

/** What one operation does to its object. */
export interface ModelStep {
  /** The state after the operation, or undefined if the answer that the client got is impossible in `state`. */
  apply(state: ObjectState): ObjectState | undefined
  /** Whether the step never changes the state, like a read or a failed cas. */
  readonly isReadOnly: boolean
  /** For a blind write, which is possible in every state: the state that it leaves. */
  readonly blindValue?: ObjectState
  /**
   * Set for a write, a put or an append: the step is possible in every state, and its client learns nothing from it.
   * The search can assume that such a step took effect unobserved, just before a blind write.
   */
  readonly silent?: true
  /** For a cas that missed: the state that it expected and did not find. */
  readonly missedValue?: ObjectState
  /** For a cas that changes the value: it is possible only in the state `from`, and leaves the state `to`. */
  readonly swap?: { readonly from: ObjectState; readonly to: ObjectState }
  /** Steps with the same label are interchangeable, because they do the same to every state. */
  readonly label: string
  /** For a read of the whole object, or a cas that swapped a value for itself: the state that it found. */
  readonly saw?: ObjectState
  /** For an add to a set: the element. */
  readonly element?: string
}

/** The sequential specification of an object, in the style of `Init`, `Step` and `Equal` in the porcupine checker. */
export interface ObjectModel {
  readonly name: ModelName
  readonly kinds: readonly OperationKind[]
  /** The state of an object before the first operation. `initial` overrides the default initial value. */
  init(initial?: Json): ObjectState
  /**
   * What `op` does, or undefined if it constrains nothing, like an unanswered read or a failed operation. A failed cas
   * does constrain the state if it found another value (see `casMissed`).
   */
  step(op: Operation): ModelStep | undefined
  /**
   * Whether `state` can never grow, by appends or adds, into one in which a read returns `saw`, unless a blind write
   * intervenes. Only the `kv` and `set` models have it.
   */
  readonly excludes?: (state: ObjectState, saw: ObjectState) => boolean
}

/** Whether an answered `cas` swapped. Only the outputs `false` and `{swapped: false}` mean that it did not. */
export const didSwap = (output: Json): boolean => {
  if (output === false) return false
  if (output !== null && typeof output === 'object' && !Array.isArray(output)) {
    return (output as JsonObject).swapped !== false
  }
  return true
}

/**
 * Whether a cas shows that the register did not hold the expected value: it was answered with "not swapped", or failed
 * without a reason. A cas that failed with a reason (no leader, timeout) was rejected, which says nothing about the
 * register.
 */
export const casMissed = (op: Operation): boolean =>
  op.kind === 'cas' &&
  ((op.outcome === 'ok' && !didSwap(op.output)) || (op.outcome === 'fail' && op.reason === undefined))

/** Acquiring and releasing a mutex, as the input of a `cas`. */
export const mutexInputs = { acquire: { from: 'free', to: 'held' }, release: { from: 'held', to: 'free' } } as const

/** The value that a `cas` expects (`from`) and the one that it writes (`to`); null where one is missing. */
export const casInput = (op: Operation): { readonly from: Json; readonly to: Json } => {
  const input = op.input as { readonly from?: Json; readonly to?: Json } | null
  return { from: input?.from ?? null, to: input?.to ?? null }
}

/**
 * The operation as if it had never been answered: it may take effect at any later time or never, and reveals nothing
 * about the state.
 */
export const withoutAnswer = ({ reason: _, ...op }: Operation): Operation => ({
  ...op,
  outcome: 'unknown',
  output: null,
  returnedUs: null,
})

/** Whether a cas acquires or releases a mutex; undefined for every other operation. */
export const mutexStepOf = (op: Operation): keyof typeof mutexInputs | undefined => {
  if (op.kind !== 'cas') return undefined
  const { from, to } = casInput(op)
  if (from === 'free' && to === 'held') return 'acquire'
  return from === 'held' && to === 'free' ? 'release' : undefined
}

const readOnlyStep = (holds: (state: ObjectState) => boolean, label: string, saw?: ObjectState): ModelStep => ({
  apply: state => (holds(state) ? state : undefined),
  isReadOnly: true,
  label,
  ...(saw === undefined ? {} : { saw }),
})

const blindWrite = (value: ObjectState): ModelStep => ({
  apply: () => value,
  isReadOnly: false,
  blindValue: value,
  silent: true,
  label: `w${value}`,
})

const registerStep = (op: Operation): ModelStep | undefined => {
  if (casMissed(op)) {
    const from = canonicalJson(casInput(op).from)
    return { ...readOnlyStep(state => state !== from, `n${from}`), missedValue: from }
  }
  if (op.outcome === 'fail') return undefined
  switch (op.kind) {
    case 'read': {
      if (op.outcome !== 'ok') return undefined
      const saw = canonicalJson(op.output)
      return readOnlyStep(state => state === saw, `r${saw}`, saw)
    }
    case 'write':
      return blindWrite(canonicalJson(op.input))
    case 'cas': {
      const from = canonicalJson(casInput(op).from)
      const to = canonicalJson(casInput(op).to)
      const apply = (state: ObjectState) => (state === from ? to : undefined)
      const label = `c${from}>${to}`
      return from === to
        ? { apply, isReadOnly: true, saw: from, label }
        : { apply, isReadOnly: false, swap: { from, to }, label }
    }
    default:
      return undefined
  }
}

const kvStep = (op: Operation): ModelStep | undefined => {
  if (op.outcome === 'fail') return undefined
  switch (op.kind) {
    case 'get': {
      if (op.outcome !== 'ok') return undefined
      const saw = kvText(op.output)
      return readOnlyStep(state => state === saw, `r${saw}`, saw)
    }
    case 'put':
      return blindWrite(kvText(op.input))
    case 'append': {
      const tail = kvText(op.input)
      return { apply: state => state + tail, isReadOnly: tail === '', silent: true, label: `a${tail}` }
    }
    default:
      return undefined
  }
}

/** Fractions are rounded, because a sum of floats depends on its order, and 0.1 + 0.2 has to equal 0.3. */
const counterState = (total: number): ObjectState => String(Number.isInteger(total) ? total : Number(total.toFixed(9)))

const counterStep = (op: Operation): ModelStep | undefined => {
  if (op.outcome === 'fail') return undefined
  if (op.kind === 'read') {
    if (op.outcome !== 'ok') return undefined
    const saw = counterState(Number(op.output ?? 0))
    return readOnlyStep(state => state === saw, `r${saw}`, saw)
  }
  if (op.kind !== 'add') return undefined
  const amount = Number(op.input ?? 1)
  return { apply: state => counterState(Number(state) + amount), isReadOnly: amount === 0, label: `+${amount}` }
}

/** A set's state: its elements as canonical JSON, sorted, one per line (JSON text contains no line breaks). */
const setState = (elements: Json): ObjectState =>
  Array.isArray(elements) ? [...new Set((elements as readonly Json[]).map(canonicalJson))].sort().join('\n') : ''

const hasElement = (state: ObjectState, element: string): boolean => `\n${state}\n`.includes(`\n${element}\n`)

const setStep = (op: Operation): ModelStep | undefined => {
  if (op.outcome === 'fail') return undefined
  if (op.kind === 'read') {
    if (op.outcome !== 'ok') return undefined
    const saw = setState(op.output)
    return readOnlyStep(state => state === saw, `r${saw}`, saw)
  }
  if (op.kind !== 'add') return undefined
  const element = canonicalJson(op.input)
  const apply = (state: ObjectState) => {
    if (state === '') return element
    return hasElement(state, element) ? state : [...state.split('\n'), element].sort().join('\n')
  }
  return { apply, isReadOnly: false, label: `+${element}`, element }
}

/** Whether `inner` has an element that `outer` lacks. */
const hasExtraElement = (inner: ObjectState, outer: ObjectState): boolean => {
  if (inner === '' || inner === outer) return false
  const held = new Set(outer === '' ? [] : outer.split('\n'))
  return inner.split('\n').some(element => !held.has(element))
}

/**
 * The sequential specification of each kind of object, by name. `register` accepts `txn` but has no step for it:
 * checkers use `multiRegisterModel` for transactions.
 */
export const objectModels: { readonly [name in ModelName]: ObjectModel } = {
  register: {
    name: 'register',
    kinds: ['read', 'write', 'cas', 'txn'],
    init: (initial = null) => canonicalJson(initial),
    step: registerStep,
  },
  // As in Knossos (Mutex in knossos/model.clj), any client may release the mutex, because the holder is not tracked.
  mutex: {
    name: 'mutex',
    kinds: ['cas'],
    init: (initial = 'free') => canonicalJson(initial),
    step: registerStep,
  },
  kv: {
    name: 'kv',
    kinds: ['get', 'put', 'append'],
    init: (initial = '') => kvText(initial),
    step: kvStep,
    excludes: (state, saw) => !saw.startsWith(state),
  },
  counter: {
    name: 'counter',
    kinds: ['add', 'read'],
    init: (initial = 0) => String(Number(initial ?? 0)),
    step: counterStep,
  },
  set: {
    name: 'set',
    kinds: ['add', 'read'],
    init: (initial = []) => setState(initial),
    step: setStep,
    excludes: hasExtraElement,
  },
}
