import type { ObjectState } from '../model.ts'
import type { RankedOperation } from './ranked-operation.ts'

/**
 * The earliest response and the latest invocation in a group of operations, as ranks (see `RankedOperation`). Gibbons
 * and Korach call this pair a zone.
 *
 * Suppose that the earliest response is at 3 and the latest invocation at 8. One operation must take effect by 3 and
 * another after 8, so the group occupies at least the time from 3 to 8 in every linearization.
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
   * The bounds of the group made up of this write and the reads matched with it so far. Gibbons and Korach call this
   * group a cluster.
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
  // False while the search still has to find a write for this read.
  //
  // A cas without a response may never have happened, so its reading half starts out resolved. It becomes unresolved if
  // another read turns out to have seen the value that the cas wrote.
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

const covers = (a: TimeBounds, b: TimeBounds): boolean =>
  a.earliestResponse <= b.earliestResponse && a.latestInvocation >= b.latestInvocation
const lengthOf = ({ earliestResponse, latestInvocation }: TimeBounds): number =>
  Math.max(0, latestInvocation - earliestResponse)
/**
 * Whether two groups of operations would each have to precede the other. A group must precede another if one of its
 * operations completed before an operation of the other group was invoked.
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
 * How many comparisons of two `TimeBounds` count as one step of the search's budget. A step is the work of examining
 * one read, and this many comparisons take about as long.
 */
const COMPARISONS_PER_STEP = 300
/**
 * The estimated cost of examining one write that a read may have seen, in comparisons of two `TimeBounds` (see
 * `COMPARISONS_PER_STEP`).
 */
const COMPARISONS_PER_CANDIDATE_WRITE = 2
const BYTES_PER_CANDIDATE_WRITE = 8

/**
 * Decides whether a register's history is linearizable by matching each read with the write that it saw (Gibbons and
 * Korach, "Testing Shared Memories", 1997).
 *
 * A write and its reads must be adjacent in a linearization, and a cas joins two such groups into a `CasChain`. Chain A
 * must precede chain B if A's earliest response is before B's latest invocation. Checking pairs finds every cycle: the
 * chain with the earliest response in a cycle must precede all the others, including its own predecessor.
 *
 * If a value was written several times, the search backtracks, starting with the read that has the fewest candidates.
 * Overlapping operations and writes without a response, which slow down `WingGongSearch`, cost next to nothing here.
 */
export class ReadsFromSearch {
  /** The work done so far: one step for each read examined, and one for every `COMPARISONS_PER_STEP` comparisons. */
  steps = 0
  #unchargedComparisons = 0
  /** The approximate memory use, counting each read's list of the writes that it may have seen. */
  bytes = 0
  readonly #reads: Read[] = []
  /**
   * The chains that must be in the linearization, because one of their writes has a response or has been read. Chains
   * are immutable, so `#match` extends one by replacing it here.
   */
  readonly #effectiveChains = new Set<CasChain>()
  readonly #undoLog: (() => void)[] = []
  readonly #work = this.#search()

