import type { NodeId } from '../../kernel/ids.ts'
import type { Lab } from '../definition/lab.ts'
import type { ClusterSnapshot } from './finding-monitor.ts'
import type { ReactionCache } from './reaction-cache.ts'
import { CUT_SLOT, type StateVectors } from './state-vectors.ts'

/** Reads from a state vector what the detectors of findings need to know about the cluster. */
export class StateInspector {
  readonly #reactions: ReactionCache
  readonly #vectors: StateVectors
  readonly #ids: readonly NodeId[]
  readonly #servers: readonly NodeId[]
  readonly #clients: readonly NodeId[]
  readonly #lab: Pick<Lab, 'initial' | 'invariants'>

  constructor(reactions: ReactionCache, vectors: StateVectors, lab: Pick<Lab, 'initial' | 'invariants'>) {
    this.#lab = lab
    const specs = reactions.plans.map(({ spec }) => spec)
    this.#reactions = reactions
    this.#vectors = vectors
    this.#ids = specs.map(({ id }) => id)
    this.#servers = specs.filter(({ kind }) => kind === 'server').map(({ id }) => id)
    this.#clients = specs.filter(({ kind }) => kind === 'client').map(({ id }) => id)
  }

  snapshotOf(state: Int32Array): ClusterSnapshot {
    const indexOf = (id: NodeId) => this.#ids.indexOf(id)
    return {
      servers: this.#servers,
      clients: this.#clients,
      view: id => this.#reactions.view(indexOf(id), this.#vectors.localStateId(state, indexOf(id))),
      status: id => (this.#vectors.isDown(state, indexOf(id)) ? 'down' : 'up'),
      faulty: this.isFaulty(state),
      // Not an exact count: 1 stands for any number of messages between servers, other than heartbeats.
      inFlight: this.isQuiet(state) ? 0 : 1,
      initial: this.#lab.initial,
      invariants: this.#lab.invariants,
    }
  }

  /**
   * Whether a server is down or links are cut, either by a partition or because the delay-bounded search is holding
   * back all messages of one node.
   */
  isFaulty(state: Int32Array): boolean {
    return state[CUT_SLOT] !== 0 || this.#servers.some(server => this.#vectors.isDown(state, this.#ids.indexOf(server)))
  }

  /** Whether no messages other than heartbeats are in flight between servers. */
  isQuiet(state: Int32Array): boolean {
    for (let index = this.#vectors.messagesAt(state); index < state.length; index++) {
      const { from, to, info } = this.#reactions.messages.at(state[index] as number).record
      if (info.purpose !== 'heartbeat' && this.#servers.includes(from) && this.#servers.includes(to)) return false
    }
    return true
  }
}
