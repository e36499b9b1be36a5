import { sum } from '../../kernel/sum.ts'
import type { ObjectModel, ObjectState, StateTransition } from '../model.ts'
import type { CompletedOperation, IndeterminateGroup, IndexedHistory } from './indexed-history.ts'
import type { Lookahead } from './lookahead.ts'

/**
 * A linearization under construction (a configuration, in Lowe's paper). The search goes through the history's
 * responses in order of time. At each response, it needs to know only the object's state and which of the unfinished
 * operations have taken effect.
 */
export interface PartialLinearization {
  readonly state: ObjectState
  /**
   * A bit mask of the operations that are still in progress at this point of the history, but have already been
   * linearized.
   */
  readonly linearizedMask: bigint
  /**
   * A bit mask of the writes and appends in progress that may count as linearized already, just before a blind write
   * that overwrote them. This is only an option: if a read needs such an operation's value, the search can still
   * linearize the operation later.
   */
  readonly skippableMask: bigint
  /**
   * For each of `IndexedHistory.indeterminateGroups`, how many of its operations have been linearized. A group consists
   * of operations without a response that all have the same effect. A count is enough, because the earliest operations
   * are used first.
   */
  readonly indeterminateCounts: readonly number[]
  /**
   * Whether the last operation linearized is a write or an append that went ahead of the operation that responds next,
   * and that nothing has read. If so, the search does not try a blind write next.
   *
   * For example, `write(1)` followed at once by `write(2)` needs no branch of its own. The branch with only `write(2)`
   * reaches the same state, and may count `write(1)` as overwritten (see `skippableMask`).
   */
  readonly endsInUnreadWrite: boolean
}

type Counts = readonly number[]
const isAtMost = (a: Counts, b: Counts): boolean => a.every((count, at) => count <= (b[at] as number))

/** The measured size of a visited `PartialLinearization`, without the numbers in its `indeterminateCounts`. */
const BYTES_PER_PARTIAL_LINEARIZATION = 300
const BYTES_PER_NUMBER = 8

/**
 * How many comparisons take about as long as one search step. A step extends one partial linearization. A comparison
 * examines one visited partial linearization or one candidate operation.
 */
const COMPARISONS_PER_STEP = 64

/** Whether `a` can be extended in every way that `b` can. Both must have the same `state` and `linearizedMask`. */
const dominates = (a: PartialLinearization, b: PartialLinearization): boolean =>
  (b.skippableMask & ~a.skippableMask) === 0n &&
  (!a.endsInUnreadWrite || b.endsInUnreadWrite) &&
  isAtMost(a.indeterminateCounts, b.indeterminateCounts)

/**
 * Searches for a linearization of one object's history. This is the depth-first algorithm of Wing and Gong (1993), with
 * the just-in-time rule and the memoization of Lowe (2017). It goes through the responses in order of time. At each, it
 * linearizes the operation that responds, possibly after others that are in progress.
 *
 * Four rules keep the search small, and none changes the verdict:
 * - A read-only operation that is legal in the current state is linearized at once, because it changes nothing.
 * - Of several operations with the same effect, the first to complete is linearized first.
 * - A write that is overwritten unread is assumed to take effect just before it is overwritten.
 * - A partial linearization is dropped if one that was already visited `dominates` it.
 */
export class WingGongSearch {
  /** The comparisons made but not yet counted in `steps` (see `COMPARISONS_PER_STEP`). */
  #unchargedComparisons = 0
  /**
   * The work done so far: one step for each partial linearization extended, and one for every `COMPARISONS_PER_STEP`
   * comparisons.
   */
  steps = 0
  /** The approximate memory use of the partial linearizations visited so far. */
  bytes = 0
  /**
   * The index of the furthest response that the search has reached. After a failed search, this is the first response
   * that is illegal in every order, unless a `Lookahead` pruned every branch before that response.
   */
  furthestResponseIndex = 0
  readonly #history: IndexedHistory
  readonly #lookahead: Lookahead | undefined
  readonly #responseCount: number
  readonly #stateIds = new Map<ObjectState, number>()
  readonly #visited: Map<bigint, PartialLinearization[]>[] = []
  /**
   * For each response in the history, a stack of the partial linearizations that are waiting to be extended there.
   * `indeterminateTotal` counts the operations without a response that an entry has linearized. The entry with the
   * lowest count is on top, because it has the most such operations left to explain later reads.
   */
  readonly #stacks: { readonly indeterminateTotal: number; readonly partial: PartialLinearization }[][] = []
  #deepestStack = -1
  /** The partial linearizations found so far in which the first `#responseCount` responses are all legal. */
  readonly #solutions: PartialLinearization[] = []
  /**
   * The `indeterminateCounts` arrays whose memory is already included in `bytes`. Many partial linearizations share one
   * array.
   */
  readonly #countedArrays = new WeakSet<Counts>()

