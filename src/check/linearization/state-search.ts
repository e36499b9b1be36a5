import { sum } from '../../kernel/sum.ts'
import type { ModelStep, ObjectModel, ObjectState } from '../model.ts'
import type { Lookahead } from './lookahead.ts'
import type { AnsweredEntry, SearchPlan, UnansweredGroup } from './plan.ts'

/** One point of the search: the object's state and which operations have been linearized, just before an answer. */
export interface SearchConfiguration {
  readonly state: ObjectState
  /** The bits (`AnsweredEntry.bit`) of the open operations that have been linearized. */
  readonly done: bigint
  /**
   * The bits of the open silent operations (writes, appends) that no longer need to be placed. A blind write has been
   * linearized since their call, and they could have taken effect unobserved just before it. They may still be placed
   * where they are observed.
   */
  readonly free: bigint
  /** For each group in `SearchPlan.unanswered`, how many of its operations have been linearized. */
  readonly used: readonly number[]
  /**
   * Whether the last operation linearized was a write or an append that nothing has observed yet, so that overwriting
   * it at once would be pointless.
   */
  readonly idle: boolean
}

type Counts = readonly number[]
const isAtMost = (a: Counts, b: Counts): boolean => a.every((count, at) => count <= (b[at] as number))

/** The measured memory of a visited configuration. Each group of unanswered operations adds one number. */
const BYTES_PER_CONFIGURATION = 300
const BYTES_PER_NUMBER = 8

/** Examining this many visited configurations or candidate operations costs about as much as one step. */
const COMPARISONS_PER_STEP = 64

/** Whether everything that succeeds from `b` also succeeds from `a`. Both must have the same `state` and `done`. */
const dominates = (a: SearchConfiguration, b: SearchConfiguration): boolean =>
  (b.free & ~a.free) === 0n && (!a.idle || b.idle) && isAtMost(a.used, b.used)

/**
 * Searches for a linearization of one object's history, depth first over its answers. This is the algorithm of Wing and
 * Gong (1993), with the just-in-time rule and the memoized configurations of Lowe (2017). An operation is linearized
 * only when an answer needs it: the operation that is answered, or one that must precede it. Four rules keep the search
 * small, and none changes the verdict:
 *
 * - A read-only operation that fits the current state is placed at once, because it changes nothing.
 * - Of interchangeable operations, the one with the earliest deadline goes first.
 * - An unobserved write is placed right before the next write (`free`).
 * - A configuration is dropped if one that is at least as good has been visited.
 */
export class StateSearch {
  /** Comparisons that have not yet been charged as steps. */
  #compared = 0
  /**
   * The work done so far: one step for each configuration expanded, and one for every `COMPARISONS_PER_STEP`
   * comparisons.
   */
  steps = 0
  /** The memory that the configurations take, roughly. */
  bytes = 0
  /**
   * The index in `SearchPlan.answered` of the furthest answer that the search has reached. If it fails, and has no
   * lookahead to cut it short, the history fails there.
   */
  furthest = 0
  readonly #plan: SearchPlan
  readonly #lookahead: Lookahead | undefined
  readonly #end: number
  readonly #stateIds = new Map<ObjectState, number>()
  readonly #visited: Map<bigint, SearchConfiguration[]>[] = []
  /**
   * For each answer, the stack of configurations to expand. `rank` counts the unanswered operations that a
   * configuration has used, and the lowest is on top.
   */
  readonly #waiting: { readonly rank: number; readonly configuration: SearchConfiguration }[][] = []
  #deepest = -1
  /** The configurations that have got past every answer before `#end`. */
  readonly #arrived: SearchConfiguration[] = []
  /** The `used` arrays already counted in `bytes`, because many configurations share one. */
  readonly #countedArrays = new WeakSet<Counts>()

