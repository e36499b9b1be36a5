import { stateShowsFinding } from './state-shows-finding.ts'
import type { StateSpace } from './state-space.ts'
import { decodeTransition, type SearchTransition, typeOfTransition } from './transitions.ts'
import { VisitedStates } from './visited-states.ts'

/** Where a search of a state space stops, even if it has not visited everything. */
export interface SearchLimits {
  /** The maximum number of transitions in a path. */
  readonly depth: number
  /** The search stops once it has stored this many states, expanded or not. */
  readonly states: number
}

/**
 * The cost of a transition (in its integer form) in the delay-bounded search. Deliveries are free. Withholding one
 * message costs 1, and so does isolating a server, however many messages that withholds.
 *
 * The other weights are a heuristic. A request or a fault costs 1 and a timer costs 2, so that paths with few timeouts
 * come first.
 */
const transitionCost = (transition: number): number => {
  const type = typeOfTransition(transition)
  if (type === 'deliver' || type === 'withhold-isolated' || type === 'end-isolation') return 0
  return type === 'timer' ? 2 : 1
}

/**
 * Visits the states of a state space, cheapest path first.
 *
 * An `exhaustive` search is breadth-first, so its first counterexample is a shortest one. In a `delay-bounded` search,
 * delivering a message is free, while a fault, a timeout or withholding a message for good each have a cost. Paths with
 * few disturbances thus come first, however long they are.
 */
export class StateSpaceSearch {
  /** Every state reached so far, expanded or not. */
  readonly visited = new VisitedStates()
  /** The number of transitions in the longest path explored so far. */
  depth = 0
  /** Whether every state within the depth limit has been visited. */
  isDone = false
  readonly #space: StateSpace
  readonly #limits: SearchLimits
  readonly #isDelayBounded: boolean
  readonly #costs: number[] = [0]
  readonly #depths: number[] = [0]
  /** The indexes of the states that await expansion. `frontier[cost]` holds those whose path has that total cost. */
  readonly #frontier: number[][]

  constructor(space: StateSpace, limits: SearchLimits, order: 'exhaustive' | 'delay-bounded') {
    this.#space = space
    this.#limits = limits
    this.#isDelayBounded = order === 'delay-bounded'
    this.#frontier = [[this.visited.intern(space.start, space.start.length, -1, 0)]]
  }

  /**
   * Yields each path to a state that shows the finding, and null at intervals so that the caller can pause. A path is
   * only a candidate until the simulator has replayed it, because the search ignores latencies and lets a timer fire
   * anywhere in its range.
   */
  *counterexamples(): Generator<readonly SearchTransition[] | null, void, void> {
    const { visited } = this
    let count = 0
    for (let cost = 0; cost < this.#frontier.length; cost++) {
      for (const index of this.#frontier[cost] ?? []) {
        // Skip a state that has since been reached by a cheaper path.
        if (this.#costs[index] !== cost) continue
        const state = visited.stateAt(index)
        const depth = this.#depths[index] as number
        this.depth = Math.max(this.depth, depth)
        if (stateShowsFinding(this.#space, state, this.#isDelayBounded)) {
          yield visited.pathTo(index).map(transition => decodeTransition(transition, this.#space.tables))
          // Do not expand this state. Every path through it would begin with the counterexample that was just yielded.
          continue
        }
        if (depth >= this.#limits.depth) continue
        if (visited.size >= this.#limits.states) return
        if (count++ % 256 === 0) yield null
        const visit = (transition: number, next: Int32Array, size: number): void =>
          this.#enqueue(
            index,
            transition,
            next,
            size,
            cost + (this.#isDelayBounded ? transitionCost(transition) : 1),
            depth + 1,
          )
        if (this.#isDelayBounded) this.#space.expandDelayBounded(state, visit)
        else this.#space.expand(state, visit)
      }
      this.#frontier[cost] = []
    }
    this.isDone = true
  }

  // Adds a state to the frontier, unless it has already been reached by a path of the same or a lower total cost.
  #enqueue(parent: number, transition: number, state: Int32Array, size: number, cost: number, depth: number): void {
    const { visited } = this
    const oldSize = visited.size
    const index = visited.intern(state, size, parent, transition)
    if (index < oldSize) {
      if ((this.#costs[index] as number) <= cost) return
      visited.setParent(index, parent, transition)
    }
    this.#costs[index] = cost
    this.#depths[index] = depth
    this.#frontier[cost] ??= []
    ;(this.#frontier[cost] as number[]).push(index)
  }
}
