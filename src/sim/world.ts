import type { NodeId, RequestId } from '../kernel/ids.ts'
import type { Json } from '../kernel/json.ts'
import type { ClientRequest, Operation } from '../kernel/operation.ts'
import type { ProtocolState } from '../kernel/protocol.ts'
import type { MessageRecord, NodeStatus } from '../kernel/trace.ts'
import type { LinkSpec } from './spec.ts'

/** A message in flight. */
export interface Envelope {
  readonly record: MessageRecord
  readonly content: Json
  /** How many duplicates of this message have been made so far. */
  readonly duplicateCount: number
}

/** An event that waits in the simulator's queue. */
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

/**
 * An entry of the event queue: `event` happens at the simulation time `us`. Entries with the same time go in the order
 * of `seq`, which counts up as they are scheduled. Entries are never mutated, only replaced.
 */
export interface QueueEntry {
  readonly us: number
  readonly seq: number
  readonly event: ScheduledEvent
}

/** A pending timer. */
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

/** Everything that changes about a node during a run: the protocol's state, and the simulator's bookkeeping. */
export interface NodeState {
  status: NodeStatus
  /** The protocol's own data on this node, such as a Raft server's log. Null while the node is down. */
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
   * Counters that are fed to the random generator, so that a timer gets a new random delay each time. A timer uses the
   * counter that its name hashes to, and increments that counter with each delay. Two timers may safely share a
   * counter, because the generator is given the timer's name too.
   */
  timerSampleCounts: number[]
  /** The events that wait because the node is paused or busy, oldest first. */
  inbox: InboxItem[]
  /** The simulation time at which the node's CPU is free again. */
  busyUntilUs: number
  /** The CPU time that a `slow` fault adds to each event. */
  extraCpuUs: number
  /** The probability of losing a message that the node sends. */
  sendOmissionProbability: number
  /** The probability of losing a message that the node receives. */
  receiveOmissionProbability: number
  /** How many operations this node has invoked as a client. The count gives each operation its id. */
  invocationCount: number
  /** How many fsyncs the node has requested. The n-th fsync gets the n-th of the node's random sync durations. */
  syncCount: number
  /** When the most recently requested sync finishes. Syncs finish in the order in which they were requested. */
  syncDoneUs: number
  /** How many payloads the node has encrypted with `Outbox.seal`. The count makes each nonce unique. */
  sealCount: number
  /** For a Byzantine node: the name of its strategy, the strategy's state, and how many random numbers it has used. */
  byzantine?: { readonly strategy: string; strategyState: Json; samples: number }
}

/** The state of one direction of a link. */
export interface LinkState {
  /** How many messages have been handed to the link, which is also the ordinal of the last one. */
  sent: number
  cut: boolean
  /** When the link will have finished transmitting its queue. Used only with a `bandwidth`. */
  busyUntilUs: number
  /**
   * The latest arrival time of any message sent on the link so far. With `fifo`, no further message may arrive before
   * that time.
   */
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
  /** The next `seq` for an entry of the queue. It breaks ties between entries that are due at the same time. */
  nextSeq: number
  queue: QueueEntry[]
  nodes: { [node: string]: NodeState }
  /** The state of each link that has been used or changed, keyed by sender and then by receiver. */
  links: { [from: string]: { [to: string]: LinkState } }
  /** The messages that a `hold` action has stopped in mid-flight. They are not in `queue`. */
  held: HeldMessage[]
  /**
   * Every operation so far, in order of invocation. A completed operation replaces the pending one rather than mutating
   * it, so copies of the world can share operations.
   */
  history: Operation[]
  /** Movable addresses, like virtual IPs, each with the node that it now points to, or null if it points nowhere. */
  addresses: { [address: string]: NodeId | null }
  /**
   * Several links can share one physical line, such as an office's uplink. For each such line, this is the time at
   * which it will have sent all its queued messages. Absent until a shared line is used.
   */
  lineBusyUntilUs?: { [line: string]: number }
  /** The state that colluding Byzantine nodes share, by the name of the strategy that they follow. */
  sharedStateByStrategy: { [strategy: string]: Json }
}

/** A message in flight, as panels see it. */
export interface InFlightMessage {
  readonly message: MessageRecord
  /** When it arrives; null while a `hold` command keeps it from arriving. */
  readonly arrivesUs: number | null
}
