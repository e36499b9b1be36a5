import type { MessageId, NodeId, RequestId } from './ids.ts'
import type { Json } from './json.ts'
import type { ClientRequest, Outcome } from './operation.ts'
import type { MessageInfo } from './protocol.ts'

/** A message as the trace records it: its metadata, without its content. */
export interface MessageRecord {
  readonly id: MessageId
  readonly from: NodeId
  readonly to: NodeId
  readonly info: MessageInfo
  readonly sentUs: number
  /** Not a time, but the `TraceEvent.index` of the send. The name stays because exported traces contain it. */
  readonly sentAt: number
}

/**
 * Why a message never arrived, or was not handled.
 * - `lost`: the link lost it at random.
 * - `dropped`: the learner or a script dropped this particular message.
 * - `too-big`: it was larger than the link's MTU.
 * - `queue-full`: the link's queue or the receiver's inbox was full.
 */
export type LossReason =
  | 'cut'
  | 'lost'
  | 'dropped'
  | 'receiver-down'
  | 'send-omission'
  | 'receive-omission'
  | 'queue-full'
  | 'too-big'
  | 'no-such-address'

/**
 * What triggered an event of the trace. An `act` is an intervention from outside, such as a fault, and may concern any
 * number of nodes. Every other cause concerns one node.
 */
export type TraceCause =
  | { readonly type: 'start'; readonly node: NodeId; readonly restarted: boolean; readonly diskKept: boolean }
  /** The node handles the message, either on arrival or after it waited in the inbox of a paused or busy node. */
  | { readonly type: 'deliver'; readonly node: NodeId; readonly message: MessageRecord }
  /**
   * The message reached its receiver but was not handled. Either it waits in the inbox of a paused or busy node, or the
   * event has a `lost` effect, for example because the node is down.
   */
  | { readonly type: 'arrive'; readonly node: NodeId; readonly message: MessageRecord }
  | { readonly type: 'timer'; readonly node: NodeId; readonly timer: string }
  /**
   * A client invokes an operation. If the client is paused or busy, it handles the request in a second, later `invoke`
   * event, which has `waited` set.
   */
  | { readonly type: 'invoke'; readonly node: NodeId; readonly request: ClientRequest; readonly waited?: boolean }
  /** The client stops waiting for the operation `op`, whose outcome stays `unknown`. */
  | { readonly type: 'deadline'; readonly node: NodeId; readonly op: RequestId }
  /**
   * An fsync finishes. If the node is paused or busy, it is told in a second, later `synced` event, which has `waited`
   * set.
   */
  | { readonly type: 'synced'; readonly node: NodeId; readonly waited?: boolean }
  /**
   * An intervention from outside: a fault or its end, a change of a knob, or interference with a message. `label`
   * describes it for people, and `kind` for code (`crash`, `message-drop`). The lists hold the nodes, directed links
   * and messages that it affected.
   */
  | {
      readonly type: 'act'
      readonly label: string
      readonly kind: string
      readonly nodes: readonly NodeId[]
      readonly links: readonly (readonly [NodeId, NodeId])[]
      readonly messages: readonly MessageId[]
    }

/** One consequence of an event. An event lists its effects in the order in which they happened. */
export type TraceEffect =
  | { readonly type: 'sent'; readonly message: MessageRecord }
  | { readonly type: 'lost'; readonly message: MessageRecord; readonly reason: LossReason }
  | {
      readonly type: 'completed'
      readonly node: NodeId
      readonly op: RequestId
      readonly outcome: Outcome
      readonly output: Json
      readonly reason?: string
    }
  | { readonly type: 'note'; readonly node: NodeId; readonly text: string; readonly data: Json }
  | { readonly type: 'timer-set'; readonly node: NodeId; readonly timer: string; readonly firesUs: number }
  | { readonly type: 'status'; readonly node: NodeId; readonly status: NodeStatus }

/** Whether a node handles its events (`up`), defers them (`paused`) or has crashed (`down`). */
export type NodeStatus = 'up' | 'paused' | 'down'

/** One step of a run. `index` counts from 0. `atUs` is global simulation time, not the time on any node's clock. */
export interface TraceEvent {
  readonly index: number
  readonly atUs: number
  readonly cause: TraceCause
  readonly effects: readonly TraceEffect[]
}

/** Every event of a run, in order. A `History` has only what the clients saw. */
export type Trace = readonly TraceEvent[]
