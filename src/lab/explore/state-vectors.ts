import type { TimerRange } from '../../kernel/protocol.ts'
import type { NodeReaction, ReactionCache } from './reaction-cache.ts'

/**
 * A state of a search is a vector of integers, so that it is small and quick to compare. Its first slots hold
 * - the simulated time in µs, or 0 if no node reads its clock (this slot),
 * - the active cut,
 * - the number of faults so far,
 * - the id of the monitor's state,
 * - the progress of each client.
 *
 * Then come the id of each node's local state (reaction-cache.ts), the earliest and latest firing time of each timer
 * relative to now, and the ids of the messages in flight.
 */
export const NOW_SLOT = 0
/**
 * The slot of a state vector that says which links are cut: 0 for none, or else 1 plus an index into
 * `StateSpace.blockedLinks`.
 */
export const CUT_SLOT = 1
/** The slot of a state vector that counts the faults injected so far. */
export const FAULT_COUNT_SLOT = 2
/** The slot of a state vector that holds the id of the `FindingMonitor`'s state. */
export const MONITOR_SLOT = 3
/**
 * From this slot of a state vector on, each client that makes requests has one: twice the number that it has made, plus
 * 1 while it waits for a reply.
 */
export const FIRST_CLIENT_SLOT = 4

/**
 * Stands in a state vector for the firing time of a timer that cannot fire before the run ends. It never counts down.
 */
export const NEVER_US = 0x3fffffff

const remainingUs = (us: number, elapsedUs: number): number =>
  us === NEVER_US ? NEVER_US : Math.max(0, us - elapsedUs)

/** How a successor differs from the current state. */
export interface StateDelta {
  /** The node that received a stimulus, and its reaction. */
  node?: number
  reaction?: NodeReaction
  /** The time that passes before the transition. */
  readonly elapsedUs?: number
  /** The slot of a message to remove. */
  readonly removeAt?: number
  /** The new value of `CUT_SLOT`. */
  readonly cut?: number
  /** How many faults to add to the count. */
  readonly faults?: number
  /** The client that makes a request, as an offset from `FIRST_CLIENT_SLOT`. */
  readonly requester?: number
}

/** Reads state vectors and writes their successors. */
export class StateVectors {
  /** The buffer for the successor state, which every `write` overwrites. */
  next = new Int32Array(1024)
  readonly #reactions: ReactionCache
  readonly #isTimed: boolean
  readonly #isFifo: readonly boolean[]
  readonly #keepsMessages: boolean
  readonly #spanUs: number
  /** The slot at which the first node's timers start. */
  readonly timersAt: number
  readonly #nodesAt: number
  readonly #nodes: number

  constructor(options: {
    readonly reactions: ReactionCache
    /** How many clients make requests. */
    readonly clients: number
    /** Whether any node reads its clock, which makes the time part of the state. */
    readonly isTimed: boolean
    /** Whether each link delivers in order, at the index `from * nodes + to`. */
    readonly isFifo: readonly boolean[]
    /** Whether delivered messages stay in the network, which then holds each message only once. */
    readonly keepsMessages: boolean
    /** The time from the search's start to the end of the run. A timer that takes longer never fires. */
    readonly spanUs: number
  }) {
    this.#reactions = options.reactions
    this.#isTimed = options.isTimed
    this.#isFifo = options.isFifo
    this.#keepsMessages = options.keepsMessages
    this.#spanUs = options.spanUs
    this.#nodesAt = FIRST_CLIENT_SLOT + options.clients
    this.#nodes = options.reactions.plans.length
    this.timersAt = this.#nodesAt + this.#nodes
  }

