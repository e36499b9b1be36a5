import type { ObjectState } from '../model.ts'
import type { PartialLinearization } from './partial-linearization.ts'

/** The measured size of a visited `PartialLinearization`, without the numbers in its `indeterminateCounts`. */
const BYTES_PER_PARTIAL_LINEARIZATION = 300
const BYTES_PER_NUMBER = 8

type Counts = readonly number[]
const isAtMost = (a: Counts, b: Counts): boolean => a.every((count, at) => count <= (b[at] as number))

/** Whether `a` can be extended in every way that `b` can. Both must have the same `state` and `linearizedMask`. */
const dominates = (a: PartialLinearization, b: PartialLinearization): boolean =>
  (b.skippableMask & ~a.skippableMask) === 0n &&
  (!a.endsInUnreadWrite || b.endsInUnreadWrite) &&
  isAtMost(a.indeterminateCounts, b.indeterminateCounts)

/** The partial linearizations that a search has reached at each response (the memoization of Lowe, 2017). */
export class VisitedLinearizations {
  /** The approximate memory use. */
  bytes = 0
  /** How many stored entries `add` has had to examine so far. */
  comparisons = 0
  readonly #stateIds = new Map<ObjectState, number>()
  readonly #byResponse: Map<bigint, PartialLinearization[]>[] = []
  /** The `indeterminateCounts` arrays that `bytes` already includes. Many partial linearizations share one array. */
  readonly #countedArrays = new WeakSet<Counts>()

  /** Adds `partial` and returns true, unless an entry at the same response `dominates` it. */
  add(responseIndex: number, partial: PartialLinearization): boolean {
    const id = this.#stateIds.get(partial.state) ?? this.#stateIds.size
    this.#stateIds.set(partial.state, id)
    const key = (partial.linearizedMask << 32n) | BigInt(id)
    this.#byResponse[responseIndex] ??= new Map()
    const visited = this.#byResponse[responseIndex]
    const known = visited.get(key)
    if (known === undefined) visited.set(key, [partial])
    else {
      this.comparisons += known.length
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
