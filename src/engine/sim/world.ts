import type { NodeId, RequestId } from '../kernel/ids.ts'
import type { Json } from '../kernel/json.ts'
import type { ClientRequest, Operation } from '../kernel/operation.ts'
import type { ProtocolState } from '../kernel/protocol.ts'
import type { Burst } from '../kernel/token-bucket.ts'
import type { MessageRecord, NodeStatus } from '../kernel/trace.ts'
import type { LinkSpec } from './spec.ts'

export interface Envelope {
  readonly record: MessageRecord
  readonly content: Json
  readonly duplicateCount: number
}

export type ScheduledEvent =
  | { readonly type: 'start'; readonly node: NodeId; readonly restarted: boolean; readonly diskKept: boolean }
  | { readonly type: 'deliver'; readonly node: NodeId; readonly envelope: Envelope }
  | { readonly type: 'timer'; readonly node: NodeId; readonly timer: string }
  /**
   * An fsync finishes, and the snapshot `disk` becomes durable. `disk` is null with `syncMs: 0`, where the disk is
   * always durable.
   */
  | { readonly type: 'synced'; readonly node: NodeId; readonly disk: Json }
  /** A node that was paused for a fixed time runs again. */
  | { readonly type: 'resume'; readonly node: NodeId }
  /** A node's CPU is free, so it handles the first event that is waiting in its inbox. */
  | { readonly type: 'wake'; readonly node: NodeId }
  /** The client stops waiting for its operation, whose outcome is then `unknown`. */
  | { readonly type: 'deadline'; readonly node: NodeId; readonly op: RequestId }

/** Entries with the same time `us` go in the order of `seq`. They are never mutated, only replaced. */
export interface QueueEntry {
  readonly us: number
  readonly seq: number
  readonly event: ScheduledEvent
}

export interface TimerState {
  readonly name: string
  /** What the node's own monotonic clock will read when the timer is due. */
  dueMonotonicUs: number
  /** The simulation time at which the timer fires. It is recomputed if the rate of the node's clock changes. */
  firesUs: number
  /** Of two events at the same simulation time, the one with the lower `seq` runs first. */
  seq: number
}

/**
 * A node's two clocks. The monotonic clock showed `monotonicUs` when the simulation time was `simulationUs`, and runs
 * at the rate `1 + ratePpm / 1e6`. The wall clock, which protocols read, is the monotonic clock plus `offsetUs`.
 */
export interface ClockState {
  simulationUs: number
  monotonicUs: number
  ratePpm: number
  offsetUs: number
}

/** An event that waits in the inbox of a paused or busy node. */
export type InboxItem =
  | { readonly type: 'message'; readonly envelope: Envelope }
  | { readonly type: 'request'; readonly request: ClientRequest }
  | { readonly type: 'configured'; readonly config: Json }
  | { readonly type: 'synced' }

export interface NodeState {
  status: NodeStatus
  /** Null while the node is down. */
  state: ProtocolState<Json, Json> | null
  /**
   * The disk contents with which the node would restart, as of the last finished fsync. With `syncMs: 0` the whole disk
   * is always durable, so it is copied here only when the node crashes.
   */
  durableDisk?: Json
  /** The current config, if it has been changed since the start of the run. */
  config?: Json
  clock: ClockState
  timers: TimerState[]
  /**
   * Counters for the random generator, so that a timer gets a new delay each time. Two timers may safely share one,
   * because the generator is given the timer's name too.
   */
  timerSampleCounts: number[]
  /** The events that wait because the node is paused or busy, oldest first. */
  inbox: InboxItem[]
  /** The simulation time at which the node's CPU is free again. */
  busyUntilUs: number
  /** The CPU time that a `slow` fault adds to each event. */
  extraCpuUs: number
  bucket?: Burst & { emptyAtUs?: number }
  sendOmissionProbability: number
  receiveOmissionProbability: number
  /** Gives each of the node's client operations its id. */
  invocationCount: number
  /** The n-th fsync gets the n-th of the node's random sync durations. */
  syncCount: number
  /** When the most recently requested sync finishes. Syncs finish in the order in which they were requested. */
  syncDoneUs: number
  /** Makes the nonce of each `Outbox.seal` unique. */
  sealCount: number
  /** `samples` counts the random numbers that the strategy has used. */
  /** Whether the node refuses connections while it is down. */
  refuses?: boolean
  byzantine?: { readonly strategy: string; strategyState: Json; samples: number }
  /** Set while a learner operates the node: the names of their choices, and the steps taken since it started. */
  byHand?: { readonly choices: readonly string[]; taken: string[]; hasCrashed?: true }
}

export interface LinkState {
  /** How many messages have been handed to the link, which is also the ordinal of the last one. */
  sent: number
  cut: boolean
  /** When the link will have finished transmitting its queue. Used only with a `bandwidth`. */
  busyUntilUs: number
  /** With `fifo`, no further message may arrive before this time. */
  lastArrivalUs: number
  /** The properties that have been changed during the run. They replace those in the link's specification. */
  overrides?: Partial<LinkSpec>
}

/** A message that a hold action has stopped, with the latency that it had left. */
export interface HeldMessage {
  readonly envelope: Envelope
  readonly remainingUs: number
}

/**
 * Everything that changes during a run, as plain JSON without functions. What stays fixed, such as the seed and the
 * nodes' protocols, is in `SimSpec`. Events mutate the world in place, and `copyWorld` takes a snapshot.
 */
export interface World {
  /** The simulation time, in integer microseconds. Each node's own clock may differ from it. */
  nowUs: number
  /** The `TraceEvent.index` of the next event. */
  nextIndex: number
  /** Breaks ties between entries of the queue that are due at the same time. */
  nextSeq: number
  queue: QueueEntry[]
  nodes: { [node: string]: NodeState }
  /** Only the links that have been used or changed. */
  links: { [from: string]: { [to: string]: LinkState } }
  /** Held messages are not in `queue`. */
  held: HeldMessage[]
  /**
   * Every operation so far, in order of invocation. A completed operation replaces the pending one rather than mutating
   * it, so copies of the world can share operations.
   */
  history: Operation[]
  /** Movable addresses, like virtual IPs, each with the node that it now points to, or null if it points nowhere. */
  addresses: { [address: string]: NodeId | null }
  /** When each shared physical line will have sent all its queued messages. Absent until one is used. */
  lineBusyUntilUs?: { [line: string]: number }
  sharedStateByStrategy: { [strategy: string]: Json }
}

export interface InFlightMessage {
  readonly message: MessageRecord
  /** Null while the message is held. */
  readonly arrivesUs: number | null
}
