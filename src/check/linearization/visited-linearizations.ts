import type { ObjectState } from '../model.ts'
import type { PartialLinearization } from './partial-linearization.ts'

/** The measured size of a visited `PartialLinearization`, without the numbers in its `indeterminateCounts`. */
const BYTES_PER_PARTIAL_LINEARIZATION = 300
const BYTES_PER_NUMBER = 8

type Counts = readonly number[]
const isAtMost = (a: Counts, b: Counts): boolean => a.every((count, at) => count <= (b[at] as number))

/**
 * Whether `a` can be extended in every way that `b` can, given that both have the same `state` and `linearizedMask`. It
 * can if it has all of `b`'s options:
 * - It may skip every write that `b` may skip.
 * - It may overwrite the value next if `b` may (`endsInUnreadWrite` forbids that).
 * - It has used up no more operations without a response than `b`, in any group.
 */
const dominates = (a: PartialLinearization, b: PartialLinearization): boolean =>
  (b.skippableMask & ~a.skippableMask) === 0n &&
  (!a.endsInUnreadWrite || b.endsInUnreadWrite) &&
  isAtMost(a.indeterminateCounts, b.indeterminateCounts)

/**
 * The partial linearizations that a search has already reached, so that it does not explore them again (the memoization
 * of Lowe, 2017). They are stored by `responseIndex`, which says how many of the history's responses they have passed.
 * A new one is also rejected if a stored one dominates it, which means that it can be extended in all the same ways.
 */
export class VisitedLinearizations {
  /** The approximate memory use. */
  bytes = 0
  /** How many stored entries `add` has had to examine so far. */
  inspectedEntries = 0
  readonly #stateIds = new Map<ObjectState, number>()
  readonly #byResponse: Map<bigint, PartialLinearization[]>[] = []
  /**
   * The `indeterminateCounts` arrays whose size has been added to `bytes`. Many partial linearizations share one array,
   * which must count only once.
   */
  readonly #countedArrays = new WeakSet<Counts>()

  /** Adds `partial` and returns true, unless an entry with the same `responseIndex` dominates it. */
  add(responseIndex: number, partial: PartialLinearization): boolean {
    const stateId = this.#stateIds.get(partial.state) ?? this.#stateIds.size
    this.#stateIds.set(partial.state, stateId)
    // One number holds both parts of the key: the state's id in the low 32 bits, and the mask above them.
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
