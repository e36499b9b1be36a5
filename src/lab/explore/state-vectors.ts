import type { TimerRange } from '../../kernel/protocol.ts'
import type { LocalTransition, LocalTransitionCache } from './local-transition-cache.ts'

// A state vector is an array of integers, called slots. It starts with these four, in an arbitrary order.

/** The slot that holds the time in µs. The time stays 0 if every node's protocol declares `ignoresClock`. */
export const NOW_SLOT = 0
/**
 * The slot of a state vector that says which links are blocked: 0 for none, or else 1 plus an index into
 * `StateSpace.blockedLinkSets`.
 */
export const BLOCKED_LINKS_SLOT = 1
/** The slot of a state vector that counts the faults injected so far. */
export const FAULT_COUNT_SLOT = 2
/** The slot of a state vector that holds the id of the `FindingMonitor`'s state. */
export const FINDING_MONITOR_SLOT = 3
/**
 * Where the clients' slots start in a state vector: after the time, the blocked links, the fault count and the monitor.
 * Each client that makes requests has one slot. It holds twice the number of requests that the client has sent, plus 1
 * while the client waits for a response.
 */
export const FIRST_CLIENT_SLOT = 4

/**
 * Stands for infinity as the time remaining on a timer, if the timer cannot fire before the run ends. It is the largest
 * number that a state vector's Int32Array can hold. That is about 35 minutes, so the model checker cannot represent
 * longer times.
 */
export const NEVER_US = 0x7fff_ffff

const remainingUs = (us: number, elapsedUs: number): number =>
  us === NEVER_US ? NEVER_US : Math.max(0, us - elapsedUs)

/**
 * How a successor differs from the current state. `node` and `localTransition` are mutable because `StateSpace` fills
 * them in last, once it has looked up how the node reacts.
 */
export interface StateDelta {
  /** The index of the node that handled a message, timer, request, crash or restart, if any. */
  node?: number
  /** What that node does in response: its next local state, its timers and the messages that it sends. */
  localTransition?: LocalTransition
  /** The time from the current state to its successor (default 0). */
  readonly elapsedUs?: number
  /** The index in the state vector of a message to remove. */
  readonly removedMessageSlot?: number
  /** The new value of `BLOCKED_LINKS_SLOT`, if the transition changes which links are blocked. 0 unblocks all. */
  readonly blockedLinksId?: number
  /** How many faults the transition injects. They count against the search's `maxFaults`. */
  readonly injectedFaults?: number
  /** The index of the client that sends a request in this transition, if any. */
  readonly requestingClient?: number
}

/**
 * Knows the layout of state vectors: it reads their parts, and writes the vector that results from a `StateDelta`.
 *
 * As in SPIN, a state vector is a global state of the model checker, packed into integers so that it is small and quick
 * to compare. Its slots (array elements) hold, in order:
 * - the simulated time, the blocked links, the number of faults so far and the `FindingMonitor`'s state;
 * - how many requests each client has made, and whether it is waiting;
 * - the id of each node's local state (local-transition-cache.ts);
 * - the earliest and latest firing time of each timer, relative to now;
 * - the ids of the messages in flight.
 */
export class StateVectorCodec {
  #buffer = new Int32Array()
  #hasOverflowed = false
  readonly #localTransitions: LocalTransitionCache
  readonly #isTimed: boolean
  readonly #isFifo: readonly boolean[]
  readonly #allowsRedelivery: boolean
  readonly #timeToEndOfRunUs: number
  readonly #untilUs: number
  /** The index in a state vector at which the first node's timers start. */
  readonly firstTimerSlot: number
  readonly #firstNodeSlot: number
  readonly #nodeCount: number

  constructor(options: {
    readonly localTransitions: LocalTransitionCache
    readonly clientCount: number
    /** Whether any node's behaviour depends on its clock, which makes the time part of the state. */
    readonly isTimed: boolean
    /** Whether each link delivers in order, at the index `from * nodeCount + to`. */
    readonly isFifo: readonly boolean[]
    /**
     * Whether a message stays in flight after its delivery, so that it can be delivered again. TLA+ specifications
     * often model a network in this way, as the set of all messages ever sent.
     */
    readonly allowsRedelivery: boolean
    /** The simulated time from the initial state to the end of the run. A timer that takes longer never fires. */
    readonly timeToEndOfRunUs: number
    /** The simulated time at which the run ends. */
    readonly untilUs: number
  }) {
    this.#localTransitions = options.localTransitions
    this.#isTimed = options.isTimed
    this.#isFifo = options.isFifo
    this.#allowsRedelivery = options.allowsRedelivery
    this.#timeToEndOfRunUs = options.timeToEndOfRunUs
    this.#untilUs = options.untilUs
    this.#firstNodeSlot = FIRST_CLIENT_SLOT + options.clientCount
    this.#nodeCount = options.localTransitions.compiledNodes.length
    this.firstTimerSlot = this.#firstNodeSlot + this.#nodeCount
  }

  /** Starts with the state that `writeSuccessor` has just written. Building another state overwrites it. */
  get successorBuffer(): Int32Array {
    return this.#buffer
  }

  /** Whether a time within the run was too long for a state vector, so that the search may have missed runs. */
  get hasOverflowed(): boolean {
    return this.#hasOverflowed
  }