  /**
   * Searches from the configurations in `starts` for an order that explains the first `end` answers of the plan
   * (default: all of them).
   */
  constructor(
    plan: SearchPlan,
    starts: readonly SearchConfiguration[],
    lookahead: Lookahead | undefined,
    end: number = plan.answered.length,
  ) {
    this.#plan = plan
    this.#lookahead = lookahead
    this.#end = end
    for (const start of starts) this.#arrive(0, start)
  }

  /** The configuration in which the object is in the state `initial` and nothing has been linearized. */
  static start(plan: SearchPlan, model: ObjectModel, initial: ObjectState = model.init()): SearchConfiguration {
    return { state: initial, done: 0n, free: 0n, used: plan.unanswered.map(() => 0), idle: false }
  }

  /**
   * Searches for up to `steps` steps. Returns `found` if there is a linearization, `none` if there is not, and `more`
   * if it needs more steps.
   */
  run(steps: number): 'found' | 'none' | 'more' {
    for (let left = steps; left > 0; left -= 1 + this.#chargeComparisons()) {
      if (this.#arrived.length > 0) return 'found'
      const taken = this.#take()
      if (taken === undefined) return 'none'
      this.steps += 1
      this.#expand(taken.answerIndex, taken.configuration)
    }
    return this.#arrived.length > 0 ? 'found' : 'more'
  }

  /**
   * Every configuration in which the first `end` answers (see the constructor) are explained, apart from those for
   * which one at least as good was found earlier. Undefined if finding them takes more than `steps` steps.
   */
  findAll(steps: number): readonly SearchConfiguration[] | undefined {
    for (let left = steps; left > 0; left -= 1 + this.#chargeComparisons()) {
      const taken = this.#take()
      if (taken === undefined) return this.#arrived
      this.steps += 1
      this.#expand(taken.answerIndex, taken.configuration)
    }
    return undefined
  }

  /**
   * Converts the comparisons since the last call to steps and returns them, so that long lists of visited
   * configurations cannot overrun a budget.
   */
  #chargeComparisons(): number {
    const cost = Math.floor(this.#compared / COMPARISONS_PER_STEP)
    this.#compared -= cost * COMPARISONS_PER_STEP
    this.steps += cost
    return cost
  }

  #take(): { readonly answerIndex: number; readonly configuration: SearchConfiguration } | undefined {
    for (; this.#deepest >= 0; this.#deepest -= 1) {
      const next = this.#waiting[this.#deepest]?.pop()
      if (next !== undefined) return { answerIndex: this.#deepest, configuration: next.configuration }
    }
    return undefined
  }

  /**
   * Records a configuration as visited and queues it for expansion, unless one that is at least as good has been
   * visited.
   */
  #visit(answerIndex: number, configuration: SearchConfiguration): void {
    const id = this.#stateIds.get(configuration.state) ?? this.#stateIds.size
    this.#stateIds.set(configuration.state, id)
    const key = (configuration.done << 32n) | BigInt(id)
    this.#visited[answerIndex] ??= new Map()
    const visited = this.#visited[answerIndex]
    const known = visited.get(key)
    if (known === undefined) visited.set(key, [configuration])
    else {
      this.#compared += known.length
      if (known.some(other => dominates(other, configuration))) return
      known.push(configuration)
    }
    this.bytes += BYTES_PER_CONFIGURATION
    if (!this.#countedArrays.has(configuration.used)) {
      this.#countedArrays.add(configuration.used)
      this.bytes += BYTES_PER_NUMBER * configuration.used.length
    }
    if (answerIndex >= this.#end) {
      this.#arrived.push(configuration)
      return
    }
    this.#waiting[answerIndex] ??= []
    const stack = this.#waiting[answerIndex]
    const rank = sum(configuration.used)
    let at = stack.length
    while (at > 0 && (stack[at - 1]?.rank ?? 0) < rank) at -= 1
    stack.splice(at, 0, { rank, configuration })
    if (answerIndex > this.#deepest) this.#deepest = answerIndex
  }

  /** Moves on to an answer. Everything that was called before it is now open. */
  #arrive(answerIndex: number, configuration: SearchConfiguration): void {
    if (answerIndex > this.furthest) this.furthest = answerIndex
    if (answerIndex >= this.#end) {
      this.#visit(answerIndex, configuration)
      return
    }
    const settled = this.#placeEagerly(answerIndex, configuration)
    if (!this.#lookahead?.isDeadEnd(answerIndex, settled.state, settled.done)) this.#visit(answerIndex, settled)
  }

  /**
   * Places every operation that can only gain by going first: open read-only operations that fit the state, and adds
   * whose element no remaining read lacks.
   */
  #placeEagerly(answerIndex: number, configuration: SearchConfiguration): SearchConfiguration {
    let { state, done, free, used } = configuration
    const open = this.#plan.open[answerIndex] as readonly AnsweredEntry[]
    this.#compared += open.length
    if (this.#lookahead !== undefined) {
      state = this.#lookahead.normalize(answerIndex, state)
      for (let hasPlaced = true; hasPlaced; ) {
        hasPlaced = false
        for (const entry of open) {
          if ((done & entry.bit) !== 0n) continue
          const after = this.#applyEagerly(answerIndex, entry, state, done)
          if (after === undefined) continue
          hasPlaced = true
          state = after
          done |= entry.bit
        }
        for (const [at, group] of this.#plan.unanswered.entries()) {
          if (group.step.element === undefined || used[at] !== 0 || !this.#isCalled(answerIndex, group, 0)) continue
          const entry = group.entries[0]
          if (
            entry === undefined ||
            !this.#lookahead.isEverRead(entry) ||
            !this.#lookahead.canPlaceAdd(answerIndex, entry, done)
          )
            continue
          hasPlaced = true
          state = group.step.apply(state) ?? state
          used = used.with(at, 1)
        }
      }
      // No read observes this state, so every open silent operation could take effect right now.
      if (state === this.#lookahead.unobservedState) free = (free | (this.#plan.silent[answerIndex] as bigint)) & ~done
    } else {
      for (const entry of open) {
        if (entry.step.isReadOnly && (done & entry.bit) === 0n && entry.step.apply(state) !== undefined)
          done |= entry.bit
      }
    }
    const same = state === configuration.state && done === configuration.done && free === configuration.free
    return same && used === configuration.used ? configuration : { state, done, free, used, idle: configuration.idle }
  }

  // The state after an entry, if the entry can be placed eagerly.
  #applyEagerly(answerIndex: number, entry: AnsweredEntry, state: ObjectState, done: bigint): ObjectState | undefined {
    if (entry.step.isReadOnly) return entry.step.apply(state)
    if (entry.step.element === undefined || !this.#lookahead?.canPlaceAdd(answerIndex, entry, done)) return undefined
    return entry.step.apply(state)
  }

  #isCalled(answerIndex: number, group: UnansweredGroup, nth: number): boolean {
    const rank = group.calls[nth]
    return rank !== undefined && rank < (this.#plan.answered[answerIndex] as AnsweredEntry).returned
  }

  #expand(answerIndex: number, from: SearchConfiguration): void {
    const deadline = this.#plan.answered[answerIndex] as AnsweredEntry
    const { state, done, free, used } = from
    if ((done & deadline.bit) !== 0n) {
      this.#arrive(answerIndex + 1, { state, done: done & ~deadline.bit, free, used, idle: false })
      return
    }
    const canSkip = (from.free & deadline.bit) !== 0n
    this.#expandUnanswered(answerIndex, from)
    const tried = new Set<string>()
    const open = this.#plan.open[answerIndex] as readonly AnsweredEntry[]
    const choices: AnsweredEntry[] = []
    for (const entry of open) {
      if ((from.done & entry.bit) !== 0n || entry.step.isReadOnly) continue
      if (this.#lookahead !== undefined && entry.step.element !== undefined) continue
      const label = `${(from.free & entry.bit) !== 0n}${entry.step.label}`
      if (tried.has(label)) continue
      tried.add(label)
      choices.push(entry)
    }
    // The choices are in order of their answers, and the stack is last in, first out. So they are pushed in reverse, to
    // try the most urgent one first.
    for (let at = choices.length - 1; at >= 0; at -= 1)
      this.#place(answerIndex, from, choices[at] as AnsweredEntry, deadline)
    if (canSkip) this.#arrive(answerIndex + 1, { state, done, free: free & ~deadline.bit, used, idle: false })
  }

  #place(answerIndex: number, from: SearchConfiguration, entry: AnsweredEntry, deadline: AnsweredEntry): void {
    const { step, bit } = entry
    if (step.blindValue !== undefined && from.idle) return
    const state = step.apply(from.state)
    if (state === undefined) return
    const done = from.done | bit
    const free =
      (step.blindValue === undefined ? from.free : from.free | (this.#plan.silent[answerIndex] as bigint)) & ~done
    this.#next(
      answerIndex,
      { state, done, free, used: from.used, idle: false },
      entry === deadline ? undefined : step,
      deadline,
    )
  }

  /** Tries each unanswered operation, unless an open one with the same label could be used instead. */
  #expandUnanswered(answerIndex: number, from: SearchConfiguration): void {
    const open = this.#plan.open[answerIndex] as readonly AnsweredEntry[]
    const deadline = this.#plan.answered[answerIndex] as AnsweredEntry
    this.#compared += this.#plan.unanswered.length
    for (const [at, group] of this.#plan.unanswered.entries()) {
      const { step } = group
      if ((step.blindValue !== undefined && from.idle) || step.isReadOnly) continue
      if (this.#lookahead !== undefined && step.element !== undefined) continue
      if (!this.#isCalled(answerIndex, group, from.used[at] as number)) continue
      const state = step.apply(from.state)
      if (state === undefined) continue
      if (open.some(entry => (from.done & entry.bit) === 0n && entry.step.label === step.label)) continue
      const free =
        step.blindValue === undefined
          ? from.free
          : (from.free | (this.#plan.silent[answerIndex] as bigint)) & ~from.done
      if (state === from.state && free === from.free) continue
      const used = from.used.with(at, (from.used[at] as number) + 1)
      this.#next(answerIndex, { state, done: from.done, free, used, idle: false }, step, deadline)
    }
  }

  /**
   * Continues from a configuration reached by placing one operation. `early` is that operation's step if its answer was
   * not due yet, and otherwise undefined.
   */
  #next(
    answerIndex: number,
    reached: SearchConfiguration,
    early: ModelStep | undefined,
    deadline: AnsweredEntry,
  ): void {
    const settled = this.#placeEagerly(answerIndex, reached)
    const { state, done, free, used } = settled
    const idle = early?.silent === true && settled.done === reached.done
    if (idle && early.blindValue !== undefined && !this.#canBeObserved(answerIndex, settled)) return
    // An operation that leads only to an unobserved state can wait until it is due, or until just before the next write
    // that is observed.
    if (idle && state === this.#lookahead?.unobservedState) return
    if (this.#lookahead?.isDeadEnd(answerIndex, state, done)) return
    if ((done & deadline.bit) !== 0n)
      this.#arrive(answerIndex + 1, { state, done: done & ~deadline.bit, free, used, idle: false })
    else this.#visit(answerIndex, { state, done, free, used, idle })
  }

  /** Whether something other than a blind write could follow and build on the state. */
  #canBeObserved(answerIndex: number, { state, done, used }: SearchConfiguration): boolean {
    const open = this.#plan.open[answerIndex] as readonly AnsweredEntry[]
    const builds = (entry: AnsweredEntry) =>
      entry.step.blindValue === undefined && (done & entry.bit) === 0n && entry.step.apply(state) !== undefined
    if (open.some(builds)) return true
    return this.#plan.unanswered.some(
      (group, at) =>
        group.step.blindValue === undefined &&
        this.#isCalled(answerIndex, group, used[at] as number) &&
        group.step.apply(state) !== undefined,
    )
  }
}
