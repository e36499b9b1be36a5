import type { NodeId } from '../kernel/ids.ts'
import type { Json } from '../kernel/json.ts'
import type { NodeEvent, Outbox, ProtocolState } from '../kernel/protocol.ts'

/** The message is held back for `delayUs` before it enters the network. */
export interface OutgoingMessage {
  readonly to: NodeId
  readonly message: Json
  readonly delayUs?: number
}

export type MutableJsonObject = { [key: string]: Json | undefined }

export interface ByzantineContext {
  readonly self: NodeId
  readonly peers: readonly NodeId[]
  /** The nodes that currently follow the same strategy, including this one. */
  readonly colluders: readonly NodeId[]
  readonly event: NodeEvent<Json, string, Json>
  /** The state of the honest protocol, which the Byzantine node may read and corrupt. */
  readonly state: ProtocolState<Json, Json>
  /** What the Byzantine strategy remembers at this node between events. The honest protocol does not see it. */
  readonly strategyState: MutableJsonObject
  /** State that all colluding nodes read and write instantly, without any messages. */
  readonly sharedState: MutableJsonObject
  /** Can sign only as this node, and decrypt only what was encrypted for this node. */
  readonly out: Pick<Outbox<Json, string>, 'sign' | 'verify' | 'seal' | 'open' | 'note'>
  /** The next number between 0 and 1 in this node's own deterministic random stream. */
  random(): number
  /**
   * Runs the honest protocol on `event`, which defaults to the current event, and returns the messages that the
   * protocol would send. The protocol sees an event only if the strategy calls this method.
   */
  runHonestly(event?: NodeEvent<Json, string, Json>): OutgoingMessage[]
  send(outgoing: OutgoingMessage): void
}

/**
 * The behaviour of a Byzantine node: a deterministic state machine that wraps the protocol. It may change, suppress and
 * add messages, feed the protocol false events and corrupt its memory. It cannot forge a signature, or decrypt what was
 * encrypted for other nodes.
 */
export interface ByzantineStrategy {
  readonly name: string
  readonly description: string
  /** The initial `strategyState`, at the moment when the node turns Byzantine. */
  initial(self: NodeId, peers: readonly NodeId[]): MutableJsonObject
  onEvent(context: ByzantineContext): void
}
