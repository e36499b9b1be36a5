import type { ObjectModel, ObjectState } from '../model.ts'
import type { CompletedOperation, IndexedHistory } from './indexed-history.ts'
import type { RankedOperation } from './ranked-operation.ts'

/**
 * Uses the results of later reads to prune the linearizability search of an appendable string or a set. Without it, the
 * search would try every order of the appends and notice a mistake only at the next read. Pruning never changes the
 * verdict.
 *
 * The search goes through the responses of all operations in order of time, and `responseIndex` says which one it has
 * reached. `linearizedMask` has a bit set for each operation in progress there that is already linearized.
 */
export interface Lookahead {
  /**
   * One placeholder that stands for every string that none of the remaining reads can observe. For example, if all of
   * them return strings that start with "a", then "b" and "bc" are unobservable, whatever is appended. A put must
   * replace such a string before the next read, so it does not matter which one the object holds.
   */
  readonly unobservableState: ObjectState
  /**
   * Returns `unobservableState` if the history has puts and no remaining read can observe `state`, and otherwise
   * `state`. Branches of the search that differ only in such a state then become equal, and are explored only once.
   */
  normalize(responseIndex: number, state: ObjectState): ObjectState
  /**
   * Whether the search can drop `state`, because some remaining read cannot return its recorded value in any order of
   * the remaining operations.
   */
  isDeadEnd(responseIndex: number, state: ObjectState, linearizedMask: bigint): boolean
  /**
   * Whether `operation`, which adds an element to a set, may be linearized before the response at `responseIndex`.
   * Every read that lacks the element must be linearized already: it has responded earlier, or is in `linearizedMask`.
   */
  canLinearizeAdd(responseIndex: number, operation: RankedOperation, linearizedMask: bigint): boolean
  /** Whether some read returned the element that `operation` adds to a set. */
  isEverRead(operation: RankedOperation): boolean
}

/**
 * For each response in the history, the next read: the first to complete among the reads that are invoked after that
 * response.
 */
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
  /** The bit of `linearizedMask` that says whether the write is linearized; 0n if the write has no response. */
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

/**
 * Creates a memoized function that says until when a state can still be observed. A read can observe a state if appends
 * or adds could turn that state into the read's result. The function returns the greatest `responseRank` among such
 * reads, or -1 if there are none.
 */
const createObservableUntil = (history: IndexedHistory, canGrowInto: NonNullable<ObjectModel['canGrowInto']>) => {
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

/**
 * Creates `Lookahead.unobservableState`, a string that is not a prefix of any value read. It consists of lone
 * surrogates, which do not occur in well-formed text.
 */
const createUnobservableState = (history: IndexedHistory): ObjectState => {
  let text = '\ud800'
  while (history.completed.some(operation => operation.transition.observedState?.startsWith(text))) text += '\ud800'
  return text
}

/**
 * For each element that is added to a set, all of the history's reads that lack it, in order of completion. Also
 * returns the elements that some read contains.
 */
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

/**
 * Whether the results of later reads can prune a search on this kind of object. That needs values that grow, as sets
 * and appendable strings do, and the model then defines `canGrowInto`. For example, a later read of "ab" rules out the
 * state "b" unless a put comes first, because no appends turn "b" into "ab".
 */
export const supportsLookahead = (model: ObjectModel): boolean => model.canGrowInto !== undefined

/**
 * Creates a `Lookahead`, which prunes the search by the results of later reads. That works only for sets and appendable
 * strings, whose models can tell whether adds or appends lead from one state to another (`canGrowInto`). For other
 * models it returns undefined. `history` must be final, because the pruning assumes that no more operations will come.
 */
export const createLookahead = (
  history: IndexedHistory,
  operations: readonly RankedOperation[],
  model: ObjectModel,
): Lookahead | undefined => {
  const canGrowInto = model.canGrowInto
  if (canGrowInto === undefined) return undefined
  const nextReadAfter = nextReads(history)
  const observableUntil = createObservableUntil(history, canGrowInto)
  const unobservableState = createUnobservableState(history)
  const hasBlindWrites = operations.some(operation => operation.transition.overwritesWith !== undefined)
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
    // No appends or adds can turn `state` into what `read` returned. So the read is possible only if the state is first
    // replaced by a put that has not been linearized yet.
    //
    // A put without a response is always assumed to be still available. At worst, the search then explores a branch
    // that it could have dropped.
    const isStillToCome = (operation: RankedOperation, bit: bigint) =>
      operation.responseRank === Number.POSITIVE_INFINITY ||
      operation.invocationRank > currentRank ||
      (operation.responseRank >= currentRank && (linearizedMask & bit) === 0n)
    return !(writesByRead.get(read) ?? []).some(({ write: operation, bit }) => isStillToCome(operation, bit))
  }
  return {
    unobservableState,
    normalize(responseIndex, state) {
      // Without puts, nothing can replace an unobservable state, so `isDeadEnd` drops it if any read remains.
      if (!hasBlindWrites || responseIndex >= history.completed.length) return state
      return observableUntil(state) < (history.completed[responseIndex] as CompletedOperation).responseRank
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
