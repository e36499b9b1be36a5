import type { ObjectModel, ObjectState } from '../model.ts'
import type { CompletedOperation, IndexedHistory } from './indexed-history.ts'
import type { RankedOperation } from './ranked-operation.ts'

/**
 * Uses the results of later reads to prune the linearizability search of an appendable string or a set. Without a
 * lookahead, the search would try every order of the appends and notice a mistake only at the next read. Pruning never
 * changes the verdict.
 *
 * The methods take the search's position as arguments. `responseIndex` is the index in `IndexedHistory.completed` of
 * the next operation to return. `linearizedMask` has a bit set for each operation in progress that the search has
 * already put in order.
 */
export interface Lookahead {
  /**
   * A placeholder for any value of an appendable string that no remaining read can observe. For example, if all
   * remaining reads return strings that start with "a", then "b" and "bc" are both unobservable, whatever is appended
   * later. Replacing both with this placeholder lets the search explore one state instead of two.
   */
  readonly unobservableState: ObjectState
  /** Returns `unobservableState` if no read that returns at or after `responseIndex` can observe `state`. */
  normalize(responseIndex: number, state: ObjectState): ObjectState
  /**
   * Whether the search can drop `state`, because some remaining read cannot return its recorded value in any order of
   * the remaining operations.
   */
  isDeadEnd(responseIndex: number, state: ObjectState, linearizedMask: bigint): boolean
  /**
   * Whether every read that is not yet linearized contains the element that `operation` adds to a set. If so,
   * linearizing `operation` now cannot make any read illegal.
   */
  canLinearizeAdd(responseIndex: number, operation: RankedOperation, linearizedMask: bigint): boolean
  isEverRead(operation: RankedOperation): boolean
}

/** For each response, the first read to complete among those that are invoked after it. */
const nextReads = (history: IndexedHistory): readonly (CompletedOperation | undefined)[] => {
  const next: (CompletedOperation | undefined)[] = history.completed.map(() => undefined)
  const reads = history.completed.filter(operation => operation.transition.observedState !== undefined)
  let at = 0
  for (const [responseIndex, operation] of history.completed.entries()) {
    while (at < reads.length && (reads[at] as CompletedOperation).responseRank < operation.responseRank) at += 1
    for (let probe = at; probe < reads.length; probe += 1) {
      const read = reads[probe] as CompletedOperation
      if (read.invocationRank > operation.responseRank) {
        next[responseIndex] = read
        break
      }
    }
  }
  return next
}

interface CandidateWrite {
  readonly write: RankedOperation
  /** 0n for a write without a response, which `linearizedMask` does not track. */
  readonly bit: bigint
}

/**
 * For each read of a `kv` string, the blind writes (puts) that could explain its result. Such a write was invoked
 * before the read completed, and appends can turn its value into the value read, as with "ab" and "abc".
 */
const candidateWritesByRead = (
  history: IndexedHistory,
  operations: readonly RankedOperation[],
  canGrowInto: NonNullable<ObjectModel['canGrowInto']>,
) => {
  const writes = operations.filter(operation => operation.transition.overwritesWith !== undefined)
  const bits = new Map(history.completed.map(operation => [operation.op, operation.bit]))
  const writesByRead = new Map<CompletedOperation, readonly CandidateWrite[]>()
  for (const read of history.completed) {
    const observedState = read.transition.observedState
    if (observedState === undefined) continue
    const candidates = writes.filter(
      operation =>
        operation.invocationRank < read.responseRank &&
        canGrowInto(operation.transition.overwritesWith as ObjectState, observedState),
    )
    writesByRead.set(
      read,
      candidates.map(operation => ({ write: operation, bit: bits.get(operation.op) ?? 0n })),
    )
  }
  return writesByRead
}

/** The lookup gives the `responseRank` of the last read whose result could have grown from a state, or else -1. */
const createLastReadLookup = (history: IndexedHistory, canGrowInto: NonNullable<ObjectModel['canGrowInto']>) => {
  const reads = history.completed.filter(operation => operation.transition.observedState !== undefined).reverse()
  const cache = new Map<ObjectState, number>()
  return (state: ObjectState): number => {
    const cached = cache.get(state)
    if (cached !== undefined) return cached
    const rank =
      reads.find(read => canGrowInto(state, read.transition.observedState as ObjectState))?.responseRank ?? -1
    cache.set(state, rank)
    return rank
  }
}

