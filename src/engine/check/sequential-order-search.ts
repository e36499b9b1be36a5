import { compareStrings } from '../kernel/compare-strings.ts'
import type { Operation } from '../kernel/operation.ts'
import { MAX_SEARCH_BYTES } from './linearizable.ts'
import type { ObjectModel, ObjectState, ObjectTransition } from './model.ts'
import type { IndeterminateOperation, ProgramOrder } from './program-order.ts'

/**
 * A state of the search, which builds a sequential order by appending (placing) one operation at a time. Each client's
 * operations are split into groups that are placed in turn: a group ends when all its operations have returned.
 */
interface SearchState {
  /** For each client, how many of its groups of concurrent operations have been placed completely. */
  readonly overlapGroupIndexes: readonly number[]
  /** For each client, which operations of its first unfinished group have been placed. Bit i is the i-th operation. */
  readonly placedMasks: readonly number[]
  readonly objectStates: ReadonlyMap<string, ObjectState>
  /** A bit mask of the operations without a response that have been placed in the sequential order. */
  readonly placedIndeterminateMask: bigint
}

type PlaceableOperation = { readonly op: Operation; readonly transition: ObjectTransition; readonly key: string }

const DEFAULT_STATES_PER_YIELD = 100
/** A rough estimate of the memory that a visited search state takes: a fixed part, and a part for each client. */
const BYTES_PER_SEARCH_STATE = 500
const BYTES_PER_CLIENT = 16

/** Searches for an order of all operations that respects each client's program order and makes every response legal. */
export class SequentialOrderSearch {
  /** The work done so far. A step takes one search state from the stack and generates all its successors. */
  steps = 0
  #bytes = 0
  /** One step can generate many states, so this count tracks the running time better than `steps` does. */
  #generatedSinceYield = 0
  readonly #model: ObjectModel
  readonly #startOf: (key: string) => ObjectState
  readonly #programs: readonly (readonly (readonly PlaceableOperation[])[])[]
  /** The writes without a response, which the search may place or leave out. */
  readonly #indeterminate: readonly (PlaceableOperation & IndeterminateOperation)[]
  readonly #stack: SearchState[] = []
  /** For each state reached, the values of `placedIndeterminateMask` with which it was reached. */
  readonly #visited = new Map<string, bigint[]>()

