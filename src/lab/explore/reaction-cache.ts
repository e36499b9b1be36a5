import type { NodeId, RequestId } from '../../kernel/ids.ts'
import { canonicalJson, copyJson, type Json } from '../../kernel/json.ts'
import { lookup } from '../../kernel/lookup.ts'
import type { ClientRequest, Completion } from '../../kernel/operation.ts'
import type { NodeEvent, ProtocolState, TimerRange } from '../../kernel/protocol.ts'
import type { MessageRecord, TraceCause, TraceEffect } from '../../kernel/trace.ts'
import type { NodeView } from '../../kernel/view.ts'
import { wallClockUs } from '../../sim/clock.ts'
import { type NodePlan, simPlanOf } from '../../sim/plan.ts'
import type { SimSpec } from '../../sim/spec.ts'
import type { World } from '../../sim/world.ts'
import { Interner } from './interner.ts'
import type { NodeLocalState, SearchMessage } from './local-state.ts'
import { ReactionOutbox } from './reaction-outbox.ts'
import { OLDEST_SYNC_TIMER } from './sync-timers.ts'

/** An input to one node in a search. `message` is the id of an interned message. */
export type NodeStimulus =
  | { readonly type: 'message'; readonly message: number }
  | { readonly type: 'timer'; readonly timer: string }
  | { readonly type: 'request'; readonly request: ClientRequest }
  | { readonly type: 'crash' }
  /** A restart after a crash, with the node's disk or with an empty one. */
  | { readonly type: 'start'; readonly disk: 'kept' | 'lost' }

/** What a node does in response to a stimulus. */
export interface NodeReaction {
  /** A unique id, which caches use as a key. */
  readonly number: number
  /**
   * The id that `ReactionCache` gave to the node's next local state: its protocol state, disk, timers and unfinished
   * syncs.
   */
  readonly next: number
  /**
   * For each timer of the next local state: its index among the node's previous timers or, if it was just set, its
   * range of delays, corrected for the drift of the node's clock.
   */
  readonly timers: readonly (number | TimerRange)[]
  /** The ids of the messages sent to other nodes. */
  readonly sends: readonly number[]
  /** The cause and the effects of the event, as the simulator's trace would record them. */
  readonly cause: TraceCause
  readonly effects: readonly TraceEffect[]
  /** The client requests that this reaction completes. */
  readonly completions: readonly { readonly op: RequestId; readonly result: Completion }[]
  /** Whether the node gained or lost authority, such as leadership, or its authority has a new term. */
  readonly changesAuthority: boolean
}

type Result = Omit<NodeReaction, 'number' | 'changesAuthority'>

/**
 * Computes and caches how each node reacts to each stimulus in each local state. Protocols are pure, so every case is
 * computed only once. A search meets the same few cases again and again, combined with different states of the other
 * nodes.
 */
export class ReactionCache {
  /** The nodes in the order of the spec. Every `node` parameter of this class is an index into this list. */
  readonly plans: readonly NodePlan[]
  readonly messages = new Interner<SearchMessage>()
  readonly stimuli = new Interner<NodeStimulus>()
  readonly #localStates: readonly Interner<NodeLocalState>[]
  readonly #timerCounts: readonly number[][]
  readonly #stimuliOfMessages: number[] = []
  #reactionCount = 0
  readonly #views: (NodeView | undefined)[][]
  /** Cached reactions, by node, local state and stimulus. */
  readonly #cache: Map<number, NodeReaction>[][]
  /**
   * The same for reactions after the search's starting time, which is then part of the key. Only nodes that read their
   * clock have any.
   */
  readonly #timedCache: Map<string, NodeReaction> = new Map()
  readonly #nodeIndexes: ReadonlyMap<string, number>
  readonly #spec: SimSpec
  readonly #world: World

  constructor(spec: SimSpec, world: World) {
    this.#spec = spec
    this.#world = world
    this.plans = [...simPlanOf(spec).nodes.values()]
    this.#nodeIndexes = new Map(this.plans.map((plan, index) => [plan.spec.id, index]))
    this.#localStates = this.plans.map(() => new Interner())
    this.#timerCounts = this.plans.map(() => [])
    this.#views = this.plans.map(() => [])
    this.#cache = this.plans.map(() => [])
  }

