import type { ObjectModel, ObjectState } from '../model.ts'
import type { CompletedOperation, IndexedHistory } from './indexed-history.ts'
import type { RankedOperation } from './ranked-operation.ts'

/**
 * Uses the results of later reads to prune the linearizability search of an appendable string or a set. Without it, the
 * search would try every order of the appends and notice a mistake only at the next read. Pruning never changes the
 * verdict.
 *
 * The search goes through the history's responses in order of time. The methods' `responseIndex` parameter says which
 * response it has reached.
 */
export interface Lookahead {
  /**
   * A placeholder for any state that cannot lead to the result of a later read. For example, if every later read
   * returns a string that starts with "a", no appends to the state "b" can explain any of them. Such a state must be
   * overwritten before the next read, so the search treats all such states as one.
   */
  readonly unreadableState: ObjectState
  /**
   * Returns `unreadableState` if no remaining read can observe `state`, and otherwise `state`. Without blind writes
   * (puts) it always returns `state`, because `isDeadEnd` then prunes unreadable states anyway.
   */
  normalize(responseIndex: number, state: ObjectState): ObjectState
  /**
   * Whether the search can give up on `state`, because some remaining read cannot return its recorded value in any
   * order of the remaining operations. `linearizedMask` marks the operations in progress that are already linearized.
   */
  isDeadEnd(responseIndex: number, state: ObjectState, linearizedMask: bigint): boolean
  /**
   * Whether `operation`, which adds an element to a set, may be linearized now. Every read whose result lacks the
   * element must have been linearized first.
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
  /** The write's `CompletedOperation.bit`, or 0n if the write has no response. */
  readonly bit: bigint
}

/**
 * For each read of a `kv` string, the blind writes (puts) that could explain its result. Such a write was invoked
 * before the read completed, and appends can turn its value into the value read, as with "ab" and "abc".
 */
const candidateWritesByRead = (
  history: IndexedHistory,
  operations: readonly RankedOperation[],
  cannotGrowInto: NonNullable<ObjectModel['cannotGrowInto']>,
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
        !cannotGrowInto(operation.transition.overwritesWith as ObjectState, observedState),
    )
    writesByRead.set(
      read,
      candidates.map(operation => ({ write: operation, bit: bits.get(operation.op) ?? 0n })),
    )
  }
  return writesByRead
}

/**
 * Creates a memoized lookup from a state to the `responseRank` of the last read whose result can be reached from that
 * state by `append` or `add` operations alone, or -1.
 */
const createLastReadRankLookup = (
  history: IndexedHistory,
  cannotGrowInto: NonNullable<ObjectModel['cannotGrowInto']>,
) => {
  const reads = history.completed.filter(operation => operation.transition.observedState !== undefined).reverse()
  const cache = new Map<ObjectState, number>()
  return (state: ObjectState): number => {
    const cached = cache.get(state)
    if (cached !== undefined) return cached
    const rank =
      reads.find(read => !cannotGrowInto(state, read.transition.observedState as ObjectState))?.responseRank ?? -1
    cache.set(state, rank)
    return rank
  }
}

/**
 * Creates `Lookahead.unreadableState`, a string that is not a prefix of any value read. It consists of lone surrogates,
 * which do not occur in well-formed text.
 */
const createUnreadableState = (history: IndexedHistory): ObjectState => {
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
  const readsWithout = new Map<string, CompletedOperation[]>([...elements].map(element => [element, []]))
  const seen = new Set<string>()
  if (elements.size === 0) return { readsWithout, seen }
  for (const read of history.completed) {
    if (read.transition.observedState === undefined) continue
    const held = new Set(read.transition.observedState.split('\n'))
    for (const [element, reads] of readsWithout) {
      if (held.has(element)) seen.add(element)
      else reads.push(read)
    }
  }
  return { readsWithout, seen }
}

/** Whether later reads can prune the search: true for sets and appendable strings. */
export const supportsLookahead = (model: ObjectModel): boolean => model.cannotGrowInto !== undefined

/**
 * Creates the `Lookahead` that prunes the search by the results of later reads, or undefined unless
 * `supportsLookahead(model)`. `history` must be complete: no operation may be added afterwards.
 */
export const createLookahead = (
  history: IndexedHistory,
  operations: readonly RankedOperation[],
  model: ObjectModel,
): Lookahead | undefined => {
  const cannotGrowInto = model.cannotGrowInto
  if (cannotGrowInto === undefined) return undefined
  const next = nextReads(history)
  const lastReadRankOf = createLastReadRankLookup(history, cannotGrowInto)
  const unreadableState = createUnreadableState(history)
  const hasBlindWrites = operations.some(operation => operation.transition.overwritesWith !== undefined)
  const writesByRead = candidateWritesByRead(history, operations, cannotGrowInto)
  const { readsWithout, seen } = indexReadsByElement(history, operations)
  const isUnsatisfiable = (
    responseIndex: number,
    read: CompletedOperation,
    state: ObjectState,
    linearizedMask: bigint,
  ): boolean => {
    if (!cannotGrowInto(state, read.transition.observedState as ObjectState)) return false
    const now = (history.completed[responseIndex] as CompletedOperation).responseRank
    // `state` cannot grow into what `read` returned. So the read is possible only if the state is first replaced by a
    // write that has not been linearized yet.
    //
    // A write without a response is always assumed to be still available. At worst, the search then explores a branch
    // that it could have dropped.
    const isStillToCome = (operation: RankedOperation, bit: bigint) =>
      operation.responseRank === Number.POSITIVE_INFINITY ||
      operation.invocationRank > now ||
      (operation.responseRank >= now && (linearizedMask & bit) === 0n)
    return !(writesByRead.get(read) ?? []).some(({ write: operation, bit }) => isStillToCome(operation, bit))
  }
  return {
    unreadableState,
    normalize(responseIndex, state) {
      if (!hasBlindWrites || responseIndex >= history.completed.length) return state
      return lastReadRankOf(state) < (history.completed[responseIndex] as CompletedOperation).responseRank
        ? unreadableState
        : state
    },
    isDeadEnd(responseIndex, state, linearizedMask) {
      if (responseIndex >= history.completed.length) return false
      for (const operation of history.inProgressAt[responseIndex] as readonly CompletedOperation[]) {
        if (
          operation.transition.observedState !== undefined &&
          (linearizedMask & operation.bit) === 0n &&
          isUnsatisfiable(responseIndex, operation, state, linearizedMask)
        )
          return true
      }
      const later = next[responseIndex]
      return later !== undefined && isUnsatisfiable(responseIndex, later, state, linearizedMask)
    },
    canLinearizeAdd(responseIndex, operation, linearizedMask) {
      const now = (history.completed[responseIndex] as CompletedOperation).responseRank
      const reads = readsWithout.get(operation.transition.addedElement as string) ?? []
      for (let at = reads.length - 1; at >= 0; at -= 1) {
        const read = reads[at] as CompletedOperation
        if (read.responseRank < now) return true
        if (read.invocationRank > now || (linearizedMask & read.bit) === 0n) return false
      }
      return true
    },
    isEverRead: operation => seen.has(operation.transition.addedElement as string),
  }
}