  /** Returns a time or a duration that is about to go into a state vector, and records whether it fits. */
  trackOverflow(us: number): number {
    if (Math.min(us, this.#untilUs) >= NEVER_US) this.#hasOverflowed = true
    return us
  }

  localStateId(state: Int32Array, node: number): number {
    return state[this.#firstNodeSlot + node] as number
  }

  isDown(state: Int32Array, node: number): boolean {
    return this.#localTransitions.localState(node, this.localStateId(state, node)).state === null
  }

  timersOf(state: Int32Array, node: number): readonly string[] {
    return this.#localTransitions.localState(node, this.localStateId(state, node)).timers
  }

  /**
   * Where the messages in flight start. They follow the timers, each of which takes two slots: its earliest and its
   * latest firing time.
   */
  firstMessageSlot(state: Int32Array): number {
    let slot = this.firstTimerSlot
    for (let node = 0; node < this.#nodeCount; node++)
      slot += 2 * this.#localTransitions.timerCount(node, state[this.#firstNodeSlot + node] as number)
    return slot
  }

  /**
   * The key by which messages are sorted in a state vector. On a FIFO link, all messages share one negative key.
   * Insertion is stable, so they keep the order in which they were sent. On any other link, a message's key is its id,
   * which is never negative.
   */
  #sortKey(message: number): number {
    const { from, to } = this.#localTransitions.messages.at(message)
    const link = from * this.#nodeCount + to
    return this.#isFifo[link] ? -1 - link : message
  }

  /**
   * Whether the message in `slot` must wait for an earlier one on the same FIFO link. `sortKey` gives each FIFO link
   * its own negative key, so the messages of such a link are adjacent.
   */
  isQueuedBehindAnother(state: Int32Array, firstMessageSlot: number, slot: number): boolean {
    const sortKey = this.#sortKey(state[slot] as number)
    return sortKey < 0 && slot > firstMessageSlot && this.#sortKey(state[slot - 1] as number) === sortKey
  }

  /** Builds a state vector from the slots in `head`, followed by the `messages` in the order of `#sortKey`. */
  withMessages(head: readonly number[], messages: readonly number[]): Int32Array {
    this.#reserve(head.length + messages.length)
    this.#buffer.set(head)
    let end = head.length
    for (const message of messages) end = this.#insert(message, head.length, end)
    return this.#buffer.slice(0, end)
  }

  /** Replaces the buffer if it has fewer than `slots`, because a typed array silently ignores writes past its end. */
  #reserve(slots: number): void {
    if (slots > this.#buffer.length) this.#buffer = new Int32Array(2 * slots)
  }

  /**
   * Writes the successor state to `successorBuffer` and returns its length. Newly sent messages for which `isLost` is
   * true are left out.
   */
  writeSuccessor(state: Int32Array, change: StateDelta, isLost: ((message: number) => boolean) | null): number {
    const { node = -1, localTransition, elapsedUs = 0, removedMessageSlot = -1 } = change
    const maxAddedSlots = localTransition ? 2 * localTransition.timers.length + localTransition.sends.length : 0
    this.#reserve(state.length + maxAddedSlots)
    const next = this.#buffer
    const { firstTimerSlot } = this
    for (let slot = 0; slot < firstTimerSlot; slot++) next[slot] = state[slot] as number
    if (this.#isTimed) next[NOW_SLOT] = this.trackOverflow((state[NOW_SLOT] as number) + elapsedUs)
    if (change.blockedLinksId !== undefined) next[BLOCKED_LINKS_SLOT] = change.blockedLinksId
    next[FAULT_COUNT_SLOT] = (state[FAULT_COUNT_SLOT] as number) + (change.injectedFaults ?? 0)
    if (change.requestingClient !== undefined)
      // The slot holds `2 * requestsMade + (isWaiting ? 1 : 0)`. Add 2 for the new request, and 1 because the client
      // now waits.
      next[FIRST_CLIENT_SLOT + change.requestingClient] =
        (state[FIRST_CLIENT_SLOT + change.requestingClient] as number) + 3
    if (localTransition !== undefined) next[this.#firstNodeSlot + node] = localTransition.nextLocalStateId
    let to = firstTimerSlot
    let from = firstTimerSlot
    for (let current = 0; current < this.#nodeCount; current++) {
      const count = this.#localTransitions.timerCount(current, state[this.#firstNodeSlot + current] as number)
      if (current === node && localTransition !== undefined)
        to = this.#writeTimers(localTransition.timers, state, from, elapsedUs, to)
      else for (let k = 0; k < 2 * count; k++) next[to++] = remainingUs(state[from + k] as number, elapsedUs)
      from += 2 * count
    }
    const firstMessage = to
    for (let slot = from; slot < state.length; slot++)
      if (slot !== removedMessageSlot) next[to++] = state[slot] as number
    if (localTransition !== undefined)
      for (const message of localTransition.sends)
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
    const next = this.#buffer
    let to = start
    for (const timer of timers) {
      if (typeof timer === 'number') {
        next[to++] = remainingUs(state[from + 2 * timer] as number, elapsedUs)
        next[to++] = remainingUs(state[from + 2 * timer + 1] as number, elapsedUs)
      } else {
        const isNever = timer.minUs > this.#timeToEndOfRunUs
        next[to++] = isNever ? NEVER_US : this.trackOverflow(timer.minUs)
        next[to++] = isNever ? NEVER_US : Math.min(NEVER_US, timer.maxUs)
      }
    }
    return to
  }

  #insert(message: number, firstMessage: number, end: number): number {
    const next = this.#buffer
    const sortKey = this.#sortKey(message)
    let slot = end
    while (slot > firstMessage && this.#sortKey(next[slot - 1] as number) > sortKey) slot--
    if (this.#allowsRedelivery && slot > firstMessage && next[slot - 1] === message) return end
    for (let k = end; k > slot; k--) next[k] = next[k - 1] as number
    next[slot] = message
    return end + 1
  }
}
