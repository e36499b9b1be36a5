import type { ObjectState } from '../model.ts'
import type { RankedOperation } from './ranked-operation.ts'

/**
 * The earliest response and the latest invocation among some operations, as ranks in time (see `RankedOperation`).
 * Gibbons and Korach call this a zone. If the response comes before the invocation, the operations together take up at
 * least the time in between.
 */
interface TimeBounds {
  readonly earliestResponse: number
  readonly latestInvocation: number
}

/**
 * Writes that must follow one another directly, because each after the first is a cas that read the previous write's
 * value. Most sequences have just one write. The time bounds cover the writes and all reads matched with them.
 */
interface WriteSequence extends TimeBounds {
  readonly writes: readonly Write[]
}

/**
 * A write, the writing half of a cas, or the initial value. With the reads matched to it, this is what Gibbons and
 * Korach call a cluster.
 */
interface Write {
  readonly ownBounds: TimeBounds
  /** The time bounds of this write together with the reads that have been matched with it so far. */
  boundsWithReads: TimeBounds
  sequence: WriteSequence
  /**
   * The reading half, if this write belongs to a cas. It has at most one element, which is added once the `Read` has
   * been created.
   */
  readonly casReads: Read[]
}

/** A read, or the reading half of a cas. The search must match it with the write whose value it saw. */
interface Read extends TimeBounds {
  /** The writes that this read may have seen and that have not been ruled out yet. */
  candidateWrites: readonly Write[]
  /** The writing half, if this read belongs to a cas that swaps. */
  readonly casWrite: Write | undefined
  // Whether the search has nothing to decide for this read, because it has been matched with a write. A cas without a
  // response also starts out resolved: it is assumed not to have happened, until some read is matched with its write.
  isResolved: boolean
}

/**
 * A point to backtrack to: a read, the writes that it has yet to be tried with, and the length of the undo log before
 * the first try.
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
 * Whether two groups of operations would each have to precede the other: in each, some operation completed before some
 * operation of the other was invoked.
 */
const conflicts = (a: TimeBounds, b: TimeBounds): boolean =>
  a.earliestResponse < b.latestInvocation && b.earliestResponse < a.latestInvocation

const createWrite = (ownBounds: TimeBounds): Write => {
  const writes: Write[] = []
  const write: Write = { ownBounds, boundsWithReads: ownBounds, sequence: { ...ownBounds, writes }, casReads: [] }
  writes.push(write)
  return write
}

/** The most operations that `ReadsFromSearch` accepts. Comparing more than that in pairs takes too long. */
const MAX_OPERATIONS = 10_000
/** The search budget is counted in steps. This many comparisons of time bounds take about as long as one step. */
const COMPARISONS_PER_STEP = 300
/**
 * The work of examining one write that a read may have seen, expressed in comparisons so that it counts towards the
 * search budget.
 */
const COMPARISONS_PER_CANDIDATE_WRITE = 2
const BYTES_PER_CANDIDATE_WRITE = 8

/**
 * Decides whether a register's history is linearizable by matching each read with the write that it saw (Gibbons and
 * Korach, "Testing Shared Memories", 1997).
 *
 * A write and its reads must be adjacent in a linearization. One such group must precede another if at least one of its
 * operations completed before an operation of the other was invoked. A linearization exists exactly when no two groups
 * must each precede the other.
 *
 * If a value was written several times, the search backtracks over the possible matches, starting with the read that
 * has the fewest. Overlapping operations and writes without a response, which slow down `WingGongSearch`, cost next to
 * nothing here.
 */
export class ReadsFromSearch {
  /**
   * The work done so far: one step each time a read is examined, and one for every `COMPARISONS_PER_STEP` comparisons
   * of time bounds.
   */
  steps = 0
  #unchargedComparisons = 0
  /** The approximate memory use, counting each read's list of the writes that it may have seen. */
  bytes = 0
  readonly #reads: Read[] = []
  /** All writes that are known to have taken effect, grouped into sequences that no other write can interrupt. */
  readonly #sequences = new Set<WriteSequence>()
  readonly #undoLog: (() => void)[] = []
  readonly #work = this.#search()

