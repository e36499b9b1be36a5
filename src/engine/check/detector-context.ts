import type { NodeId } from '../kernel/ids.ts'
import type { Json } from '../kernel/json.ts'
import type { History, Operation } from '../kernel/operation.ts'
import type { NodeStatus } from '../kernel/trace.ts'
import type { NodeView } from '../kernel/view.ts'

/** On every server, the values of `keys` must add up to at least `atLeast`. */
export interface MinimumSumInvariant {
  readonly keys: readonly string[]
  readonly atLeast: number
}

/** The run as a detector sees it just after an event. */
export interface DetectorContext {
  readonly nowUs: number
  readonly servers: readonly NodeId[]
  readonly clients: readonly NodeId[]
  /** The servers whose views can have `values` (default all). */
  readonly replicas?: readonly NodeId[]
  view(node: NodeId): NodeView
  /** Returns the same as `view(node).authority`, but faster. */
  authority?(node: NodeId): NodeView['authority']
  /** Each shard may have a leader of its own. */
  areSeparateShards?(a: NodeId, b: NodeId): boolean
  /** Whether the node's OK for a write says that it is stored, or is going to be. */
  speaksForStore?(node: NodeId): boolean
  /** What the request does at its store, or undefined if it touches no data. By default, it does what it says. */
  meaningOf?(op: Operation): Operation | undefined
  status(node: NodeId): NodeStatus
  /** In the order of invocation. */
  readonly history: History
  /**
   * Whether any fault is active anywhere in the cluster. The faults are:
   * - a link that is cut, or whose settings (such as its delay) were changed;
   * - a message that the learner or a script has stopped in mid-flight;
   * - a node that is down, paused, slow, omitting messages or Byzantine;
   * - a node whose clock was changed.
   */
  readonly faulty: boolean
  readonly areOnlyClocksFaulty?: boolean
  /** Includes messages that are stopped in mid-flight, but not heartbeats, because they never cease. */
  readonly serverMessagesInFlight: number
  /** Whether the run has reached its end (the lab's `untilMs`), or nothing more can happen. */
  readonly ended: boolean
  /** If true, a request or a repair may have been under way. */
  readonly endedWithEventsPending: boolean
  /** How long the replicas are given to repair themselves once no fault is active. */
  readonly settlingUs: number
  /** The single value with which all keys start. */
  readonly initial: Json
  readonly invariants: readonly MinimumSumInvariant[]
}

export const replicasOf = (context: DetectorContext): readonly NodeId[] => context.replicas ?? context.servers
