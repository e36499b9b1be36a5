import type { History, Operation } from '../kernel/operation.ts'
import type { ObjectModel, ObjectState } from './model.ts'

/** Rough limits that keep `findWitnessOrder` quick. */
const MAX_OPERATIONS = 100
const MAX_STEPS = 500

/**
 * For each consistency model, whether `first` must come before `second`.
 *
 * `isInvokedFirst` says that `first` is earlier in the history. Without that test, two zero-duration operations at the
 * same instant would each have to precede the other.
 */
const PRECEDES = {
  linearizable: (first: Operation, second: Operation): boolean => (first.returnedUs ?? Infinity) < second.invokedUs,
  sequential: (first: Operation, second: Operation, isInvokedFirst: boolean): boolean =>
    isInvokedFirst && first.client === second.client && (first.returnedUs ?? Infinity) <= second.invokedUs,
}

/**
 * Finds an order of a short history's operations in which every response is legal, for a panel to show. The checkers
 * only decide whether such an order exists, and do not keep it, to save memory.
 *
 * A null result does not prove a violation. The history may be too long, contain transactions, contain operations that
 * `model` does not support, or need more than `MAX_STEPS` search steps.
 */
export const findWitnessOrder = (
  history: History,
  model: ObjectModel,
  consistency: keyof typeof PRECEDES,
): History | null => {
  if (history.length > MAX_OPERATIONS || history.some(op => op.kind === 'txn' || !model.kinds.includes(op.kind)))
    return null
  const entries = history.flatMap((op, index) => {
    const transition = model.transitionOf(op)
    return transition === undefined ? [] : [{ op, index, transition }]
  })
  const visited = new Set<string>()
  const search = (remaining: typeof entries, states: ReadonlyMap<string, ObjectState>): History | null => {
    if (remaining.every(({ op }) => op.outcome === 'unknown')) return []
    const key = JSON.stringify([remaining.map(({ index }) => index), [...states].sort()])
    if (visited.has(key) || visited.size >= MAX_STEPS) return null
    visited.add(key)
    for (const [at, { op, index, transition }] of remaining.entries()) {
      if (remaining.some(other => PRECEDES[consistency](other.op, op, other.index < index))) continue
      const state = transition.apply(states.get(op.key) ?? model.init(undefined, op.key))
      const rest = state === undefined ? null : search(remaining.toSpliced(at, 1), new Map(states).set(op.key, state))
      if (rest !== null) return [op, ...rest]
    }
    return null
  }
  // An operation without a response need not take effect, so it is tried last.
  return search(
    entries.sort((a, b) => Number(a.op.outcome === 'unknown') - Number(b.op.outcome === 'unknown')),
    new Map(),
  )
}
