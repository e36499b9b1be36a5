import type { NodeId, RequestId } from './ids.ts'
import type { Json } from './json.ts'

export interface LogEntryDetails {
  readonly term: number
  /** The client operation that the entry carries; null for a no-op. */
  readonly command: { readonly op: RequestId; readonly kind: string; readonly key: string; readonly input: Json } | null
}

/** Indexes start at 1. */
export interface ReplicatedLogDetails {
  readonly term: number
  readonly votedFor: NodeId | null
  readonly commitIndex: number
  /** The index of `entries[0]`. A snapshot has replaced everything before it. */
  readonly firstIndex: number
  readonly entries: readonly LogEntryDetails[]
}

/** One node of a quorum store. Reads wait for `r` replicas, and writes for `w`. */
export interface QuorumDetails {
  readonly r: number
  readonly w: number
  /** Whether other nodes may stand in for replicas. */
  readonly isSloppy: boolean
  /** The client operations that the node is coordinating. `asked` lists the replicas that it has contacted. */
  readonly pending: readonly {
    readonly op: RequestId
    readonly requiredReplies: number
    readonly asked: readonly NodeId[]
    readonly awaitsOwnDisk: boolean
    /** The timestamp that the node gave a write. */
    readonly timestampUs: number | undefined
  }[]
  /** The peers that the node believes to be down. */
  readonly suspects: readonly NodeId[]
  /** Whether the node has lost its disk, and is copying from its peers before it serves again. */
  readonly isRecovering: boolean
  replicasOf(key: string): readonly NodeId[]
  /** Null if the node holds no value. A value kept for another replica (hinted handoff) counts too. */
  storedValue(key: string): Json
  timestampUs(key: string): number | undefined
}

/** What a node does with a client's read. With `asks-others`, other copies have to answer or confirm first. */
export type ReadHandling =
  | { readonly kind: 'answers'; readonly value: Json }
  | { readonly kind: 'forwards' | 'redirects'; readonly to: NodeId }
  | { readonly kind: 'asks-others' | 'cannot-answer' }

/** A write waits for `count` of the nodes `among`. */
export interface WriteWait {
  readonly count: number
  readonly among: readonly NodeId[]
  /** Set if this says more than the names would. */
  readonly rule?: 'majority' | 'all-live'
}

/** A node as its clients meet it. `clockUs` is the time on the node's own clock. */
export interface CopyDetails {
  /** The newest value that the node has stored. `expiresUs` is on its own clock. */
  held(key: string): { readonly value: Json; readonly isTentative?: boolean; readonly expiresUs?: number | undefined }
  onRead(key: string, clockUs: number): ReadHandling
  /** Null if the node does not take writes itself. */
  onWrite(key: string, clockUs: number): WriteWait | null
  /** Whether the node has stopped leading, and has not heard of a successor. */
  readonly hasSteppedDown?: boolean
}

/**
 * Whole structures of a node, such as its log, that particular kinds of panel draw. `NodeView` is the short summary for
 * cards and detectors. Each field describes a concept rather than a protocol, so that several protocols can feed the
 * same panel.
 */
export interface NodeDetails {
  readonly blockchain?: BlockchainDetails
  readonly breakers?: readonly BreakerDetails[]
  readonly copy?: CopyDetails
  /** A cache's misses that have taken a lease and are still waiting for the store. */
  readonly fillLeases?: readonly { readonly key: string; readonly holder: NodeId; readonly isRevoked: boolean }[]
  readonly workerPool?: WorkerPoolDetails
  readonly log?: ReplicatedLogDetails
  readonly queue?: QueueDetails
  readonly quorum?: QuorumDetails
  readonly shards?: ShardDetails
  readonly timestamps?: TimestampDetails
  /** The timestamp that last write wins compares. Undefined without a value, and under other rules for conflicts. */
  timestampUs?(key: string): number | undefined
  readonly ttlEntries?: readonly TtlEntry[]
  /** Concurrent versions, formatted for display: a value and, if there is one, its vector clock. */
  readonly siblings?: readonly string[]
}

/** A replica that orders writes by the timestamps of its own clock. */
export interface TimestampDetails {
  /** The timestamp that the node gave most recently. */
  readonly latestUs: number | undefined
  /** The lower bound on the true time at the node's last event. */
  readonly earliestUs: number
  readonly storedUsByKey: ReadonlyMap<string, number>
  /** The timestamp of the oldest write that is not confirmed yet. */
  readonly pendingUs: number | undefined
  /** How far the corrected clock may be off when the node's own clock reads `now`; 0 if the node keeps no bound. */
  uncertaintyUsAt(now: number): number
}