  /**
   * Creates the search for a register that may start in any of the states in `starts`. Returns undefined if the history
   * is too long, or has an operation other than a read, a blind write or a cas.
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
      if (responseRank !== Number.POSITIVE_INFINITY) this.#sequences.add(write.sequence)
      return write
    })
    const writesByResponse = [...operations]
      .filter((_, at) => written[at] !== undefined)
      .sort((a, b) => a.responseRank - b.responseRank)
    let next = 0
    let overwrittenBefore = Number.NEGATIVE_INFINITY
    for (const [at, { transition, invocationRank, responseRank }] of operations.entries()) {
      // This operation cannot see a write that completed before `overwrittenBefore`. Another write began at that rank,
      // and completed before this operation was invoked.
      for (
        let write = writesByResponse[next];
        write !== undefined && write.responseRank < invocationRank;
        write = writesByResponse[next]
      ) {
        overwrittenBefore = Math.max(overwrittenBefore, write.invocationRank)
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
          write.ownBounds.earliestResponse >= overwrittenBefore,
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
      casWrite?.casReads.push(read)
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
    let changedSequences: ReadonlySet<WriteSequence> = this.#sequences
    for (;;) {
      const next = yield* this.#propagate(changedSequences)
      if (next === 'found') return true
      if (next !== 'none') choicePoints.push(next)
      while (choicePoints.at(-1)?.untriedWrites.length === 0) choicePoints.pop()
      const last = choicePoints.at(-1)
      const write = last?.untriedWrites.pop()
      if (last === undefined || write === undefined) return false
      while (this.#undoLog.length > last.undoLogLength) this.#undoLog.pop()?.()
      changedSequences = new Set([this.#match(last.read, write)])
    }
  }

  /**
   * Rules out the matches of reads with writes that the changes to `changedSequences` have made impossible. A read with
   * only one candidate left is matched with it, which may rule out more.
   *
   * Returns `found` if all reads are resolved, and `none` if a read has no candidate left. Otherwise it returns the
   * read with the fewest candidates, as the next point to branch at.
   */
  *#propagate(changedSequences: ReadonlySet<WriteSequence>): Generator<void, 'found' | 'none' | ChoicePoint> {
    for (let lastChanged = changedSequences; ; ) {
      let best: Read | undefined
      const next = new Set<WriteSequence>()
      for (const read of this.#reads) {
        if (read.isResolved) continue
        yield
        this.#unchargedComparisons += COMPARISONS_PER_CANDIDATE_WRITE * read.candidateWrites.length
        // A read that lies within the time bounds of a write and its other reads can be matched with that write at no
        // cost, because the bounds stay the same. The write must be known to have taken effect.
        if (
          read.casWrite === undefined &&
          read.candidateWrites.some(write => this.#sequences.has(write.sequence) && covers(write.boundsWithReads, read))
        ) {
          this.#setWithUndo(read, 'isResolved', true)
          continue
        }
        const candidateWrites = read.candidateWrites.filter(write => this.#canStillMatch(read, write, lastChanged))
        if (candidateWrites.length < read.candidateWrites.length) this.#narrowCandidates(read, candidateWrites)
        const [only] = candidateWrites
        if (only === undefined) return 'none'
        if (candidateWrites.length === 1) {
          if (!this.#canMatch(read, only, this.#sequences)) return 'none'
          next.add(this.#match(read, only))
        } else if (best === undefined || candidateWrites.length < best.candidateWrites.length) best = read
      }
      lastChanged = next
      if (lastChanged.size > 0) continue
      if (best === undefined) return 'found'
      // The search pops candidates from the end of the list, so it first tries the write whose time bounds the read
      // widens least.
      const read = best
      const growth = ({ sequence }: Write) => lengthOf(union(sequence, read)) - lengthOf(sequence)
      return {
        read,
        untriedWrites: [...read.candidateWrites].sort((a, b) => growth(b) - growth(a)),
        undoLogLength: this.#undoLog.length,
      }
    }
  }

  /**
   * Whether `read` can still be matched with `write`. The match was possible before `changedSequences` changed, so it
   * usually needs checking against those alone.
   */
  #canStillMatch(read: Read, write: Write, changedSequences: ReadonlySet<WriteSequence>): boolean {
    const changed =
      changedSequences.has(write.sequence) ||
      (read.casWrite !== undefined && changedSequences.has(read.casWrite.sequence))
    return this.#canMatch(read, write, changed ? this.#sequences : changedSequences)
  }

  /**
   * Whether `read` can have seen `write`. The match must keep the write's own sequence in order, and must not make that
   * sequence conflict with any in `others`.
   */
  #canMatch(read: Read, write: Write, others: ReadonlySet<WriteSequence>): boolean {
    const { sequence } = write
    const tail = read.casWrite?.sequence
    if (tail !== undefined) {
      if (tail === sequence || sequence.writes.at(-1) !== write || tail.earliestResponse < sequence.latestInvocation)
        return false
    } else if (sequence.writes.length > 1) {
      const at = sequence.writes.indexOf(write)
      const isOutOfOrder = ({ boundsWithReads }: Write, nth: number) =>
        (nth < at && read.earliestResponse < boundsWithReads.latestInvocation) ||
        (nth > at && boundsWithReads.earliestResponse < read.latestInvocation)
      if (sequence.writes.some(isOutOfOrder)) return false
    }
    const bounds = union(sequence, tail ?? read)
    this.#unchargedComparisons += others.size
    for (const other of others) {
      // `others` may hold a sequence that has since been replaced with a longer one. The next pass of `#propagate`
      // checks the replacement.
      if (other !== sequence && other !== tail && conflicts(bounds, other) && this.#sequences.has(other)) return false
    }
    return true
  }

  /**
   * Records that `read` saw `write`. If the read belongs to a cas, the cas's own write is appended to the sequence of
   * `write`. Returns the updated sequence.
   */
  #match(read: Read, write: Write): WriteSequence {
    const { sequence } = write
    const tail = read.casWrite?.sequence
    if (!this.#sequences.has(sequence)) for (const casRead of write.casReads) this.#requireMatch(casRead)
    if (tail === undefined) this.#setWithUndo(write, 'boundsWithReads', union(write.boundsWithReads, read))
    const writes = tail === undefined ? sequence.writes : [...sequence.writes, ...tail.writes]
    const longer: WriteSequence = { ...union(sequence, tail ?? read), writes }
    for (const write of writes) this.#setWithUndo(write, 'sequence', longer)
    this.#removeSequence(sequence)
    if (tail !== undefined) this.#removeSequence(tail)
    this.#sequences.add(longer)
    this.#undoLog.push(() => this.#sequences.delete(longer))
    this.#setWithUndo(read, 'isResolved', true)
    return longer
  }

  /**
   * A cas without a response turns out to have taken effect, because its write was read. So its own read must now be
   * matched with a write too.
   */
  #requireMatch(read: Read): void {
    this.#setWithUndo(read, 'isResolved', false)
    this.#narrowCandidates(
      read,
      read.candidateWrites.filter(write => this.#canMatch(read, write, this.#sequences)),
    )
  }

  /**
   * Replaces the list of writes that a read may have seen with a shorter list. The undo log keeps the old list, so
   * memory use goes up.
   */
  #narrowCandidates(read: Read, candidateWrites: readonly Write[]): void {
    const bytes = BYTES_PER_CANDIDATE_WRITE * candidateWrites.length
    this.bytes += bytes
    this.#undoLog.push(() => {
      this.bytes -= bytes
    })
    this.#setWithUndo(read, 'candidateWrites', candidateWrites)
  }

  #removeSequence(sequence: WriteSequence): void {
    if (this.#sequences.delete(sequence)) this.#undoLog.push(() => this.#sequences.add(sequence))
  }

  #setWithUndo<T extends Read | Write, K extends keyof T>(target: T, name: K, value: T[K]): void {
    const before = target[name]
    target[name] = value
    this.#undoLog.push(() => {
      target[name] = before
    })
  }
}
