import { groupBy } from '../kernel/group-by.ts'
import type { Json } from '../kernel/json.ts'
import type { History } from '../kernel/operation.ts'
import { INFERABLE_MODELS, type ObjectModel, type ObjectState } from './model.ts'
import { keysOfOperation, multiRegisterModel } from './transaction.ts'

/** The part of a history that concerns one object: one key, or several keys that transactions tie together. */
export interface Subhistory {
  /** Several keys are joined by commas: `x,y`. */
  readonly key: string
  readonly model: ObjectModel
  readonly initial: ObjectState
  readonly operations: History
}

/**
 * Splits a history by object. Linearizability is compositional (Herlihy and Wing 1990, theorem 1): a history is
 * linearizable exactly when its restriction to every object is. Keys that one transaction touches count as one object.
 */
export const splitByObject = (history: History, model: ObjectModel, initial?: Json): readonly Subhistory[] => {
  const parents = new Map<string, string>()
  const findRoot = (key: string): string => {
    let at = key
    for (let parent = parents.get(at); parent !== undefined && parent !== at; parent = parents.get(at)) {
      // Path splitting keeps a long chain of transactions from taking quadratic time.
      parents.set(at, parents.get(parent) ?? parent)
      at = parent
    }
    return at
  }
  for (const op of history) {
    const keys = keysOfOperation(op)
    for (const key of keys) {
      if (!parents.has(key)) parents.set(key, key)
      parents.set(findRoot(key), findRoot(keys[0] as string))
    }
  }
  const withKeys = history.filter(op => keysOfOperation(op).length > 0)
  const groups = groupBy(withKeys, op => findRoot(keysOfOperation(op)[0] as string))
  return [...groups.values()].map(operations => {
    const keys = [...new Set(operations.flatMap(keysOfOperation))].sort()
    const groupModel = operations.some(op => op.kind === 'txn') ? multiRegisterModel(initial, model) : model
    return { key: keys.join(','), model: groupModel, initial: groupModel.init(initial, keys[0]), operations }
  })
}

/** Undefined if no model supports all of the operations. */
export const inferObjectModel = (history: History): ObjectModel | undefined => {
  const kinds = new Set(history.map(op => op.kind))
  const candidates = INFERABLE_MODELS.filter(model => [...kinds].every(kind => model.kinds.includes(kind)))
  // A counter and a set have the same operations, so only the values tell them apart.
  const readsLists = history.some(op => op.kind === 'read' && Array.isArray(op.output))
  const addsNonNumbers = history.some(op => op.kind === 'add' && typeof op.input !== 'number')
  return candidates.find(model => model.name === 'set' && (readsLists || addsNonNumbers)) ?? candidates[0]
}
