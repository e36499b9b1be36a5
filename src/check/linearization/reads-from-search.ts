import type { ObjectState } from '../model.ts'
import type { RankedOperation } from './ranked-operation.ts'

/**
 * The earliest response and the latest invocation in a group of operations, as ranks (see `RankedOperation`). Gibbons
 * and Korach call this pair a zone.
 *
 * Suppose that the earliest response is at 3 and the latest invocation at 8. One operation must take effect by 3 and
 * another after 8, so the group occupies at least the time from 3 to 8 in every linearization. If the earliest response
 * is the later of the two, all the operations overlap, and the group may take effect in a single moment.
 */
interface TimeBounds {
  readonly earliestResponse: number
  readonly latestInvocation: number
}

/**
 * A write, followed by any cas operations that each read the value written by the one before. No other write can come
 * between them in a linearization. Most chains are just one write. The `TimeBounds` are the earliest response and the
 * latest invocation among these writes and the reads that saw them.
 */
interface CasChain extends TimeBounds {
  readonly writes: readonly Write[]
}

/** A write or the writing half of a cas. The initial value is modelled as a write before all operations. */
interface Write {
  readonly ownBounds: TimeBounds
  /**
   * The earliest response and the latest invocation among this write and the reads matched with it so far. Gibbons and
   * Korach call such a group a cluster.
   */
  boundsWithReads: TimeBounds
  casChain: CasChain
  /** The reading half, if this write is part of a cas. */
  casRead: Read | undefined
}

/** A read, or the reading half of a cas. The search must match it with the write whose value it saw. */
interface Read extends TimeBounds {
  /** The writes that this read may have seen and that have not been ruled out yet. */
  candidateWrites: readonly Write[]
  /** The writing half, if this read is part of a cas whose comparison did not fail. */
  readonly casWrite: Write | undefined
  /**
   * False while the search still has to find the write that this read saw.
   *
   * A cas without a response may never have happened, so its reading half starts out resolved. It becomes unresolved if
   * another read turns out to have seen the value that the cas wrote.
   */
  isResolved: boolean
}

/**
 * A point to backtrack to. It holds a read, the writes that have not yet been tried as its match, and the length of the
 * undo log before the first try.
 */
interface ChoicePoint {
  readonly read: Read
  readonly untriedWrites: Write[]
  readonly undoLogLength: number
}

const union = (a: TimeBounds, b: TimeBounds): TimeBounds => ({
  earliestResponse: Math.min(a.earliestResponse, b.earliestResponse),
  latestInvocation: Math.max(a.latestInvocation, b.latestInvocation),
})

/** Whether adding the operations of `b` to those of `a` would leave the time bounds of `a` unchanged. */
const covers = (a: TimeBounds, b: TimeBounds): boolean =>
  a.earliestResponse <= b.earliestResponse && a.latestInvocation >= b.latestInvocation
const lengthOf = ({ earliestResponse, latestInvocation }: TimeBounds): number =>
  Math.max(0, latestInvocation - earliestResponse)
/**
 * Whether two groups of operations would each have to precede the other. A group must precede another if one of its
 * operations completed before an operation of the other group was invoked.
 *
 * Longer cycles need no test, because each contains such a pair. Every group in a cycle has an invocation after some
 * response in the cycle, and so after the earliest one. The group with that earliest response must therefore precede
 * all the others, including the one that must precede it.
 */
const conflicts = (a: TimeBounds, b: TimeBounds): boolean =>
  a.earliestResponse < b.latestInvocation && b.earliestResponse < a.latestInvocation

const createWrite = (ownBounds: TimeBounds): Write => {
  const writes: Write[] = []
  const write: Write = { ownBounds, boundsWithReads: ownBounds, casChain: { ...ownBounds, writes }, casRead: undefined }
  writes.push(write)
  return write
}

/** The most operations that `ReadsFromSearch` accepts, because it takes at least quadratic time. */
const MAX_OPERATIONS = 10_000
/**
 * The search's budget is counted in steps, and a step is the work of examining one read. This many comparisons of two
 * `TimeBounds` also count as a step, because they take roughly as long.
 */
const COMPARISONS_PER_STEP = 300
/** Examining one candidate write for a read takes roughly as long as this many comparisons of two `TimeBounds`. */
const COMPARISONS_PER_CANDIDATE_WRITE = 2
/** The memory that one entry of `Read.candidateWrites` takes. */
const BYTES_PER_CANDIDATE_WRITE = 8

