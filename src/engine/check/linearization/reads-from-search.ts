import type { ObjectState } from '../model.ts'
import type { RankedOperation } from './ranked-operation.ts'

/**
 * The earliest response and the latest invocation among some operations, such as a write and its reads. Gibbons and
 * Korach call this pair a zone.
 *
 * With a response at time 3 and an invocation at time 8, one operation takes effect by 3 and another after 8. So the
 * operations span at least 3 to 8 in every linearization.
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
  boundsWithReads: TimeBounds
  casChain: CasChain
  /** The reading half, if this write is part of a cas. */
  casRead: Read | undefined
}

/** A read, or the reading half of a cas. The search must match it with the write whose value it saw. */
interface Read extends TimeBounds {
  /** The writes that have not been ruled out yet. */
  candidateWrites: readonly Write[]
  /** The writing half, if this read is part of a cas whose comparison did not fail. */
  readonly casWrite: Write | undefined
  /**
   * False while the search still has to find the write that this read saw. Starts as true for a cas without a response,
   * which needs no match unless it turns out to have taken effect.
   */
  isResolved: boolean
}

interface ChoicePoint {
  readonly read: Read
  readonly untriedWrites: Write[]
  readonly undoLogLength: number
}

const union = (a: TimeBounds, b: TimeBounds): TimeBounds => ({
  earliestResponse: Math.min(a.earliestResponse, b.earliestResponse),
  latestInvocation: Math.max(a.latestInvocation, b.latestInvocation),
})

const covers = (a: TimeBounds, b: TimeBounds): boolean =>
  a.earliestResponse <= b.earliestResponse && a.latestInvocation >= b.latestInvocation
const lengthOf = ({ earliestResponse, latestInvocation }: TimeBounds): number =>
  Math.max(0, latestInvocation - earliestResponse)
/**
 * Whether real time requires each of two groups of operations to come before the other. A group must come first if any
 * of its operations returned before an operation of the other group was invoked.
 *
 * Testing pairs of groups is enough, because every longer cycle in this order contains a cycle of two.
 */
const conflicts = (a: TimeBounds, b: TimeBounds): boolean =>
  a.earliestResponse < b.latestInvocation && b.earliestResponse < a.latestInvocation

const createWrite = (ownBounds: TimeBounds): Write => {
  const writes: Write[] = []
  const write: Write = { ownBounds, boundsWithReads: ownBounds, casChain: { ...ownBounds, writes }, casRead: undefined }
  writes.push(write)
  return write
}

/** Limited because the search takes at least quadratic time. */
const MAX_OPERATIONS = 10_000
/** A rough estimate, in comparisons of timestamps. */
const COMPARISONS_PER_STEP = 300
/** The estimated cost of checking whether a read may have seen a write. */
const COMPARISONS_PER_CANDIDATE_WRITE = 2
const BYTES_PER_CANDIDATE_WRITE = 8

/**
 * Decides whether a register's history is linearizable by searching for its reads-from relation, which matches each
 * read with the write that it saw (Gibbons and Korach, "Testing Shared Memories", 1997).
 *
 * No other write may come between a write and its reads, so the search treats them as one indivisible block. A cas from
 * 1 to 2 chains the block that wrote 1 to the block that writes 2. A `CasChain` is a sequence of one or more blocks
 * joined in this way. A matching fails if real time requires two chains each to precede the other.
 *
 * If a value was written several times, a read of that value has several candidate writes. The search then tries each
 * candidate and backtracks, starting with the read that has the fewest. Overlapping operations and writes without a
 * response, which slow down `WingGongSearch`, cost next to nothing here.
 */
export class ReadsFromRelationSearch {
  /** One step for each read examined, and one for every `COMPARISONS_PER_STEP` comparisons. */
  steps = 0
  #comparisonsNotYetInSteps = 0
  /** An estimate that counts only the lists of candidate writes. */
  bytes = 0
  readonly #reads: Read[] = []
  /** The `CasChain`s that certainly took effect, because one of their writes has a response or has been read. */
  readonly #confirmedChains = new Set<CasChain>()
  readonly #undoLog: (() => void)[] = []
  readonly #pausedSearch = this.#search()