  localStateId(state: Int32Array, node: number): number {
    return state[this.#nodesAt + node] as number
  }

  isDown(state: Int32Array, node: number): boolean {
    return this.#reactions.localState(node, this.localStateId(state, node)).state === null
  }

  timersOf(state: Int32Array, node: number): readonly string[] {
    return this.#reactions.localState(node, this.localStateId(state, node)).timers
  }

  /** The slot at which the messages in flight start. */
  messagesAt(state: Int32Array): number {
    let slot = this.timersAt
    for (let node = 0; node < this.#nodes; node++)
      slot += 2 * this.#reactions.timerCount(node, state[this.#nodesAt + node] as number)
    return slot
  }

  /**
   * The sort key of a message. All messages of a FIFO link share a negative key, so they keep their order. Others sort
   * by id.
   */
  #rank(message: number): number {
    const { from, to } = this.#reactions.messages.at(message)
    const link = from * this.#nodes + to
    return this.#isFifo[link] ? -1 - link : message
  }

  /** Whether the message in this slot is queued behind another one on a FIFO link. */
  isBehind(state: Int32Array, firstMessage: number, slot: number): boolean {
    const rank = this.#rank(state[slot] as number)
    return rank < 0 && slot > firstMessage && this.#rank(state[slot - 1] as number) === rank
  }

  /** Builds a state vector from its leading slots and the messages in flight, which it puts in canonical order. */
  withMessages(head: readonly number[], messages: readonly number[]): Int32Array {
    this.next = new Int32Array(head.length + messages.length + 1024)
    this.next.set(head)
    let end = head.length
    for (const message of messages) end = this.#insert(message, head.length, end)
    return this.next.slice(0, end)
  }

  /**
   * Writes the successor state to `next` and returns its length. Newly sent messages for which `isLost` is true are
   * left out.
   */
  write(state: Int32Array, change: StateDelta, isLost: ((message: number) => boolean) | null): number {
    const { node = -1, reaction, elapsedUs = 0, removeAt = -1 } = change
    if (state.length * 2 + 256 > this.next.length) this.next = new Int32Array(state.length * 4 + 256)
    const { next, timersAt } = this
    for (let slot = 0; slot < timersAt; slot++) next[slot] = state[slot] as number
    if (this.#isTimed) next[NOW_SLOT] = (state[NOW_SLOT] as number) + elapsedUs
    if (change.cut !== undefined) next[CUT_SLOT] = change.cut
    next[FAULT_COUNT_SLOT] = (state[FAULT_COUNT_SLOT] as number) + (change.faults ?? 0)
    if (change.requester !== undefined)
      // 2 for one more request, and 1 because the client now waits.
      next[FIRST_CLIENT_SLOT + change.requester] = (state[FIRST_CLIENT_SLOT + change.requester] as number) + 3
    if (reaction !== undefined) next[this.#nodesAt + node] = reaction.next
    let to = timersAt
    let from = timersAt
    for (let current = 0; current < this.#nodes; current++) {
      const count = this.#reactions.timerCount(current, state[this.#nodesAt + current] as number)
      if (current === node && reaction !== undefined)
        to = this.#writeTimers(reaction.timers, state, from, elapsedUs, to)
      else for (let k = 0; k < 2 * count; k++) next[to++] = remainingUs(state[from + k] as number, elapsedUs)
      from += 2 * count
    }
    const firstMessage = to
    for (let slot = from; slot < state.length; slot++) if (slot !== removeAt) next[to++] = state[slot] as number
    if (reaction !== undefined)
      for (const message of reaction.sends)
        if (isLost === null || !isLost(message)) to = this.#insert(message, firstMessage, to)
    return to
  }

  #writeTimers(
    timers: readonly (number | TimerRange)[],
    state: Int32Array,
    from: number,
    elapsedUs: number,
    start: number,
  ): number {
    const { next } = this
    let to = start
    for (const timer of timers) {
      if (typeof timer === 'number') {
        next[to++] = remainingUs(state[from + 2 * timer] as number, elapsedUs)
        next[to++] = remainingUs(state[from + 2 * timer + 1] as number, elapsedUs)
      } else {
        const isNever = timer.minUs > this.#spanUs
        next[to++] = isNever ? NEVER_US : timer.minUs
        next[to++] = isNever ? NEVER_US : timer.maxUs
      }
    }
    return to
  }

  #insert(message: number, firstMessage: number, end: number): number {
    const { next } = this
    const rank = this.#rank(message)
    let slot = end
    while (slot > firstMessage && this.#rank(next[slot - 1] as number) > rank) slot--
    if (this.#keepsMessages && slot > firstMessage && next[slot - 1] === message) return end
    for (let k = end; k > slot; k--) next[k] = next[k - 1] as number
    next[slot] = message
    return end + 1
  }
}