  // `isOneObject` models the whole store as a single object, as `multiRegisterModel` needs for transactions.
  constructor(
    { programs, indeterminate }: ProgramOrder,
    model: ObjectModel,
    startOf: (key: string) => ObjectState,
    isOneObject: boolean,
  ) {
    this.#model = model
    this.#startOf = startOf
    const placeable = (op: Operation): readonly PlaceableOperation[] => {
      const transition = this.#model.transitionOf(op)
      return transition === undefined ? [] : [{ op, transition, key: isOneObject ? '' : op.key }]
    }
    this.#programs = programs.map(program => program.map(group => group.flatMap(placeable)))
    this.#indeterminate = indeterminate.flatMap(operation =>
      placeable(operation.op).flatMap(entry => (entry.transition.isReadOnly ? [] : [{ ...operation, ...entry }])),
    )
    const zeros = programs.map(() => 0)
    this.#push({ overlapGroupIndexes: zeros, placedMasks: zeros, objectStates: new Map(), placedIndeterminateMask: 0n })
  }

  /** Yields after every `yieldEvery` generated states. Returns `unfinished` at `maxSteps`, or if memory runs out. */
  *runUntil(
    maxSteps: number,
    yieldEvery = DEFAULT_STATES_PER_YIELD,
  ): Generator<void, 'found' | 'none' | 'unfinished', void> {
    for (; this.steps < maxSteps && !this.isOutOfMemory; this.steps += 1) {
      if (this.#generatedSinceYield >= yieldEvery) {
        this.#generatedSinceYield = 0
        yield
      }
      const current = this.#stack.pop()
      if (current === undefined) return 'none'
      if (this.#programs.every((program, client) => (current.overlapGroupIndexes[client] as number) >= program.length))
        return 'found'
      this.#expand(current)
    }
    return 'unfinished'
  }

  get isOutOfMemory(): boolean {
    return this.#bytes > MAX_SEARCH_BYTES
  }

  #state(current: SearchState, key: string): ObjectState {
    return current.objectStates.get(key) ?? this.#startOf(key)
  }

  /** `at` is an index into the client's current group. Undefined if the operation cannot go next. */
  #place(current: SearchState, client: number, at: number): SearchState | undefined {
    const group = this.#programs[client]?.[
      current.overlapGroupIndexes[client] as number
    ] as readonly PlaceableOperation[]
    const mask = current.placedMasks[client] as number
    const { op, transition, key } = group[at] as PlaceableOperation
    // Program order matters even within a group. If A overlaps both B and C, the three form one group. If B finished
    // before C began, B must still be placed before C.
    const mustWait = group.some(
      (other, nth) =>
        (mask & (1 << nth)) === 0 && nth !== at && (other.op.returnedUs ?? Infinity) <= op.invokedUs && nth < at,
    )
    const before = this.#state(current, key)
    const after = mustWait ? undefined : transition.apply(before)
    if (after === undefined) return undefined
    const placedMasks = current.placedMasks.with(client, mask | (1 << at))
    return {
      ...current,
      placedMasks,
      objectStates: after === before ? current.objectStates : new Map(current.objectStates).set(key, after),
    }
  }

  /**
   * Advances `start` by every move that cannot be a wrong choice, so that the search need not branch on these moves.
   * There are two kinds:
   * - Placing a read-only operation whose response is legal now, which changes no state.
   * - Moving a client on to its next group of overlapping operations, once its current group is fully placed.
   */
  #makeSafeMoves(start: SearchState): SearchState {
    let current = start
    for (let moved = true; moved;) {
      moved = false
      for (const [client, program] of this.#programs.entries()) {
        const groupIndex = current.overlapGroupIndexes[client] as number
        const group = program[groupIndex]
        if (group === undefined) continue
        if (current.placedMasks[client] === (1 << group.length) - 1) {
          current = {
            ...current,
            overlapGroupIndexes: current.overlapGroupIndexes.with(client, groupIndex + 1),
            placedMasks: current.placedMasks.with(client, 0),
          }
          moved = true
          continue
        }
        for (const [at, { transition }] of group.entries()) {
          if (!transition.isReadOnly || ((current.placedMasks[client] as number) & (1 << at)) !== 0) continue
          const next = this.#place(current, client, at)
          if (next === undefined) continue
          current = next
          moved = true
        }
      }
    }
    return current
  }

  #push(current: SearchState): void {
    this.#generatedSinceYield += 1
    const settled = this.#makeSafeMoves(current)
    const states = JSON.stringify([...settled.objectStates].sort(([a], [b]) => compareStrings(a, b)))
    const key = `${settled.overlapGroupIndexes.join()} ${settled.placedMasks.join()} ${states}`
    // Skip this state if an earlier state got equally far with a subset of the indeterminate writes. The earlier state
    // can still place the remaining writes, so it has every option that this state has.
    const known = this.#visited.get(key)
    if (known === undefined) this.#visited.set(key, [settled.placedIndeterminateMask])
    else if (known.some(used => (used & ~settled.placedIndeterminateMask) === 0n)) return
    else known.push(settled.placedIndeterminateMask)
    this.#bytes += BYTES_PER_SEARCH_STATE + key.length + BYTES_PER_CLIENT * settled.overlapGroupIndexes.length
    this.#stack.push(settled)
  }

  #expand(current: SearchState): void {
    for (const [at, { transition, clientIndex, precedingGroupCount, key }] of this.#indeterminate.entries()) {
      if (
        (current.placedIndeterminateMask & (1n << BigInt(at))) !== 0n ||
        (current.overlapGroupIndexes[clientIndex] as number) < precedingGroupCount
      )
        continue
      const before = this.#state(current, key)
      const state = transition.apply(before)
      if (state === undefined || state === before) continue
      this.#push({
        ...current,
        placedIndeterminateMask: current.placedIndeterminateMask | (1n << BigInt(at)),
        objectStates: new Map(current.objectStates).set(key, state),
      })
    }
    const choices: (readonly [number, SearchState])[] = []
    for (const [client, program] of this.#programs.entries()) {
      for (const [at, { transition, op }] of (program[current.overlapGroupIndexes[client] as number] ?? []).entries()) {
        if (transition.isReadOnly || ((current.placedMasks[client] as number) & (1 << at)) !== 0) continue
        const next = this.#place(current, client, at)
        if (next !== undefined) choices.push([op.invokedUs, next])
      }
    }
    // The stack pops the last entry first, so the operation that was invoked earliest is tried first.
    for (const [, next] of choices.sort(([a], [b]) => b - a)) this.#push(next)
  }
}

/** `placedMasks` has a bit for each operation, and `1 << size` must stay positive as a signed 32-bit integer. */
export const MAX_OVERLAP_GROUP_SIZE = 30