/** A string with which no read's result starts, so that no read can have seen it, even after appends. */
const createUnobservableState = (history: IndexedHistory): ObjectState => {
  // The character is arbitrary; a lone surrogate is merely unlikely to occur in real data.
  let text = '\ud800'
  while (history.completed.some(operation => operation.transition.observedState?.startsWith(text))) text += '\ud800'
  return text
}

/** The lists of reads are in order of completion. */
const indexReadsByElement = (history: IndexedHistory, operations: readonly RankedOperation[]) => {
  const elements = new Set(operations.flatMap(operation => operation.transition.addedElement ?? []))
  const readsLackingElement = new Map<string, CompletedOperation[]>([...elements].map(element => [element, []]))
  const elementsEverRead = new Set<string>()
  if (elements.size === 0) return { readsLackingElement, elementsEverRead }
  for (const read of history.completed) {
    if (read.transition.observedState === undefined) continue
    const held = new Set(read.transition.observedState.split('\n'))
    for (const [element, reads] of readsLackingElement) {
      if (held.has(element)) elementsEverRead.add(element)
      else reads.push(read)
    }
  }
  return { readsLackingElement, elementsEverRead }
}

/** Pruning needs values that only grow: a later read of "ab" rules out the state "b" unless a put comes first. */
export const supportsLookahead = (model: ObjectModel): boolean => model.canGrowInto !== undefined

/** No operations may be added to `history` afterwards, because a new one could make an abandoned state valid. */
export const createLookahead = (
  history: IndexedHistory,
  operations: readonly RankedOperation[],
  model: ObjectModel,
): Lookahead | undefined => {
  const canGrowInto = model.canGrowInto
  if (canGrowInto === undefined) return undefined
  const nextReadAfter = nextReads(history)
  const rankOfLastReadObserving = createLastReadLookup(history, canGrowInto)
  const unobservableState = createUnobservableState(history)
  const hasPuts = operations.some(operation => operation.transition.overwritesWith !== undefined)
  const writesByRead = candidateWritesByRead(history, operations, canGrowInto)
  const { readsLackingElement, elementsEverRead } = indexReadsByElement(history, operations)
  const isUnsatisfiable = (
    responseIndex: number,
    read: CompletedOperation,
    state: ObjectState,
    linearizedMask: bigint,
  ): boolean => {
    if (canGrowInto(state, read.transition.observedState as ObjectState)) return false
    const currentRank = (history.completed[responseIndex] as CompletedOperation).responseRank
    // `state` cannot grow into the result of `read`, so the read needs a write that is still to come to replace
    // `state`. Writes without a response have no bit in `linearizedMask`, so assume that they are all still to come.
    const isStillToCome = (operation: RankedOperation, bit: bigint) =>
      operation.responseRank === Number.POSITIVE_INFINITY ||
      operation.invocationRank > currentRank ||
      (operation.responseRank >= currentRank && (linearizedMask & bit) === 0n)
    return !(writesByRead.get(read) ?? []).some(({ write: operation, bit }) => isStillToCome(operation, bit))
  }
  return {
    unobservableState,
    normalize(responseIndex, state) {
      // If nothing ever overwrites the state, merging states gains nothing: `isDeadEnd` drops the unobservable ones.
      if (!hasPuts || responseIndex >= history.completed.length) return state
      return rankOfLastReadObserving(state) < (history.completed[responseIndex] as CompletedOperation).responseRank
        ? unobservableState
        : state
    },
    isDeadEnd(responseIndex, state, linearizedMask) {
      if (responseIndex >= history.completed.length) return false
      for (const operation of history.inProgressAt[responseIndex] as readonly CompletedOperation[]) {
        const isWaitingRead =
          operation.transition.observedState !== undefined && (linearizedMask & operation.bit) === 0n
        if (isWaitingRead && isUnsatisfiable(responseIndex, operation, state, linearizedMask)) return true
      }
      const nextRead = nextReadAfter[responseIndex]
      return nextRead !== undefined && isUnsatisfiable(responseIndex, nextRead, state, linearizedMask)
    },
    canLinearizeAdd(responseIndex, operation, linearizedMask) {
      const currentRank = (history.completed[responseIndex] as CompletedOperation).responseRank
      const reads = readsLackingElement.get(operation.transition.addedElement as string) ?? []
      for (let at = reads.length - 1; at >= 0; at -= 1) {
        const read = reads[at] as CompletedOperation
        if (read.responseRank < currentRank) return true
        if (read.invocationRank > currentRank || (linearizedMask & read.bit) === 0n) return false
      }
      return true
    },
    isEverRead: operation => elementsEverRead.has(operation.transition.addedElement as string),
  }
}