/** How a router divides the keys among its servers. `points` and `keys` are the router's options. */
export type ShardLayout = {
  readonly placement: 'ring' | 'hash' | 'range'
  readonly servers: readonly NodeId[]
  readonly points: number
  readonly keys: number
  /** The points of a ring or the ranges, in order. Each server owns the positions up to its `end`. */
  readonly table: readonly { readonly end: number; readonly server: NodeId }[]
}

export interface ShardDetails {
  readonly layout: ShardLayout
  /** The layout before the latest move. */
  readonly before: ShardLayout | null
  readonly isMoving: boolean
  /** How many keys the latest move copies. */
  readonly moved: number
  readonly keys: { readonly [server: string]: number }
  readonly requests: { readonly [server: string]: number }
}

export interface QueuedMessageDetails {
  readonly op: RequestId
  readonly deliveries: number
}

/** A broker's messages, oldest first. */
export interface QueueDetails {
  readonly waiting: readonly QueuedMessageDetails[]
  readonly unacked: readonly QueuedMessageDetails[]
  readonly deadLetters: readonly QueuedMessageDetails[]
  /** How many writes are waiting for room in the queue. */
  readonly blocked: number
}

/** An entry with a time to live (TTL), such as a service registration or a cached reply. */
export interface TtlEntry {
  readonly name: string
  /** The cached value, if the entry belongs to a cache. */
  readonly value?: string
  /** Infinity if the entry never expires. */
  readonly ttlUs: number
  /** When the entry expires, on the node's own clock. Null while it has no expiry time. */
  readonly untilUs: number | null
  /** The timer that removes the entry, if any. Unlike `untilUs`, it is not affected when the clock is stepped. */
  readonly timer?: string
  /** Whether the entry stays in use after it has expired, until a periodic clean-up removes it. */
  readonly isEvictedLazily?: boolean
}

export interface BlockDetails {
  readonly id: string
  readonly parent: string
  readonly height: number
  /** Empty for the genesis block. */
  readonly miner: string
  /** Each coin is a register. `op` is the write that pays it, and `value` is the payee's name. */
  readonly payments: readonly { readonly op: string; readonly value: Json }[]
}

export interface BlockchainDetails {
  readonly blocks: readonly BlockDetails[]
  /** The last block of the longest chain, not counting an attacker's secret branch. */
  readonly tip: string
  /** The last block of the branch that an attacker mines in secret, if it has one. */
  readonly secretTip: string | undefined
  readonly isAttacker: boolean
  /** 0 for a merchant, which is a node that accepts payments and does not mine. */
  readonly hashPowerPercent: number
  readonly requiredConfirmations: number
  /** How many confirmations each payment has on the chain that ends at `tip`, by the payment's operation id. */
  readonly confirmationsByPayment: { readonly [op: string]: number }
  /** The operation ids of the payments for which the merchant has delivered the goods. */
  readonly fulfilledPayments: readonly string[]
}

/**
 * The state of a circuit breaker. `failures` counts consecutive failures, and `untilUs` is the end of the open period,
 * on the node's own clock.
 */
export type CircuitState =
  | { readonly is: 'closed'; readonly failures: number }
  | { readonly is: 'open'; readonly untilUs: number }
  | { readonly is: 'half-open' }

export interface BreakerDetails {
  readonly targets: readonly NodeId[]
  readonly circuit: CircuitState
  /** The number of consecutive failures that opens the circuit. */
  readonly threshold: number
  readonly openMs: number
}

/** A worker blocks while it calls another node. */
export interface WorkerPoolDetails {
  /** Null for an idle worker. `wait` is set while a worker is blocked on a call, and `timer` enforces its timeout. */
  readonly workers: readonly ({
    readonly caller: NodeId
    readonly wait: { readonly target: NodeId; readonly timer: string; readonly timeoutUs: number } | null
  } | null)[]
  /** The senders of the requests that are waiting for a free worker. */
  readonly queue: readonly NodeId[]
  readonly targets: readonly NodeId[]
  /** The configured timeout. If timeouts are adaptive, a call's `wait.timeoutUs` may differ from it. */
  readonly timeoutUs: number
  /** How many workers may wait for one target; 0 for no limit. */
  readonly bulkhead: number
}
