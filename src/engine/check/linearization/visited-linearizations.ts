import type { ObjectState } from '../model.ts'
import type { PartialLinearization } from './partial-linearization.ts'

/** The measured size of a visited `PartialLinearization`, without the numbers in its `indeterminateCounts`. */
const BYTES_PER_PARTIAL_LINEARIZATION = 300
const BYTES_PER_NUMBER = 8

type Counts = readonly number[]
const isAtMost = (a: Counts, b: Counts): boolean => a.every((count, at) => count <= (b[at] as number))

/**
 * Whether `a` makes `b` redundant: `a` can skip or overwrite every write that `b` can, and has used up no more of the
 * indeterminate operations. Both must have the same `state` and `linearizedMask`.
 */
const dominates = (a: PartialLinearization, b: PartialLinearization): boolean => {
  const onlyBCanSkipSomeWrite = (b.skippableMask & ~a.skippableMask) !== 0n
  const onlyBCanOverwriteNext = a.endsInUnreadWrite && !b.endsInUnreadWrite
  return !onlyBCanSkipSomeWrite && !onlyBCanOverwriteNext && isAtMost(a.indeterminateCounts, b.indeterminateCounts)
}

/**
 * Remembers the partial linearizations that a search has reached, so that none is explored twice (the memoization of
 * Lowe, 2017). A new partial linearization also counts as visited if a stored one allows all the same continuations.
 */
export class VisitedLinearizations {
  bytes = 0
  inspectedEntries = 0
  readonly #stateIds = new Map<ObjectState, number>()
  readonly #byResponse: Map<bigint, PartialLinearization[]>[] = []
  /** Many partial linearizations share one `indeterminateCounts` array, which `bytes` must count only once. */
  readonly #countedArrays = new WeakSet<Counts>()

  /** Returns false if an equivalent or less constrained partial linearization has already been visited. */
  add(responseIndex: number, partial: PartialLinearization): boolean {
    const stateId = this.#stateIds.get(partial.state) ?? this.#stateIds.size
    this.#stateIds.set(partial.state, stateId)
    // `stateId` takes the low 32 bits.
    const key = (partial.linearizedMask << 32n) | BigInt(stateId)
    this.#byResponse[responseIndex] ??= new Map()
    const visited = this.#byResponse[responseIndex]
    const known = visited.get(key)
    if (known === undefined) visited.set(key, [partial])
    else {
      this.inspectedEntries += known.length
      if (known.some(other => dominates(other, partial))) return false
      known.push(partial)
    }
    this.bytes += BYTES_PER_PARTIAL_LINEARIZATION
    if (!this.#countedArrays.has(partial.indeterminateCounts)) {
      this.#countedArrays.add(partial.indeterminateCounts)
      this.bytes += BYTES_PER_NUMBER * partial.indeterminateCounts.length
    }
    return true
  }
}