  /**
   * Creates a search for an order in which the first `responseCount` responses are legal. It may extend any of the
   * partial linearizations in `starts`. There are several if the object's initial state is uncertain, or if the search
   * continues from the results of an earlier one.
   */
  constructor(
    history: IndexedHistory,
    starts: readonly PartialLinearization[],
    lookahead: Lookahead | undefined,
    responseCount: number = history.completed.length,
  ) {
    this.#history = history
    this.#lookahead = lookahead
    this.#responseCount = responseCount
    for (const start of starts) this.#advanceTo(0, start)
  }

  /** The empty linearization, from which a search of the whole history starts. */
  static start(history: IndexedHistory, model: ObjectModel, initial: ObjectState = model.init()): PartialLinearization {
    return {
      state: initial,
      linearizedMask: 0n,
      skippableMask: 0n,
      indeterminateCounts: history.indeterminateGroups.map(() => 0),
      endsInUnreadWrite: false,
    }
  }

  /**
   * Searches for up to `steps` steps. Returns `found` if there is a linearization, `none` if there is not, and
   * `unfinished` if it needs more steps.
   */
  run(steps: number): 'found' | 'none' | 'unfinished' {
    for (let left = steps; left > 0; left -= 1 + this.#chargeComparisons()) {
      if (this.#solutions.length > 0) return 'found'
      const taken = this.#take()
      if (taken === undefined) return 'none'
      this.steps += 1
      this.#expand(taken.responseIndex, taken.partial)
    }
    return this.#solutions.length > 0 ? 'found' : 'unfinished'
  }

  /**
   * Runs the search to its end, and returns the linearizations that it finds, except any that an earlier one
   * `dominates`. Returns undefined if the search takes more than `steps` steps.
   */
  findAll(steps: number): readonly PartialLinearization[] | undefined {
    for (let left = steps; left > 0; left -= 1 + this.#chargeComparisons()) {
      const taken = this.#take()
      if (taken === undefined) return this.#solutions
      this.steps += 1
      this.#expand(taken.responseIndex, taken.partial)
    }
    return undefined
  }

  /**
   * Adds the uncharged comparisons to `steps`, so that long scans count against the budget too. Returns the number of
   * steps added.
   */
  #chargeComparisons(): number {
    const cost = Math.floor(this.#unchargedComparisons / COMPARISONS_PER_STEP)
    this.#unchargedComparisons -= cost * COMPARISONS_PER_STEP
    this.steps += cost
    return cost
  }

  #take(): { readonly responseIndex: number; readonly partial: PartialLinearization } | undefined {
    for (; this.#deepestStack >= 0; this.#deepestStack -= 1) {
      const next = this.#stacks[this.#deepestStack]?.pop()
      if (next !== undefined) return { responseIndex: this.#deepestStack, partial: next.partial }
    }
    return undefined
  }

  /**
   * Records a partial linearization as visited and queues it to be extended, unless one that was already visited
   * `dominates` it.
   */
  #visit(responseIndex: number, partial: PartialLinearization): void {
    const id = this.#stateIds.get(partial.state) ?? this.#stateIds.size
    this.#stateIds.set(partial.state, id)
    const key = (partial.linearizedMask << 32n) | BigInt(id)
    this.#visited[responseIndex] ??= new Map()
    const visited = this.#visited[responseIndex]
    const known = visited.get(key)
    if (known === undefined) visited.set(key, [partial])
    else {
      this.#unchargedComparisons += known.length
      if (known.some(other => dominates(other, partial))) return
      known.push(partial)
    }
    this.bytes += BYTES_PER_PARTIAL_LINEARIZATION
    if (!this.#countedArrays.has(partial.indeterminateCounts)) {
      this.#countedArrays.add(partial.indeterminateCounts)
      this.bytes += BYTES_PER_NUMBER * partial.indeterminateCounts.length
    }
    if (responseIndex >= this.#responseCount) {
      this.#solutions.push(partial)
      return
    }
    this.#stacks[responseIndex] ??= []
    const stack = this.#stacks[responseIndex]
    const indeterminateTotal = sum(partial.indeterminateCounts)
    let at = stack.length
    while (at > 0 && (stack[at - 1]?.indeterminateTotal ?? 0) < indeterminateTotal) at -= 1
    stack.splice(at, 0, { indeterminateTotal, partial })
    if (responseIndex > this.#deepestStack) this.#deepestStack = responseIndex
  }

  /**
   * Moves on to the response at `responseIndex`. Operations invoked since the previous response can now be linearized
   * too.
   */
  #advanceTo(responseIndex: number, partial: PartialLinearization): void {
    if (responseIndex > this.furthestResponseIndex) this.furthestResponseIndex = responseIndex
    if (responseIndex >= this.#responseCount) {
      this.#visit(responseIndex, partial)
      return
    }
    const advanced = this.#linearizeEagerly(responseIndex, partial)
    if (!this.#lookahead?.isDeadEnd(responseIndex, advanced.state, advanced.linearizedMask))
      this.#visit(responseIndex, advanced)
  }

  /**
   * Linearizes the operations in progress that can safely go first, so that the search need not branch on them. Putting
   * these operations first never rules out a linearization:
   * - a read-only operation that is legal in the current state, because it changes nothing;
   * - an add to a set, once all reads that lack its element have been linearized.
   */
  #linearizeEagerly(responseIndex: number, partial: PartialLinearization): PartialLinearization {
    let { state, linearizedMask, skippableMask, indeterminateCounts } = partial
    const inProgress = this.#history.inProgressAt[responseIndex] as readonly CompletedOperation[]
    this.#unchargedComparisons += inProgress.length
    if (this.#lookahead !== undefined) {
      state = this.#lookahead.normalize(responseIndex, state)
      for (let hasProgressed = true; hasProgressed; ) {
        hasProgressed = false
        for (const operation of inProgress) {
          if ((linearizedMask & operation.bit) !== 0n) continue
          const after = this.#applyEagerly(responseIndex, operation, state, linearizedMask)
          if (after === undefined) continue
          hasProgressed = true
          state = after
          linearizedMask |= operation.bit
        }
        for (const [at, group] of this.#history.indeterminateGroups.entries()) {
          if (
            group.transition.addedElement === undefined ||
            indeterminateCounts[at] !== 0 ||
            !this.#isInvoked(responseIndex, group, 0)
          )
            continue
          const operation = group.operations[0]
          if (
            operation === undefined ||
            !this.#lookahead.isEverRead(operation) ||
            !this.#lookahead.canLinearizeAdd(responseIndex, operation, linearizedMask)
          )
            continue
          hasProgressed = true
          state = group.transition.apply(state) ?? state
          indeterminateCounts = indeterminateCounts.with(at, 1)
        }
      }
      // This state must be overwritten before the next read. Any write or append in progress could take effect here
      // unseen, so it may count as linearized already.
      if (state === this.#lookahead.unreadableState)
        skippableMask = (skippableMask | (this.#history.writeOnlyMaskAt[responseIndex] as bigint)) & ~linearizedMask
    } else {
      for (const operation of inProgress) {
        if (
          operation.transition.isReadOnly &&
          (linearizedMask & operation.bit) === 0n &&
          operation.transition.apply(state) !== undefined
        )
          linearizedMask |= operation.bit
      }
    }
    const same =
      state === partial.state && linearizedMask === partial.linearizedMask && skippableMask === partial.skippableMask
    return same && indeterminateCounts === partial.indeterminateCounts
      ? partial
      : { state, linearizedMask, skippableMask, indeterminateCounts, endsInUnreadWrite: partial.endsInUnreadWrite }
  }

  // The state after `operation` if linearizing it now is safe, or else undefined. It is safe for a read that is legal
  // in `state`. It is also safe for an add to a set, once all reads that lack the element are linearized.
  #applyEagerly(
    responseIndex: number,
    operation: CompletedOperation,
    state: ObjectState,
    linearizedMask: bigint,
  ): ObjectState | undefined {
    if (operation.transition.isReadOnly) return operation.transition.apply(state)
    if (
      operation.transition.addedElement === undefined ||
      !this.#lookahead?.canLinearizeAdd(responseIndex, operation, linearizedMask)
    )
      return undefined
    return operation.transition.apply(state)
  }

  #isInvoked(responseIndex: number, group: IndeterminateGroup, nth: number): boolean {
    const rank = group.invocationRanks[nth]
    return rank !== undefined && rank < (this.#history.completed[responseIndex] as CompletedOperation).responseRank
  }

  #expand(responseIndex: number, from: PartialLinearization): void {
    const responding = this.#history.completed[responseIndex] as CompletedOperation
    const { state, linearizedMask, skippableMask, indeterminateCounts } = from
    if ((linearizedMask & responding.bit) !== 0n) {
      this.#advanceTo(responseIndex + 1, {
        state,
        linearizedMask: linearizedMask & ~responding.bit,
        skippableMask,
        indeterminateCounts,
        endsInUnreadWrite: false,
      })
      return
    }
    const canSkip = (from.skippableMask & responding.bit) !== 0n
    this.#expandIndeterminate(responseIndex, from)
    const tried = new Set<string>()
    const inProgress = this.#history.inProgressAt[responseIndex] as readonly CompletedOperation[]
    const candidates: CompletedOperation[] = []
    for (const operation of inProgress) {
      if ((from.linearizedMask & operation.bit) !== 0n || operation.transition.isReadOnly) continue
      if (this.#lookahead !== undefined && operation.transition.addedElement !== undefined) continue
      const effectKey = `${(from.skippableMask & operation.bit) !== 0n}${operation.transition.effectId}`
      if (tried.has(effectKey)) continue
      tried.add(effectKey)
      candidates.push(operation)
    }
    // The stack is last in, first out. So the candidates are pushed in reverse, to try the operation that completes
    // soonest first.
    for (let at = candidates.length - 1; at >= 0; at -= 1)
      this.#tryLinearizing(responseIndex, from, candidates[at] as CompletedOperation, responding)
    if (canSkip)
      this.#advanceTo(responseIndex + 1, {
        state,
        linearizedMask,
        skippableMask: skippableMask & ~responding.bit,
        indeterminateCounts,
        endsInUnreadWrite: false,
      })
  }

  #tryLinearizing(
    responseIndex: number,
    from: PartialLinearization,
    operation: CompletedOperation,
    responding: CompletedOperation,
  ): void {
    const { transition, bit } = operation
    if (transition.overwritesWith !== undefined && from.endsInUnreadWrite) return
    const state = transition.apply(from.state)
    if (state === undefined) return
    const linearizedMask = from.linearizedMask | bit
    const skippableMask =
      (transition.overwritesWith === undefined
        ? from.skippableMask
        : from.skippableMask | (this.#history.writeOnlyMaskAt[responseIndex] as bigint)) & ~linearizedMask
    this.#continueFrom(
      responseIndex,
      { state, linearizedMask, skippableMask, indeterminateCounts: from.indeterminateCounts, endsInUnreadWrite: false },
      operation === responding ? undefined : transition,
      responding,
    )
  }

  /**
   * Tries linearizing an operation without a response. Such operations are grouped by their effect, and the next one of
   * each group is tried. A group is passed over if an operation in progress has the same effect, has a response and is
   * not linearized yet. That operation must be linearized anyway, so it goes first.
   */
  #expandIndeterminate(responseIndex: number, from: PartialLinearization): void {
    const inProgress = this.#history.inProgressAt[responseIndex] as readonly CompletedOperation[]
    const responding = this.#history.completed[responseIndex] as CompletedOperation
    this.#unchargedComparisons += this.#history.indeterminateGroups.length
    for (const [at, group] of this.#history.indeterminateGroups.entries()) {
      const { transition } = group
      if ((transition.overwritesWith !== undefined && from.endsInUnreadWrite) || transition.isReadOnly) continue
      if (this.#lookahead !== undefined && transition.addedElement !== undefined) continue
      if (!this.#isInvoked(responseIndex, group, from.indeterminateCounts[at] as number)) continue
      const state = transition.apply(from.state)
      if (state === undefined) continue
      if (
        inProgress.some(
          operation =>
            (from.linearizedMask & operation.bit) === 0n && operation.transition.effectId === transition.effectId,
        )
      )
        continue
      const skippableMask =
        transition.overwritesWith === undefined
          ? from.skippableMask
          : (from.skippableMask | (this.#history.writeOnlyMaskAt[responseIndex] as bigint)) & ~from.linearizedMask
      if (state === from.state && skippableMask === from.skippableMask) continue
      const indeterminateCounts = from.indeterminateCounts.with(at, (from.indeterminateCounts[at] as number) + 1)
      this.#continueFrom(
        responseIndex,
        { state, linearizedMask: from.linearizedMask, skippableMask, indeterminateCounts, endsInUnreadWrite: false },
        transition,
        responding,
      )
    }
  }

  /**
   * Continues the search after one operation has been linearized. `responding` is the operation whose response the
   * search has reached. `earlyTransition` is set if a different operation was linearized, ahead of `responding`.
   *
   * The branch is dropped if the early operation is a write that no read, cas or append can follow. Nothing is lost,
   * because another branch postpones that write.
   */
  #continueFrom(
    responseIndex: number,
    reached: PartialLinearization,
    earlyTransition: StateTransition | undefined,
    responding: CompletedOperation,
  ): void {
    const advanced = this.#linearizeEagerly(responseIndex, reached)
    const { state, linearizedMask, skippableMask, indeterminateCounts } = advanced
    const endsInUnreadWrite =
      earlyTransition?.isWriteOnly === true && advanced.linearizedMask === reached.linearizedMask
    if (
      endsInUnreadWrite &&
      earlyTransition.overwritesWith !== undefined &&
      !this.#canNextOperationUseState(responseIndex, advanced)
    )
      return
    // No read can observe this early write, so drop the branch. The branch that postpones the write covers this case
    // too (see `skippableMask`).
    if (endsInUnreadWrite && state === this.#lookahead?.unreadableState) return
    if (this.#lookahead?.isDeadEnd(responseIndex, state, linearizedMask)) return
    if ((linearizedMask & responding.bit) !== 0n)
      this.#advanceTo(responseIndex + 1, {
        state,
        linearizedMask: linearizedMask & ~responding.bit,
        skippableMask,
        indeterminateCounts,
        endsInUnreadWrite: false,
      })
    else this.#visit(responseIndex, { state, linearizedMask, skippableMask, indeterminateCounts, endsInUnreadWrite })
  }

  /**
   * Whether an operation that depends on the current state, such as a read, a cas or an append, could be linearized
   * next.
   */
  #canNextOperationUseState(
    responseIndex: number,
    { state, linearizedMask, indeterminateCounts }: PartialLinearization,
  ): boolean {
    const inProgress = this.#history.inProgressAt[responseIndex] as readonly CompletedOperation[]
    const canUseState = (operation: CompletedOperation) =>
      operation.transition.overwritesWith === undefined &&
      (linearizedMask & operation.bit) === 0n &&
      operation.transition.apply(state) !== undefined
    if (inProgress.some(canUseState)) return true
    return this.#history.indeterminateGroups.some(
      (group, at) =>
        group.transition.overwritesWith === undefined &&
        this.#isInvoked(responseIndex, group, indeterminateCounts[at] as number) &&
        group.transition.apply(state) !== undefined,
    )
  }
}