  /** Whether the node's behaviour depends on its clock's reading, and not only on its timers. */
  usesClock(node: number): boolean {
    const { protocol, config } = this.#plan(node)
    return protocol.ignoresClock?.(config as object) !== true
  }

  #plan(node: number) {
    const { protocol, spec, instantDisk } = this.plans[node] as NodePlan
    return { protocol, spec, instantDisk, config: this.#world.nodes[spec.id]?.config ?? spec.config }
  }

  localState(node: number, localId: number): NodeLocalState {
    return (this.#localStates[node] as Interner<NodeLocalState>).at(localId)
  }

  /** How many timers the node has in this local state. */
  timerCount(node: number, localId: number): number {
    return (this.#timerCounts[node] as number[])[localId] as number
  }

  /** Returns the id of a local state. Each node has its own ids, and equal states share one. */
  internLocalState(node: number, local: NodeLocalState): number {
    const { state, durable, timers, syncs, seals } = local
    const text = canonicalJson([state as unknown as Json, durable, timers, syncs, seals])
    const localId = (this.#localStates[node] as Interner<NodeLocalState>).intern(text, () => local)
    ;(this.#timerCounts[node] as number[])[localId] = timers.length
    return localId
  }

  /** The protocol's view of the node in this local state, cached. */
  view(node: number, localId: number): NodeView {
    const views = this.#views[node] as (NodeView | undefined)[]
    const { state } = this.localState(node, localId)
    views[localId] ??= state === null ? { role: 'down', values: {}, facts: [] } : this.#plan(node).protocol.view(state)
    return views[localId]
  }

  internStimulus(stimulus: NodeStimulus): number {
    return this.stimuli.intern(canonicalJson(stimulus as unknown as Json), () => stimulus)
  }

  /**
   * Returns the id of a message. `address` is a node, or a logical address such as `store` that leads to one. Returns
   * null if it leads to no node.
   */
  internMessage(from: NodeId, address: NodeId, content: Json): number | null {
    const entry = lookup(this.#world.addresses, address)
    const to = entry === undefined ? address : entry
    const [sender, receiver] = [this.#nodeIndexes.get(from), to === null ? undefined : this.#nodeIndexes.get(to)]
    if (sender === undefined || receiver === undefined || to === null) return null
    const messageId = this.messages.intern(`${from}>${to} ${canonicalJson(content)}`, () => {
      const info = this.#plan(sender).protocol.describe(content)
      const id = `${from}>${to}#0` as MessageRecord['id']
      return { record: { id, from, to, info, sentUs: 0, sentAt: 0 }, content, from: sender, to: receiver }
    })
    this.#stimuliOfMessages[messageId] ??= this.internStimulus({ type: 'message', message: messageId })
    return messageId
  }

  /** The id of the stimulus that delivers this message. */
  stimulusOf(message: number): number {
    return this.#stimuliOfMessages[message] as number
  }

  /**
   * The node's reaction to a stimulus at `nowUs`. `localId` comes from `internLocalState`, and `stimulus` from
   * `internStimulus`. For a node that ignores its clock, callers always pass the search's starting time, so that one
   * cached reaction serves for all times.
   */
  react(node: number, localId: number, stimulus: number, nowUs: number): NodeReaction {
    const isTimed = nowUs !== this.#world.nowUs
    const key = isTimed ? `${node} ${localId} ${stimulus} ${nowUs}` : ''
    const cases = this.#cache[node] as Map<number, NodeReaction>[]
    const cached = isTimed ? this.#timedCache.get(key) : cases[localId]?.get(stimulus)
    if (cached !== undefined) return cached
    const result = this.#compute(node, this.localState(node, localId), this.stimuli.at(stimulus), nowUs)
    const [before, after] = [localId, result.next].map(id => this.view(node, id).authority)
    const changesAuthority = before?.over !== after?.over || before?.term !== after?.term
    const reaction = { ...result, number: this.#reactionCount++, changesAuthority }
    if (isTimed) this.#timedCache.set(key, reaction)
    else {
      cases[localId] ??= new Map()
      cases[localId].set(stimulus, reaction)
    }
    return reaction
  }

  #compute(node: number, before: NodeLocalState, stimulus: NodeStimulus, nowUs: number): Result {
    const { protocol, spec, instantDisk, config } = this.#plan(node)
    const { id, peers } = spec
    const clock = this.#world.nodes[id]?.clock
    if (clock === undefined) throw new Error(`no node ${id} in this run`)
    const durable = instantDisk && before.state !== null ? before.state.disk : before.durable
    if (stimulus.type === 'crash') {
      const local: NodeLocalState = { state: null, durable, timers: [], syncs: [], seals: before.seals }
      const cause: TraceCause = {
        type: 'act',
        kind: 'crash',
        label: `${id} crashes`,
        nodes: [id],
        links: [],
        messages: [],
      }
      const effects: TraceEffect[] = [{ type: 'status', node: id, status: 'down' }]
      return { next: this.internLocalState(node, local), timers: [], sends: [], cause, effects, completions: [] }
    }
    const disk = stimulus.type === 'start' && stimulus.disk === 'lost' ? null : durable
    const state: ProtocolState<Json, Json> =
      stimulus.type === 'start'
        ? protocol.boot(id, peers, disk === null ? undefined : copyJson(disk), copyJson(config))
        : copyJson(before.state as ProtocolState<Json, Json>)
    const out = new ReactionOutbox(this, this.#spec.seed, id, before, clock.ratePpm)
    if (stimulus.type === 'start') out.effects.push({ type: 'status', node: id, status: 'up' })
    const syncedDisk = stimulus.type === 'timer' && stimulus.timer === OLDEST_SYNC_TIMER ? out.finishSync() : undefined
    const now = wallClockUs(clock, nowUs)
    out.immediateEvents.push(this.#eventOf(stimulus))
    if (stimulus.type === 'timer' && syncedDisk === undefined) out.cancelTimer(stimulus.timer)
    for (let event = out.immediateEvents.shift(); event !== undefined; event = out.immediateEvents.shift()) {
      protocol.on(state, { ...event, now } as NodeEvent<Json, string, Json>, out)
      if (!out.wantsSync) continue
      out.wantsSync = false
      if (instantDisk) out.immediateEvents.push({ type: 'synced' })
      else out.startSync(state.disk, spec.syncMs)
    }
    const nextDurable = instantDisk ? null : (syncedDisk ?? (stimulus.type === 'start' ? disk : before.durable))
    const timers = [...out.timers.keys()].sort()
    const local: NodeLocalState = { state, durable: nextDurable, timers, syncs: out.syncs, seals: out.seals }
    return {
      next: this.internLocalState(node, local),
      timers: timers.map(name => out.timers.get(name) ?? 0),
      sends: out.sends,
      cause: this.#causeOf(id, stimulus),
      effects: out.effects,
      completions: out.completions,
    }
  }

  #eventOf(stimulus: Exclude<NodeStimulus, { type: 'crash' }>) {
    switch (stimulus.type) {
      case 'message': {
        const { record, content } = this.messages.at(stimulus.message)
        return { type: 'message', from: record.from, message: copyJson(content) } as const
      }
      case 'start':
        return { type: 'started', restarted: true } as const
      case 'timer':
        return stimulus.timer === OLDEST_SYNC_TIMER ? ({ type: 'synced' } as const) : stimulus
      default:
        return { type: 'request', request: copyJson(stimulus.request) } as const
    }
  }

  #causeOf(node: NodeId, stimulus: Exclude<NodeStimulus, { type: 'crash' }>): TraceCause {
    switch (stimulus.type) {
      case 'message':
        return { type: 'deliver', node, message: this.messages.at(stimulus.message).record }
      case 'start':
        return { type: 'start', node, restarted: true, diskKept: stimulus.disk === 'kept' }
      case 'timer':
        return { type: 'timer', node, timer: stimulus.timer }
      default:
        return { type: 'invoke', node, request: stimulus.request }
    }
  }
}