  /**
   * Creates the search for a register that may start in any of the states in `starts`. Returns undefined if there are
   * more than `MAX_OPERATIONS` operations, or if any operation is not a read, a blind write or a cas.
   */
  static for(operations: readonly RankedOperation[], starts: readonly ObjectState[]): ReadsFromSearch | undefined {
    const isRegisterHistory = operations.every(
      ({ transition }) =>
        (transition.observedState ?? transition.mismatchedState ?? transition.overwritesWith ?? transition.swap) !==
        undefined,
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
      if (responseRank !== Number.POSITIVE_INFINITY) this.#effectiveChains.add(write.casChain)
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
      if (observedState === undefined && transition.mismatchedState === undefined) continue
      const casWrite = written[at]
      const seen =
        observedState === undefined
          ? [...writesByValue].flatMap(([value, all]) => (value === transition.mismatchedState ? [] : all))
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
      const { done, value } = this.#work.next()
      if (done) return value ? 'found' : 'none'
      const extraSteps = Math.floor(this.#unchargedComparisons / COMPARISONS_PER_STEP)
      this.#unchargedComparisons -= extraSteps * COMPARISONS_PER_STEP
      this.steps += 1 + extraSteps
    }
    return 'unfinished'
  }

  *#search(): Generator<void, boolean> {
    const choicePoints: ChoicePoint[] = []
    let changedChains: ReadonlySet<CasChain> = this.#effectiveChains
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
        this.#unchargedComparisons += COMPARISONS_PER_CANDIDATE_WRITE * read.candidateWrites.length
        // Suppose that a candidate write has certainly taken effect, and that this read would not widen its
        // `boundsWithReads`. Matching the two then adds no ordering constraint, so no other candidate needs trying.
        if (
          read.casWrite === undefined &&
          read.candidateWrites.some(
            write => this.#effectiveChains.has(write.casChain) && covers(write.boundsWithReads, read),
          )
        ) {
          this.#setWithUndo(read, 'isResolved', true)
          continue
        }
        const candidateWrites = read.candidateWrites.filter(write => this.#canStillMatch(read, write, lastChanged))
        if (candidateWrites.length < read.candidateWrites.length) this.#narrowCandidates(read, candidateWrites)
        const [only] = candidateWrites
        if (only === undefined) return 'none'
        if (candidateWrites.length === 1) {
          if (!this.#canMatch(read, only, this.#effectiveChains)) return 'none'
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
   * A quicker `#canMatch`, which looks for conflicts only with `changedChains`. If the read's or the write's own chain
   * has changed, it checks against all chains.
   */
  #canStillMatch(read: Read, write: Write, changedChains: ReadonlySet<CasChain>): boolean {
    const hasOwnChainChanged =
      changedChains.has(write.casChain) || (read.casWrite !== undefined && changedChains.has(read.casWrite.casChain))
    return this.#canMatch(read, write, hasOwnChainChanged ? this.#effectiveChains : changedChains)
  }

  /**
   * Whether `read` can have seen `write`. The read would join the write's `CasChain`, a group of operations that must
   * be adjacent in a linearization. The match is impossible in two cases:
   * - The order within the chain would contradict real time.
   * - With the read added, the chain would have to come both before and after one of the chains in `others`.
   */
  #canMatch(read: Read, write: Write, others: ReadonlySet<CasChain>): boolean {
    const { casChain } = write
    const tail = read.casWrite?.casChain
    if (tail !== undefined) {
      if (tail === casChain || casChain.writes.at(-1) !== write || tail.earliestResponse < casChain.latestInvocation)
        return false
    } else if (casChain.writes.length > 1) {
      const at = casChain.writes.indexOf(write)
      const isOutOfOrder = ({ boundsWithReads }: Write, nth: number) =>
        (nth < at && read.earliestResponse < boundsWithReads.latestInvocation) ||
        (nth > at && boundsWithReads.earliestResponse < read.latestInvocation)
      if (casChain.writes.some(isOutOfOrder)) return false
    }
    const bounds = union(casChain, tail ?? read)
    this.#unchargedComparisons += others.size
    for (const other of others) {
      // Ignore a chain in `others` that is out of date, because it has been extended since. `#propagate` checks the
      // extended chain next.
      if (other !== casChain && other !== tail && conflicts(bounds, other) && this.#effectiveChains.has(other))
        return false
    }
    return true
  }

  /**
   * Records that `read` saw `write`. Replaces the write's `CasChain` with one whose time bounds include the read, and
   * returns that new chain. If `read` is part of a cas, the chain of that cas's write is joined on at the end.
   */
  #match(read: Read, write: Write): CasChain {
    const { casChain } = write
    const tail = read.casWrite?.casChain
    if (write.casRead !== undefined && !this.#effectiveChains.has(casChain)) this.#requireMatch(write.casRead)
    if (tail === undefined) this.#setWithUndo(write, 'boundsWithReads', union(write.boundsWithReads, read))
    const writes = tail === undefined ? casChain.writes : [...casChain.writes, ...tail.writes]
    const longer: CasChain = { ...union(casChain, tail ?? read), writes }
    for (const write of writes) this.#setWithUndo(write, 'casChain', longer)
    this.#removeChain(casChain)
    if (tail !== undefined) this.#removeChain(tail)
    this.#effectiveChains.add(longer)
    this.#undoLog.push(() => this.#effectiveChains.delete(longer))
    this.#setWithUndo(read, 'isResolved', true)
    return longer
  }

  /**
   * Marks the reading half of a cas without a response as needing a match. It is called when some read has seen the
   * value that the cas wrote, which shows that the cas took effect.
   */
  #requireMatch(read: Read): void {
    this.#setWithUndo(read, 'isResolved', false)
    this.#narrowCandidates(
      read,
      read.candidateWrites.filter(write => this.#canMatch(read, write, this.#effectiveChains)),
    )
  }

  /** Shortens a read's list of candidate writes. The undo log keeps the old list, so the memory estimate grows. */
  #narrowCandidates(read: Read, candidateWrites: readonly Write[]): void {
    const bytes = BYTES_PER_CANDIDATE_WRITE * candidateWrites.length
    this.bytes += bytes
    this.#undoLog.push(() => {
      this.bytes -= bytes
    })
    this.#setWithUndo(read, 'candidateWrites', candidateWrites)
  }

  #removeChain(casChain: CasChain): void {
    if (this.#effectiveChains.delete(casChain)) this.#undoLog.push(() => this.#effectiveChains.add(casChain))
  }

  #setWithUndo<T extends Read | Write, K extends keyof T>(target: T, name: K, value: T[K]): void {
    const before = target[name]
    target[name] = value
    this.#undoLog.push(() => {
      target[name] = before
    })
  }
}