  /** The register may start in any of `starts`. Undefined unless all operations are reads, blind writes or cas. */
  static for(
    operations: readonly RankedOperation[],
    starts: readonly ObjectState[],
  ): ReadsFromRelationSearch | undefined {
    const isRegisterHistory = operations.every(
      ({ transition: { observedState, overwritesWith, swap, excludedState } }) => {
        const isCas = swap !== undefined || excludedState !== undefined
        return observedState !== undefined || overwritesWith !== undefined || isCas
      },
    )
    return isRegisterHistory && operations.length <= MAX_OPERATIONS
      ? new ReadsFromRelationSearch(operations, starts)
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
      if (responseRank !== Number.POSITIVE_INFINITY) this.#confirmedChains.add(write.casChain)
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

  /** `none` means that there is no linearization. */
  run(steps: number): 'found' | 'none' | 'unfinished' {
    for (const end = this.steps + steps; this.steps < end;) {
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
    let changedChains: ReadonlySet<CasChain> = this.#confirmedChains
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
   * Rules out the writes that each read can no longer have seen, given the changes to `changedChains`. A read with only
   * one candidate write left is matched with that write, and the process repeats.
   *
   * Returns `found` if no read needs a match any more, `none` if some read has no candidate left, and otherwise a
   * choice point for the read with the fewest candidates.
   */
  *#propagate(changedChains: ReadonlySet<CasChain>): Generator<void, 'found' | 'none' | ChoicePoint> {
    for (let lastChanged = changedChains; ;) {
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
          if (!this.#canMatch(read, only, this.#confirmedChains)) return 'none'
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
   * Whether `read` can be matched with one of its candidate writes without constraining the order of operations any
   * further. If so, the search need not try the other candidates.
   */
  #hasHarmlessMatch(read: Read): boolean {
    // Matching a cas is never harmless, because it forces the cas to directly follow the write that it saw.
    if (read.casWrite !== undefined) return false
    return read.candidateWrites.some(write => {
      const isKnownToHaveHappened = this.#confirmedChains.has(write.casChain)
      return isKnownToHaveHappened && covers(write.boundsWithReads, read)
    })
  }

  /**
   * A faster `#canMatch` for a `read` and `write` that have passed it before. Rechecks only what `changedChains` can
   * have affected.
   */
  #canStillMatch(read: Read, write: Write, changedChains: ReadonlySet<CasChain>): boolean {
    // Comparing with `changedChains` is enough, unless the operations being matched are themselves in a changed chain.
    const hasOwnChainChanged =
      changedChains.has(write.casChain) || (read.casWrite !== undefined && changedChains.has(read.casWrite.casChain))
    return this.#canMatch(read, write, hasOwnChainChanged ? this.#confirmedChains : changedChains)
  }

  /**
   * Whether `read` can have seen `write`, given the matches made so far. False if adding `read` to the write's
   * `CasChain` would break the order within that chain, or make the chain conflict with one of `chainsToCheck`.
   */
  #canMatch(read: Read, write: Write, chainsToCheck: ReadonlySet<CasChain>): boolean {
    const { casChain } = write
    // For a cas, test whether the writes that start with the cas can directly follow `write`.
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
      // Ignore a chain that is no longer in `#confirmedChains`, because a longer chain has replaced it.
      if (other !== casChain && other !== appendedChain && conflicts(bounds, other) && this.#confirmedChains.has(other))
        return false
    }
    return true
  }

  /** Records that `read` saw `write`, and returns the chain that replaces `write.casChain`. */
  #match(read: Read, write: Write): CasChain {
    const { casChain } = write
    const appendedChain = read.casWrite?.casChain
    // If `write` comes from a cas without a response, `read` proves that the cas took effect. So the search must now
    // also find the write that the cas saw.
    const wasKnownToHaveHappened = this.#confirmedChains.has(casChain)
    if (write.casRead !== undefined && !wasKnownToHaveHappened) this.#markUnresolved(write.casRead)
    if (appendedChain === undefined) this.#setWithUndo(write, 'boundsWithReads', union(write.boundsWithReads, read))
    const writes = appendedChain === undefined ? casChain.writes : [...casChain.writes, ...appendedChain.writes]
    const longer: CasChain = { ...union(casChain, appendedChain ?? read), writes }
    for (const write of writes) this.#setWithUndo(write, 'casChain', longer)
    this.#removeChain(casChain)
    if (appendedChain !== undefined) this.#removeChain(appendedChain)
    this.#confirmedChains.add(longer)
    this.#undoLog.push(() => this.#confirmedChains.delete(longer))
    this.#setWithUndo(read, 'isResolved', true)
    return longer
  }

  /** Makes the search look for the write that `read` saw. */
  #markUnresolved(read: Read): void {
    this.#setWithUndo(read, 'isResolved', false)
    this.#narrowCandidates(
      read,
      read.candidateWrites.filter(write => this.#canMatch(read, write, this.#confirmedChains)),
    )
  }

  /** The undo log keeps the old list alive, so the new one adds its whole size to the memory estimate. */
  #narrowCandidates(read: Read, candidateWrites: readonly Write[]): void {
    const bytes = BYTES_PER_CANDIDATE_WRITE * candidateWrites.length
    this.bytes += bytes
    this.#undoLog.push(() => {
      this.bytes -= bytes
    })
    this.#setWithUndo(read, 'candidateWrites', candidateWrites)
  }

  #removeChain(casChain: CasChain): void {
    if (this.#confirmedChains.delete(casChain)) this.#undoLog.push(() => this.#confirmedChains.add(casChain))
  }

  #setWithUndo<T extends Read | Write, K extends keyof T>(target: T, name: K, value: T[K]): void {
    const before = target[name]
    target[name] = value
    this.#undoLog.push(() => {
      target[name] = before
    })
  }
}
