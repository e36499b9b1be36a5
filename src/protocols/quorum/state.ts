import type { NodeId } from '../../kernel/ids.ts'
import type { Outbox, ProtocolState } from '../../kernel/protocol.ts'
import { type AdmissionRecord, emptyAdmissionRecord } from '../shared/admission-record.ts'
import type { Call } from '../shared/call.ts'
import type { Dot } from '../shared/causal-context.ts'
import { ringOrderForKey } from '../shared/ring.ts'
import type { VersionedItem } from '../shared/versioned-item.ts'
import type { QuorumConfig } from './config.ts'
import type { QuorumMessage } from './messages.ts'

/** Versions of a key that this node holds for an unreachable replica, until hinted handoff delivers them. */
export type HandoffHint = { readonly replica: NodeId; readonly key: string; readonly item: VersionedItem }

/**
 * The state of a quorum node that survives a crash: its data, its hints, the counters that give each write a unique id,
 * and its decisions to accept or refuse recent writes.
 */
export type QuorumDisk = {
  /**
   * The writer's name in this node's dots: its incarnation id. A dot, the id of a write, is this name and a counter.
   * The name changes after a disk loss and, unless `conflict` is `lww`, after every crash, because counters may be
   * lost.
   */
  actor: string
  /** False on a new disk. If the `started` event reports a restart while this is false, the disk was lost. */
  hasStarted: boolean
  // The counter of the last dot that this node issued for each key.
  writeCounters: { [key: string]: number }
  items: { [key: string]: VersionedItem }
  hints: HandoffHint[]
  /** While this node recovers from a lost disk, the nodes whose data it has copied so far. Otherwise absent. */
  recoveredFromNodes?: NodeId[]
  /**
   * The writes recently accepted or refused, so that a duplicate gets the same decision. Kept only if the store is
   * configured to refuse writes when too few replicas can be reached.
   */
  admissions: AdmissionRecord
}

/** The coordinator's record of how far one of the key's N replicas has got with a request. */
export type ReplicaProgress = {
  readonly intendedReplica: NodeId
  // The node that is asked: the intended replica or, in a sloppy quorum, a fallback node that takes its place.
  contactedNode: NodeId
  // Whether `contactedNode` has answered the original request, by acknowledging the write or replying to the read. If a
  // read then writes its result back, that second acknowledgement sets only `stored`.
  replied: boolean
  /** Whether `contactedNode` is known to have stored the new write, or the result that a read writes back. */
  stored: boolean
  /** The versions of the key that `contactedNode` returned to a read. */
  item: VersionedItem | null
}

export type CoordinatedRequest = {
  readonly kind: 'read' | 'write'
  readonly id: string
  /** The caller, which gets the reply. */
  readonly from: NodeId
  readonly call: Call
  // `collecting`: waiting for a quorum. `writing-back`: a read is storing its result before it returns (`readRepair:
  // before-return`). `answered`: the client has its reply, but some replicas have not replied yet.
  phase: 'collecting' | 'writing-back' | 'answered'
  replicas: ReplicaProgress[]
  /** What is being written, or what a read has found. */
  item: VersionedItem | null
}

export type QuorumMemory = {
  readonly self: NodeId
  /** All nodes of the store, including this one, sorted by name. */
  readonly nodes: readonly NodeId[]
  config: QuorumConfig
  pending: { [id: string]: CoordinatedRequest }
  // The nodes that this one suspects of being down, sorted by name.
  suspects: NodeId[]
  // When each node was last heard from, on this node's clock. For a node that has never been heard from, the entry is
  // the time of the first ping to it.
  heardUs: { [node: string]: number }
  // Counts the reads coordinated since the node started. The count is part of each read's id.
  readCount: number
  // Counts the rounds of anti-entropy, to choose the next peer.
  gossipRound: number
  isPingTimerSet: boolean
  isHandoffTimerSet: boolean
}

/** Starts a round of pings, by which a node learns which peers are down. Traces call this timer `probe`. */
export const PING_TIMER = 'probe'

/** Timers cannot be renamed, because their names appear in traces and seed their random delays. */
export type QuorumTimer =
  /** Suspects the replicas that have not answered the request with this id within `replicaTimeoutMs`. */
  | `late:${string}`
  /** Gives up on the request with this id after `requestTimeoutMs`. */
  | `forget:${string}`
  | typeof PING_TIMER
  /** Starts a round of anti-entropy. */
  | 'gossip'
  /** Retries hinted handoff. */
  | 'handoff'
  /** Asks the other nodes for their data again, after this node has lost its disk. */
  | 'rejoin'
export type QuorumState = ProtocolState<QuorumDisk, QuorumMemory>
export type QuorumOutbox = Outbox<QuorumMessage, QuorumTimer>

export const bootQuorum = (
  self: NodeId,
  peers: readonly NodeId[],
  disk: QuorumDisk | undefined,
  config: QuorumConfig,
): QuorumState => ({
  disk: disk ?? {
    actor: self,
    hasStarted: false,
    writeCounters: {},
    items: {},
    hints: [],
    admissions: emptyAdmissionRecord,
  },
  memory: {
    self,
    nodes: [self, ...peers].sort(),
    config,
    pending: {},
    suspects: [],
    heardUs: {},
    readCount: 0,
    gossipRound: 0,
    isPingTimerSet: false,
    isHandoffTimerSet: false,
  },
})

/**
 * Dynamo's preference list (section 4.3): all nodes, in the order in which they are chosen to hold `key`. The first N
 * are its replicas, and the rest are the fallback nodes of a sloppy quorum.
 */
export const preferenceListOf = (
  { nodes, config }: Pick<QuorumMemory, 'nodes' | 'config'>,
  key: string,
): readonly NodeId[] =>
  // If every node holds every key, as in most labs, the order does not matter, so the nodes stay sorted by name.
  config.n >= nodes.length ? nodes : ringOrderForKey(nodes, key)

/** The N nodes that replicate a key: the start of its preference list, without the fallback nodes. */
export const replicasOfKey = (memory: Pick<QuorumMemory, 'nodes' | 'config'>, key: string): readonly NodeId[] =>
  preferenceListOf(memory, key).slice(0, memory.config.n)

export const isSuspectedDown = (memory: QuorumMemory, node: NodeId): boolean => memory.suspects.includes(node)

/** Advances the key's write counter, and returns a dot: the unique id of a new write to `key`. */
export const allocateDot = (disk: QuorumDisk, key: string): Dot => {
  const n = (Object.hasOwn(disk.writeCounters, key) ? (disk.writeCounters[key] ?? 0) : 0) + 1
  disk.writeCounters[key] = n
  return { node: disk.actor, n }
}

/** This node's own versions of a key, or null if it has none. Hints held for other nodes do not count. */
export const storedItem = (disk: QuorumDisk, key: string): VersionedItem | null =>
  Object.hasOwn(disk.items, key) ? (disk.items[key] ?? null) : null