/**
 * Decides whether a register's history is linearizable by searching for its reads-from relation, which matches each
 * read with the write that it saw (Gibbons and Korach, "Testing Shared Memories", 1997).
 *
 * No other write may come between a write and its reads, so the search treats them as one indivisible block, called a
 * `CasChain`. A cas from 1 to 2 joins the block that wrote 1 and the block that writes 2 into a single longer block. A
 * matching fails if real time requires block A to precede block B, and also B to precede A.
 *
 * If a value was written several times, a read of that value has several candidate writes. The search then tries each
 * candidate and backtracks, starting with the read that has the fewest. Overlapping operations and writes without a
 * response, which slow down `WingGongSearch`, cost next to nothing here.
 */
export class ReadsFromSearch {
  /**
   * The work done so far: one step for each read examined, and one for every `COMPARISONS_PER_STEP` comparisons of two
   * `TimeBounds`.
   */
  steps = 0
  #comparisonsNotYetInSteps = 0
  /** The approximate memory use, counting each read's list of the writes that it may have seen. */
  bytes = 0
  readonly #reads: Read[] = []
  /**
   * The chains that must be in the linearization, because one of their writes has a response or has been read. A chain
   * is a write and the cas operations that build on it. Chains are immutable, so `#match` extends one by replacing it
   * here.
   */
  readonly #requiredChains = new Set<CasChain>()
  readonly #undoLog: (() => void)[] = []
  readonly #pausedSearch = this.#search()

  /**
   * Creates the search for a register that may start in any of the states in `starts`. Returns undefined if there are
   * more than `MAX_OPERATIONS` operations, or if any operation is not a read, a blind write or a cas.
   */
  static for(operations: readonly RankedOperation[], starts: readonly ObjectState[]): ReadsFromSearch | undefined {
    const isRegisterHistory = operations.every(
      ({ transition: { observedState, overwritesWith, swap, excludedState } }) => {
        const isCas = swap !== undefined || excludedState !== undefined
        return observedState !== undefined || overwritesWith !== undefined || isCas
      },
    )
    return isRegisterHistory && operations.length <= MAX_OPERATIONS
      ? new ReadsFromSearch(operations, starts)
      : undefined
  }

  private constructor(operations: readonly RankedOperation[], starts: readonly ObjectState[]) {
    const writesByValue = new Map<ObjectState, Write[]>()
    const addWrite = (value: ObjectState, bounds: TimeBounds): Write => {
      const write = createWrite(bounds)
      const same = writesByValue.get(value)
      if (same) same.push(write)
      else writesByValue.set(value, [write])
      return write
    }
    for (const start of starts) addWrite(start, { earliestResponse: -1, latestInvocation: -1 })
    const written = operations.map(({ transition, invocationRank, responseRank }) => {
      const value = transition.overwritesWith ?? transition.swap?.to
      if (value === undefined) return undefined
      const write = addWrite(value, { earliestResponse: responseRank, latestInvocation: invocationRank })
      if (responseRank !== Number.POSITIVE_INFINITY) this.#requiredChains.add(write.casChain)
      return write
    })
    const writesByResponse = [...operations]
      .filter((_, at) => written[at] !== undefined)
      .sort((a, b) => a.responseRank - b.responseRank)
    let next = 0
    let overwrittenBeforeRank = Number.NEGATIVE_INFINITY
    for (const [at, { transition, invocationRank, responseRank }] of operations.entries()) {
      // Suppose that write A completed before write B began, and B completed before this operation began. This
      // operation then cannot see A. Find the latest invocation of any such B.
      for (
        let write = writesByResponse[next];
        write !== undefined && write.responseRank < invocationRank;
        write = writesByResponse[next]
      ) {
        overwrittenBeforeRank = Math.max(overwrittenBeforeRank, write.invocationRank)
        next += 1
      }
      const observedState = transition.observedState ?? transition.swap?.from
      if (observedState === undefined && transition.excludedState === undefined) continue
      const casWrite = written[at]
      const seen =
        observedState === undefined
          ? [...writesByValue].flatMap(([value, all]) => (value === transition.excludedState ? [] : all))
          : writesByValue.get(observedState)
      const candidateWrites = (seen ?? []).filter(
        write =>
          write !== casWrite &&
          write.ownBounds.latestInvocation < responseRank &&
          write.ownBounds.earliestResponse >= overwrittenBeforeRank,
      )
      const isResolved = responseRank === Number.POSITIVE_INFINITY
      const read = {
        earliestResponse: responseRank,
        latestInvocation: invocationRank,
        candidateWrites,
        casWrite,
        isResolved,
      }
      this.#reads.push(read)
      this.bytes += BYTES_PER_CANDIDATE_WRITE * candidateWrites.length
      if (casWrite !== undefined) casWrite.casRead = read
    }
  }

