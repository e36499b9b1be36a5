import { type NodeId, requestId } from '../../kernel/ids.ts'
import type { Lab } from '../definition/lab.ts'
import { linkSpecOf } from '../definition/lab-spec.ts'
import { type PartitionChoice, partitionChoicesOf } from './cuts.ts'
import { FindingMonitor, NETWORK_REACTIONS } from './finding-monitor.ts'
import { initialStateOf } from './initial-state.ts'
import { ReactionCache } from './reaction-cache.ts'
import type { SearchOrigin } from './search-origin.ts'
import { StateInspector } from './state-inspector.ts'
import {
  CUT_SLOT,
  FAULT_COUNT_SLOT,
  FIRST_CLIENT_SLOT,
  MONITOR_SLOT,
  NEVER_US,
  NOW_SLOT,
  type StateDelta,
  StateVectors,
} from './state-vectors.ts'
import { isQueuedSync } from './sync-timers.ts'
import {
  KIND_COUNT,
  KIND_CRASH,
  KIND_CUT,
  KIND_DELAY,
  KIND_DELIVER,
  KIND_DROP,
  KIND_EMPTY_RESTART,
  KIND_HEAL,
  KIND_NOTHING,
  KIND_REQUEST,
  KIND_RESTART,
  KIND_TIMER,
  MAX_SEARCH_NODES,
  type StateSpaceBounds,
  type TransitionTables,
} from './transitions.ts'

/**
 * Receives an encoded transition and the state that it leads to. The array is a shared buffer, which the next
 * transition overwrites.
 */
type SuccessorVisitor = (transition: number, state: Int32Array, length: number) => void

/** A timer that can fire next. `elapsedUs` is the time from now until its earliest firing time. */
interface DueTimer {
  readonly node: number
  readonly name: string
  readonly elapsedUs: number
}

/** The state space of a lab from one starting point: its initial state, and the transitions out of any state. */
export class StateSpace {
  readonly reactions: ReactionCache
  readonly monitor: FindingMonitor
  /** The initial state, as a vector (see state-vectors.ts). */
  readonly start: Int32Array
  readonly #bounds: StateSpaceBounds
  readonly #vectors: StateVectors
  readonly inspector: StateInspector
  readonly #cuts: readonly PartitionChoice[]
  /**
   * The sets of blocked links, indexed by a state's `CUT_SLOT` minus 1. Those of `cuts` come first. Then each node has
   * one that cuts it off from all servers, or "silences" it, which is how the delay-bounded search delays all its
   * messages.
   */
  readonly #blockedLinks: readonly ReadonlySet<string>[]
  readonly #ids: readonly NodeId[]
  readonly #servers: readonly NodeId[]
  readonly #isServer: readonly boolean[]
  readonly #usesClock: readonly boolean[]
  readonly #startUs: number
  readonly lab: Lab
  /** Each client that makes requests, with the stimulus ids of its requests in order. */
  readonly #clients: readonly { readonly node: number; readonly stimuli: readonly number[] }[]
  readonly #timerNames: string[] = []
  readonly #timerIds = new Map<string, number>()
  readonly #timerStimuli: number[] = []
  /** The stimulus ids of a crash, a restart and a restart with an empty disk. */
  readonly #crash: number
  readonly #restart: number
  readonly #emptyRestart: number

