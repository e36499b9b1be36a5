import type { ObjectTransition } from '../model.ts'
import { Frontier } from './frontier.ts'
import { type CompletedOperation, hasUnlinearizedIndeterminateAt, type IndexedHistory } from './indexed-history.ts'
import { linearizeEagerly } from './linearize-eagerly.ts'
import type { Lookahead } from './lookahead.ts'
import type { PartialLinearization } from './partial-linearization.ts'
import { VisitedLinearizations } from './visited-linearizations.ts'

/**
 * How many comparisons take about as long as one search step. A step extends one partial linearization. A comparison
 * examines one visited partial linearization or one candidate operation.
 */
const COMPARISONS_PER_STEP = 64

const overwritesUnreadWrite = (transition: ObjectTransition, from: PartialLinearization): boolean =>
  from.endsInUnreadWrite && transition.overwritesWith !== undefined

const hasUnlinearizedWithEffect = (
  inProgress: readonly CompletedOperation[],
  linearizedMask: bigint,
  effectId: string,
): boolean => {
  for (const { transition, bit } of inProgress)
    if ((linearizedMask & bit) === 0n && transition.effectId === effectId) return true
  return false
}

/**
 * Searches for a linearization of one object's history. This is the depth-first algorithm of Wing and Gong (1993), with
 * the just-in-time rule and the memoization of Lowe (2017). It goes through the responses in order of time. At each, it
 * linearizes the operation that responds, possibly after others that are in progress.
 *
 * Four rules keep the search small, and none changes the verdict:
 * - A read-only operation that is legal in the current state is linearized at once (`linearizeEagerly`).
 * - Of several operations with the same effect, the first to complete is linearized first.
 * - A write that is overwritten unread is assumed to take effect just before it is overwritten (`skippableMask`).
 * - A partial linearization is dropped if one that was already visited dominates it (`VisitedLinearizations`).
 */
export class WingGongSearch {
  /**
   * The work done so far: one step for each partial linearization extended, and one for every `COMPARISONS_PER_STEP`
   * comparisons.
   */
  steps = 0
  /**
   * The index of the furthest response that the search has reached. After a failed search, this is the first response
   * that is illegal in every order, unless a `Lookahead` pruned every branch before that response.
   */
  furthestResponseIndex = 0
  #candidateComparisons = 0
  #stepsChargedForComparisons = 0
  readonly #history: IndexedHistory
  readonly #lookahead: Lookahead | undefined
  readonly #responseCount: number
  readonly #visited = new VisitedLinearizations()
  readonly #frontier = new Frontier()
  /** The partial linearizations found so far in which the first `#responseCount` responses are all legal. */
  readonly #solutions: PartialLinearization[] = []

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

  /** The approximate memory use. */
  get bytes(): number {
    return this.#visited.bytes
  }