  /**
   * Searches for up to `steps` steps. Returns `found` if there is a linearization, `none` if there is not, and
   * `unfinished` if it needs more steps.
   */
  run(steps: number): 'found' | 'none' | 'unfinished' {
    for (const end = this.steps + steps; this.steps < end; ) {
      const { done, value } = this.#pausedSearch.next()
      if (done) return value ? 'found' : 'none'
      const extraSteps = Math.floor(this.#comparisonsNotYetInSteps / COMPARISONS_PER_STEP)
      this.#comparisonsNotYetInSteps -= extraSteps * COMPARISONS_PER_STEP
      this.steps += 1 + extraSteps
    }
    return 'unfinished'
  }

  *#search(): Generator<void, boolean> {
    const choicePoints: ChoicePoint[] = []
    let changedChains: ReadonlySet<CasChain> = this.#requiredChains
    for (;;) {
      const next = yield* this.#propagate(changedChains)
      if (next === 'found') return true
      if (next !== 'none') choicePoints.push(next)
      while (choicePoints.at(-1)?.untriedWrites.length === 0) choicePoints.pop()
      const last = choicePoints.at(-1)
      const write = last?.untriedWrites.pop()
      if (last === undefined || write === undefined) return false
      while (this.#undoLog.length > last.undoLogLength) this.#undoLog.pop()?.()
      changedChains = new Set([this.#match(last.read, write)])
    }
  }

  /**
   * Rules out the candidate writes that have become impossible now that `changedChains` have gained reads or writes. A
   * read with only one candidate left is matched with it, which may rule out further candidates.
   *
   * Returns `found` if all reads are resolved, and `none` if some read has no candidate left. Otherwise it returns a
   * choice point for the read with the fewest candidates.
   */
  *#propagate(changedChains: ReadonlySet<CasChain>): Generator<void, 'found' | 'none' | ChoicePoint> {
    for (let lastChanged = changedChains; ; ) {
      let best: Read | undefined
      const next = new Set<CasChain>()
      for (const read of this.#reads) {
        if (read.isResolved) continue
        yield
        this.#comparisonsNotYetInSteps += COMPARISONS_PER_CANDIDATE_WRITE * read.candidateWrites.length
        if (this.#hasHarmlessMatch(read)) {
          this.#setWithUndo(read, 'isResolved', true)
          continue
        }
        const candidateWrites = read.candidateWrites.filter(write => this.#canStillMatch(read, write, lastChanged))
        if (candidateWrites.length < read.candidateWrites.length) this.#narrowCandidates(read, candidateWrites)
        const [only] = candidateWrites
        if (only === undefined) return 'none'
        if (candidateWrites.length === 1) {
          if (!this.#canMatch(read, only, this.#requiredChains)) return 'none'
          next.add(this.#match(read, only))
        } else if (best === undefined || candidateWrites.length < best.candidateWrites.length) best = read
      }
      lastChanged = next
      if (lastChanged.size > 0) continue
      if (best === undefined) return 'found'
      // Matching the read with a write may lengthen the time that the write's `CasChain` spans, which risks conflicts
      // with other chains. So try the write with the least growth first. It is sorted last, because candidates are
      // popped from the end.
      const read = best
      const growth = ({ casChain }: Write) => lengthOf(union(casChain, read)) - lengthOf(casChain)
      return {
        read,
        untriedWrites: [...read.candidateWrites].sort((a, b) => growth(b) - growth(a)),
        undoLogLength: this.#undoLog.length,
      }
    }
  }

  /**
   * Whether `read` can be matched with some write without adding any constraint on the order of operations. If so, the
   * search need not try the read's other candidate writes.
   */
  #hasHarmlessMatch(read: Read): boolean {
    // Matching a cas always adds a constraint, because the cas must then be the next write.
    if (read.casWrite !== undefined) return false
    return read.candidateWrites.some(write => {
      const isKnownToHaveHappened = this.#requiredChains.has(write.casChain)
      return isKnownToHaveHappened && covers(write.boundsWithReads, read)
    })
  }

  /**
   * Checks again whether `read` can have seen `write`, now that the latest matches have extended `changedChains`. To
   * save time, it normally looks for conflicts only with `changedChains`, because the other chains were checked
   * earlier.
   */
  #canStillMatch(read: Read, write: Write, changedChains: ReadonlySet<CasChain>): boolean {
    // The earlier checks are out of date if the write's or the read's own chain has changed, so repeat them all.
    const hasOwnChainChanged =
      changedChains.has(write.casChain) || (read.casWrite !== undefined && changedChains.has(read.casWrite.casChain))
    return this.#canMatch(read, write, hasOwnChainChanged ? this.#requiredChains : changedChains)
  }

  /**
   * Whether `read` can have seen `write`. The read would join the write's chain: the write, any cas operations linked
   * to it, and their reads, which must all be adjacent in a linearization. The match is impossible in three cases:
   * - The read is part of a cas, and another cas already follows `write`. Only one can replace the written value.
   * - The order within the chain would contradict real time.
   * - With the read added, the chain would have to come both before and after one of `chainsToCheck`.
   */
  #canMatch(read: Read, write: Write, chainsToCheck: ReadonlySet<CasChain>): boolean {
    const { casChain } = write
    // If `read` is the reading half of a cas, matching it with `write` appends the cas's own chain to `casChain`.
    const appendedChain = read.casWrite?.casChain
    if (appendedChain !== undefined) {
      const wouldFormCycle = appendedChain === casChain
      const isFollowedByAnotherCas = casChain.writes.at(-1) !== write
      const contradictsRealTime = appendedChain.earliestResponse < casChain.latestInvocation
      if (wouldFormCycle || isFollowedByAnotherCas || contradictsRealTime) return false
    } else if (casChain.writes.length > 1) {
      const at = casChain.writes.indexOf(write)
      const isOutOfOrder = ({ boundsWithReads }: Write, nth: number) =>
        (nth < at && read.earliestResponse < boundsWithReads.latestInvocation) ||
        (nth > at && boundsWithReads.earliestResponse < read.latestInvocation)
      if (casChain.writes.some(isOutOfOrder)) return false
    }
    const bounds = union(casChain, appendedChain ?? read)
    this.#comparisonsNotYetInSteps += chainsToCheck.size
    for (const other of chainsToCheck) {
      // Ignore `other` if it is no longer in `#requiredChains`, which means that `#match` has replaced it with a longer
      // `CasChain`. No conflict is missed, because `#propagate` checks the replacement in its next round.
      if (other !== casChain && other !== appendedChain && conflicts(bounds, other) && this.#requiredChains.has(other))
        return false
    }
    return true
  }

  /**
   * Records that `read` saw `write`, which means that no other write may come between the two. Replaces the write's
   * `CasChain` with a new chain whose time bounds also cover the read, and returns the new chain. If `read` is part of
   * a cas, the writes of the cas's own chain are appended to the new chain.
   */
  #match(read: Read, write: Write): CasChain {
    const { casChain } = write
    const appendedChain = read.casWrite?.casChain
    // If `write` belongs to a cas without a response, this read proves that the cas took effect.
    if (write.casRead !== undefined && !this.#requiredChains.has(casChain)) this.#requireMatch(write.casRead)
    if (appendedChain === undefined) this.#setWithUndo(write, 'boundsWithReads', union(write.boundsWithReads, read))
    const writes = appendedChain === undefined ? casChain.writes : [...casChain.writes, ...appendedChain.writes]
    const longer: CasChain = { ...union(casChain, appendedChain ?? read), writes }
    for (const write of writes) this.#setWithUndo(write, 'casChain', longer)
    this.#removeChain(casChain)
    if (appendedChain !== undefined) this.#removeChain(appendedChain)
    this.#requiredChains.add(longer)
    this.#undoLog.push(() => this.#requiredChains.delete(longer))
    this.#setWithUndo(read, 'isResolved', true)
    return longer
  }

  /**
   * Marks `read`, the reading half of a cas without a response, as needing a match. The search ignores this cas at
   * first, because the cas may never have happened. Once another read has seen the cas's new value, the cas must have
   * happened, so the search must also find the write that supplied its old value.
   */
  #requireMatch(read: Read): void {
    this.#setWithUndo(read, 'isResolved', false)
    this.#narrowCandidates(
      read,
      read.candidateWrites.filter(write => this.#canMatch(read, write, this.#requiredChains)),
    )
  }

  /**
   * Replaces a read's list of candidate writes with a shorter one. The undo log keeps the old list alive, so the new
   * list adds its whole size to the memory estimate.
   */
  #narrowCandidates(read: Read, candidateWrites: readonly Write[]): void {
    const bytes = BYTES_PER_CANDIDATE_WRITE * candidateWrites.length
    this.bytes += bytes
    this.#undoLog.push(() => {
      this.bytes -= bytes
    })
    this.#setWithUndo(read, 'candidateWrites', candidateWrites)
  }

  #removeChain(casChain: CasChain): void {
    if (this.#requiredChains.delete(casChain)) this.#undoLog.push(() => this.#requiredChains.add(casChain))
  }

  #setWithUndo<T extends Read | Write, K extends keyof T>(target: T, name: K, value: T[K]): void {
    const before = target[name]
    target[name] = value
    this.#undoLog.push(() => {
      target[name] = before
    })
  }
}