  constructor(origin: SearchOrigin, bounds: StateSpaceBounds) {
    const { spec, world, run } = origin
    this.#bounds = bounds
    this.reactions = new ReactionCache(spec, world)
    this.#ids = spec.nodes.map(({ id }) => id)
    this.#servers = run.setup.servers
    this.#isServer = this.#ids.map(id => this.#servers.includes(id))
    this.#usesClock = this.#ids.map((_, index) => this.reactions.usesClock(index))
    this.#startUs = world.nowUs
    this.lab = run.setup.lab
    this.#cuts = partitionChoicesOf(run)
    this.#blockedLinks = [
      ...this.#cuts.map(({ links }) => links),
      ...this.#ids.map(id => linksToAndFrom(id, this.#servers)),
    ]
    const clientIds = [...new Set(bounds.requests.map(({ client }) => client))]
    this.#clients = clientIds.map(client => ({
      node: this.#ids.indexOf(client),
      stimuli: bounds.requests
        .filter(entry => entry.client === client)
        .map(({ request }, index) => {
          const id = requestId(client, (world.nodes[client]?.requests ?? 0) + index + 1)
          return this.reactions.internStimulus({ type: 'request', request: { id, ...request } })
        }),
    }))
    this.#crash = this.reactions.internStimulus({ type: 'crash' })
    this.#restart = this.reactions.internStimulus({ type: 'start', disk: 'kept' })
    this.#emptyRestart = this.reactions.internStimulus({ type: 'start', disk: 'lost' })
    this.monitor = new FindingMonitor(bounds.finding, origin)
    const isTimed = this.#usesClock.includes(true)
    this.#vectors = new StateVectors({
      reactions: this.reactions,
      clients: clientIds.length,
      isTimed,
      isFifo: this.#ids.flatMap(a => this.#ids.map(b => linkSpecOf(spec, a, b).fifo)),
      keepsMessages: bounds.keepsMessages === true,
      spanUs: run.setup.lab.untilUs - world.nowUs,
    })
    this.inspector = new StateInspector(this.reactions, this.#vectors, run.setup.lab)
    this.start = initialStateOf(origin, {
      reactions: this.reactions,
      vectors: this.#vectors,
      clients: clientIds,
      isTimed,
      monitorStart: this.monitor.start,
    })
  }

  /** Visits every successor of a state. */
  expand(state: Int32Array, visit: SuccessorVisitor): void {
    const firstMessage = this.#vectors.messagesAt(state)
    for (let index = firstMessage; index < state.length; index++)
      if (state[index - 1] !== state[index] || index === firstMessage)
        this.#expandMessage(state, firstMessage, index, visit)
    if (!this.#bounds.prompt || firstMessage === state.length) this.#expandTimers(state, firstMessage, visit)
    this.#expandRequests(state, visit)
    this.#expandFaults(state, visit)
  }

  #expandRequests(state: Int32Array, visit: SuccessorVisitor): void {
    for (let index = 0; index < this.#clients.length; index++) {
      const { node, stimuli } = this.#clients[index]!
      const progress = state[FIRST_CLIENT_SLOT + index] as number
      // `progress` is twice the number of requests made, plus one while the client waits for a reply.
      const stimulus = progress % 2 === 0 ? stimuli[progress / 2] : undefined
      if (stimulus !== undefined)
        this.#applyStimulus(state, node, stimulus, KIND_REQUEST + KIND_COUNT * index, visit, { requester: index })
    }
  }

  /**
   * Like `expand`, but visits fewer successors, so that the search gets deeper. A message either arrives before any
   * timer fires and any client makes a request, or is delayed forever. Only messages to one node, the receiver of the
   * first, are delivered next, because deliveries to different nodes are independent and their order does not matter.
   */
  expandDelayBounded(state: Int32Array, visit: SuccessorVisitor): void {
    const { reactions } = this
    const firstMessage = this.#vectors.messagesAt(state)
    const silentNode = (state[CUT_SLOT] as number) - this.#cuts.length - 1
    if (firstMessage === state.length) {
      if (silentNode >= 0) {
        this.#visitSuccessor(state, KIND_NOTHING, visit, { cut: 0 })
        return
      }
      this.#expandTimers(state, firstMessage, visit)
      this.#expandRequests(state, visit)
      this.#expandFaults(state, visit)
      return
    }
    const { from, to } = reactions.messages.at(state[firstMessage] as number)
    if (silentNode >= 0 && (from === silentNode || to === silentNode)) {
      this.#visitSuccessor(state, KIND_NOTHING, visit, { removeAt: firstMessage })
      return
    }
    for (let index = firstMessage; index < state.length; index++)
      if (
        (state[index - 1] !== state[index] || index === firstMessage) &&
        reactions.messages.at(state[index] as number).to === to
      )
        this.#expandMessage(state, firstMessage, index, visit)
    // A delay removes the first message, or silences its sender if that is a server. A finding that always needs a wait
    // cannot be decided while a delayed message is still on its way, so searches for it delay nothing.
    if (this.mayDelayForever) {
      this.#visitSuccessor(state, KIND_DELAY, visit, { removeAt: firstMessage })
      if (state[CUT_SLOT] === 0 && this.#isServer[from])
        this.#visitSuccessor(state, KIND_DELAY, visit, { cut: this.#cuts.length + 1 + from })
    }
    if (silentNode < 0) this.#expandFaults(state, visit, to)
  }

  #expandMessage(state: Int32Array, firstMessage: number, index: number, visit: SuccessorVisitor): void {
    if (this.#vectors.isBehind(state, firstMessage, index)) return
    this.#deliver(state, index, this.#bounds.keepsMessages ? {} : { removeAt: index }, visit)
    if (this.#bounds.faults.includes('drop') && (state[FAULT_COUNT_SLOT] as number) < this.#bounds.maxFaults)
      this.#visitSuccessor(state, KIND_DROP + KIND_COUNT * (state[index] as number), visit, {
        removeAt: index,
        faults: 1,
      })
  }

  #deliver(state: Int32Array, index: number, change: StateDelta, visit: SuccessorVisitor): void {
    const { reactions } = this
    const message = state[index] as number
    const { to } = reactions.messages.at(message)
    if (this.#vectors.isDown(state, to)) this.#visitSuccessor(state, KIND_DELIVER + KIND_COUNT * message, visit, change)
    else
      this.#applyStimulus(state, to, reactions.stimulusOf(message), KIND_DELIVER + KIND_COUNT * message, visit, change)
  }

  #expandTimers(state: Int32Array, end: number, visit: SuccessorVisitor): void {
    for (const timer of this.#dueTimers(state, end)) this.#fire(state, timer, visit)
  }

  /** The timers that can fire next: those whose earliest time is not after any timer's latest time. */
  #dueTimers(state: Int32Array, end: number): DueTimer[] {
    let latest = Number.MAX_SAFE_INTEGER
    for (let index = this.#vectors.timersAt; index < end; index += 2)
      latest = Math.min(latest, state[index + 1] as number)
    const due: DueTimer[] = []
    let index = this.#vectors.timersAt
    for (let node = 0; node < this.#ids.length; node++) {
      for (const name of this.#vectors.timersOf(state, node)) {
        const elapsedUs = state[index] as number
        index += 2
        if (elapsedUs <= latest && elapsedUs !== NEVER_US && !isQueuedSync(name)) due.push({ node, name, elapsedUs })
      }
    }
    return due
  }

  #fire(state: Int32Array, { node, name, elapsedUs }: DueTimer, visit: SuccessorVisitor): void {
    const timerId = this.#timerIdOf(name)
    const transition = KIND_TIMER + KIND_COUNT * (timerId * MAX_SEARCH_NODES + node)
    this.#applyStimulus(state, node, this.#timerStimuli[timerId] as number, transition, visit, { elapsedUs })
  }

  #timerIdOf(name: string): number {
    const known = this.#timerIds.get(name)
    if (known !== undefined) return known
    const timerId = this.#timerIds.size
    this.#timerIds.set(name, timerId)
    this.#timerNames.push(name)
    this.#timerStimuli.push(this.reactions.internStimulus({ type: 'timer', timer: name }))
    return timerId
  }

  /** Visits partitions, heals, crashes and restarts. If `onlyNode` is set, no other node crashes or restarts. */
  #expandFaults(state: Int32Array, visit: SuccessorVisitor, onlyNode = -1): void {
    const { faults: allowed, maxFaults } = this.#bounds
    const mayAddFault = (state[FAULT_COUNT_SLOT] as number) < maxFaults
    const isCut = state[CUT_SLOT] !== 0
    if (isCut) this.#visitSuccessor(state, KIND_HEAL, visit, { cut: 0 }, 'heal')
    else if (mayAddFault && allowed.includes('cut'))
      for (let index = 0; index < this.#cuts.length; index++)
        this.#visitSuccessor(state, KIND_CUT + KIND_COUNT * index, visit, { cut: index + 1, faults: 1 }, 'cut')
    if (!allowed.includes('crash') && !allowed.includes('disk')) return
    for (const server of this.#servers) {
      const node = this.#ids.indexOf(server)
      if (onlyNode >= 0 && node !== onlyNode) continue
      if (!this.#vectors.isDown(state, node)) {
        if (mayAddFault)
          this.#applyStimulus(state, node, this.#crash, KIND_CRASH + KIND_COUNT * node, visit, { faults: 1 })
        continue
      }
      this.#applyStimulus(state, node, this.#restart, KIND_RESTART + KIND_COUNT * node, visit, {})
      if (allowed.includes('disk'))
        this.#applyStimulus(state, node, this.#emptyRestart, KIND_EMPTY_RESTART + KIND_COUNT * node, visit, {})
    }
  }

  #applyStimulus(
    state: Int32Array,
    node: number,
    stimulus: number,
    transition: number,
    visit: SuccessorVisitor,
    change: StateDelta,
  ): void {
    const nowUs = this.#usesClock[node] ? (state[NOW_SLOT] as number) + (change.elapsedUs ?? 0) : this.#startUs
    const reaction = this.reactions.react(node, this.#vectors.localStateId(state, node), stimulus, nowUs)
    change.node = node
    change.reaction = reaction
    this.#visitSuccessor(state, transition, visit, change)
  }

  #visitSuccessor(
    state: Int32Array,
    transition: number,
    visit: SuccessorVisitor,
    change: StateDelta,
    networkAction?: 'cut' | 'heal',
  ): void {
    const { monitor } = this
    const { node, reaction } = change
    const blocked = this.#blockedLinks[(state[CUT_SLOT] as number) - 1]
    const length = this.#vectors.write(
      state,
      change,
      blocked === undefined ? null : message => this.#isCut(blocked, message),
    )
    const { next } = this.#vectors
    if (reaction !== undefined) {
      if (reaction.completions.length > 0) {
        const index = this.#clients.findIndex(entry => entry.node === node)
        // Clearing the lowest bit marks the client as no longer waiting.
        if (index >= 0) next[FIRST_CLIENT_SLOT + index] = (next[FIRST_CLIENT_SLOT + index] as number) & ~1
      }
      if (monitor.isRelevant(reaction))
        next[MONITOR_SLOT] = monitor.advance(state[MONITOR_SLOT] as number, reaction, () =>
          this.inspector.snapshotOf(next.subarray(0, length)),
        )
    } else if (networkAction !== undefined && monitor.needsSnapshot) {
      const snapshot = this.inspector.snapshotOf(next.subarray(0, length))
      next[MONITOR_SLOT] = monitor.advance(
        state[MONITOR_SLOT] as number,
        NETWORK_REACTIONS[networkAction],
        () => snapshot,
      )
    }
    visit(transition, next, length)
  }

  #isCut(links: ReadonlySet<string>, message: number): boolean {
    const { from, to } = this.reactions.messages.at(message).record
    return links.has(`${from}>${to}`)
  }

  /**
   * Whether the delay-bounded search may delay messages for good. It does so only for findings that can be decided
   * without a wait.
   */
  get mayDelayForever(): boolean {
    const { wait } = this.monitor
    return wait === undefined || wait.orAtOnce === true
  }

  /** The state after the first message in flight has arrived; undefined if there is none. */
  deliverFirst(state: Int32Array): Int32Array | undefined {
    const firstMessage = this.#vectors.messagesAt(state)
    if (firstMessage === state.length) return undefined
    return onlySuccessor(visit => this.#deliver(state, firstMessage, { removeAt: firstMessage }, visit))
  }

  /** The state after the earliest timer has fired, and the time that took; undefined if none is due `withinUs`. */
  fireEarliest(state: Int32Array, withinUs: number): { state: Int32Array; elapsedUs: number } | undefined {
    const [timer] = this.#dueTimers(state, this.#vectors.messagesAt(state)).sort((a, b) => a.elapsedUs - b.elapsedUs)
    if (timer === undefined || timer.elapsedUs > withinUs) return undefined
    return { state: onlySuccessor(visit => this.#fire(state, timer, visit)), elapsedUs: timer.elapsedUs }
  }

  /** The tables that are needed to decode transitions. */
  get tables(): TransitionTables {
    const { reactions } = this
    return {
      ids: this.#ids,
      messages: reactions.messages,
      timerNames: this.#timerNames,
      clients: this.#clients,
      cuts: this.#cuts,
    }
  }
}

const linksToAndFrom = (node: NodeId, peers: readonly NodeId[]): ReadonlySet<string> =>
  new Set(peers.flatMap(peer => [`${node}>${peer}`, `${peer}>${node}`]))

/** A copy of the one state that `expand` visits. */
const onlySuccessor = (expand: (visit: SuccessorVisitor) => void): Int32Array => {
  let successor = new Int32Array()
  expand((_, next, length) => {
    successor = next.slice(0, length)
  })
  return successor
}