  /**
   * Searches for up to `steps` steps. Returns `found` if there is a linearization, `none` if there is not, and
   * `unfinished` if it needs more steps.
   */
  run(steps: number): 'found' | 'none' | 'unfinished' {
    for (const end = this.steps + steps; this.steps < end && this.#solutions.length === 0; )
      if (!this.#expandNext()) return 'none'
    return this.#solutions.length > 0 ? 'found' : 'unfinished'
  }

  /**
   * Runs the search to its end, and returns the linearizations that it finds, except any that an earlier one dominates.
   * Returns undefined if the search takes more than `steps` steps.
   */
  findAll(steps: number): readonly PartialLinearization[] | undefined {
    for (const end = this.steps + steps; this.steps < end; ) if (!this.#expandNext()) return this.#solutions
    return undefined
  }

  /** Extends the next partial linearization, and adds the work to `steps`. Returns false if there is none left. */
  #expandNext(): boolean {
    const next = this.#frontier.pop()
    if (next === undefined) return false
    this.#expand(next.responseIndex, next.partial)
    const comparisonSteps = Math.floor((this.#candidateComparisons + this.#visited.comparisons) / COMPARISONS_PER_STEP)
    this.steps += 1 + comparisonSteps - this.#stepsChargedForComparisons
    this.#stepsChargedForComparisons = comparisonSteps
    return true
  }

  #visit(responseIndex: number, partial: PartialLinearization): void {
    if (!this.#visited.add(responseIndex, partial)) return
    if (responseIndex >= this.#responseCount) this.#solutions.push(partial)
    else this.#frontier.push(responseIndex, partial)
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

  /** Moves past the response of an operation that `partial` has linearized, which frees the operation's bit. */
  #passResponse(responseIndex: number, partial: PartialLinearization): void {
    const { state, skippableMask, indeterminateCounts } = partial
    const linearizedMask = partial.linearizedMask & ~this.#respondingAt(responseIndex).bit
    this.#advanceTo(responseIndex + 1, {
      state,
      linearizedMask,
      skippableMask,
      indeterminateCounts,
      endsInUnreadWrite: false,
    })
  }

  #respondingAt(responseIndex: number): CompletedOperation {
    return this.#history.completed[responseIndex] as CompletedOperation
  }

  #inProgressAt(responseIndex: number): readonly CompletedOperation[] {
    return this.#history.inProgressAt[responseIndex] as readonly CompletedOperation[]
  }

  #linearizeEagerly(responseIndex: number, partial: PartialLinearization): PartialLinearization {
    this.#candidateComparisons += this.#inProgressAt(responseIndex).length
    return linearizeEagerly(this.#history, this.#lookahead, responseIndex, partial)
  }

  /**
   * Whether the search must try the operation at different places in the order. `linearizeEagerly` places the rest:
   * reads and, with a lookahead, adds to a set.
   */
  #needsBranch({ isReadOnly, addedElement }: ObjectTransition): boolean {
    return !isReadOnly && (this.#lookahead === undefined || addedElement === undefined)
  }

  #expand(responseIndex: number, from: PartialLinearization): void {
    const responding = this.#respondingAt(responseIndex)
    const { state, linearizedMask, skippableMask, indeterminateCounts } = from
    if ((linearizedMask & responding.bit) !== 0n) {
      this.#passResponse(responseIndex, from)
      return
    }
    this.#expandIndeterminate(responseIndex, from)
    const tried = new Set<string>()
    const candidates: CompletedOperation[] = []
    for (const operation of this.#inProgressAt(responseIndex)) {
      if ((linearizedMask & operation.bit) !== 0n || !this.#needsBranch(operation.transition)) continue
      const effectKey = `${(skippableMask & operation.bit) !== 0n}${operation.transition.effectId}`
      if (tried.has(effectKey)) continue
      tried.add(effectKey)
      candidates.push(operation)
    }
    // The frontier is last in, first out. So the candidates are pushed in reverse, to try the operation that completes
    // soonest first.
    for (let at = candidates.length - 1; at >= 0; at -= 1)
      this.#tryLinearizing(responseIndex, from, candidates[at] as CompletedOperation)
    const canSkipResponding = (skippableMask & responding.bit) !== 0n
    if (canSkipResponding)
      this.#advanceTo(responseIndex + 1, {
        state,
        linearizedMask,
        skippableMask: skippableMask & ~responding.bit,
        indeterminateCounts,
        endsInUnreadWrite: false,
      })
  }

  #tryLinearizing(responseIndex: number, from: PartialLinearization, operation: CompletedOperation): void {
    const { transition, bit } = operation
    if (overwritesUnreadWrite(transition, from)) return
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
      operation === this.#respondingAt(responseIndex) ? undefined : transition,
    )
  }

  /** Tries linearizing the next operation of each `IndeterminateGroup`. */
  #expandIndeterminate(responseIndex: number, from: PartialLinearization): void {
    const inProgress = this.#inProgressAt(responseIndex)
    this.#candidateComparisons += this.#history.indeterminateGroups.length
    for (const [at, group] of this.#history.indeterminateGroups.entries()) {
      const { transition } = group
      if (overwritesUnreadWrite(transition, from) || !this.#needsBranch(transition)) continue
      const usedCount = from.indeterminateCounts[at] as number
      if (!hasUnlinearizedIndeterminateAt(this.#history, responseIndex, group, usedCount)) continue
      const state = transition.apply(from.state)
      if (state === undefined) continue
      // Prefer an operation with the same effect that has a response, because that one must be linearized anyway.
      if (hasUnlinearizedWithEffect(inProgress, from.linearizedMask, transition.effectId)) continue
      const skippableMask =
        transition.overwritesWith === undefined
          ? from.skippableMask
          : (from.skippableMask | (this.#history.writeOnlyMaskAt[responseIndex] as bigint)) & ~from.linearizedMask
      if (state === from.state && skippableMask === from.skippableMask) continue
      const indeterminateCounts = from.indeterminateCounts.with(at, usedCount + 1)
      this.#continueFrom(
        responseIndex,
        { state, linearizedMask: from.linearizedMask, skippableMask, indeterminateCounts, endsInUnreadWrite: false },
        transition,
      )
    }
  }

  /**
   * Continues the search after linearizing an operation. `earlyTransition` is set if the search has not yet reached
   * that operation's response. An early write that nothing can observe ends the branch.
   */
  #continueFrom(
    responseIndex: number,
    reached: PartialLinearization,
    earlyTransition: ObjectTransition | undefined,
  ): void {
    const advanced = this.#linearizeEagerly(responseIndex, reached)
    const { state, linearizedMask, skippableMask, indeterminateCounts } = advanced
    const endsInUnreadWrite = earlyTransition?.isWriteOnly === true && linearizedMask === reached.linearizedMask
    if (endsInUnreadWrite) {
      const canOnlyBeOverwritten =
        earlyTransition.overwritesWith !== undefined && !this.#canNextOperationUseState(responseIndex, advanced)
      const isNeverRead = state === this.#lookahead?.unreadableState
      // Another branch linearizes the write later, at the latest at its own response, where it is not pruned.
      if (canOnlyBeOverwritten || isNeverRead) return
    }
    if (this.#lookahead?.isDeadEnd(responseIndex, state, linearizedMask)) return
    if ((linearizedMask & this.#respondingAt(responseIndex).bit) !== 0n) this.#passResponse(responseIndex, advanced)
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
    const canUseState = (operation: CompletedOperation) =>
      operation.transition.overwritesWith === undefined &&
      (linearizedMask & operation.bit) === 0n &&
      operation.transition.apply(state) !== undefined
    if (this.#inProgressAt(responseIndex).some(canUseState)) return true
    return this.#history.indeterminateGroups.some(
      (group, at) =>
        group.transition.overwritesWith === undefined &&
        hasUnlinearizedIndeterminateAt(this.#history, responseIndex, group, indeterminateCounts[at] as number) &&
        group.transition.apply(state) !== undefined,
    )
  }
}
