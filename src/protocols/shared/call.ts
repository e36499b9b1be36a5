import type { NodeId, RequestId } from '../../kernel/ids.ts'
import type { Json } from '../../kernel/json.ts'
import type { ClientRequest, OperationKind } from '../../kernel/operation.ts'

/** Identifies an operation across all its attempts. `seq` counts the client's operations from 1. */
export type IdempotencyKey = { readonly client: NodeId; readonly seq: number }

/**
 * The message that carries one attempt of a client's operation to a store. Every store accepts it, so that a lab can
 * swap the store and keep the clients (`protocols/clients/client.ts`).
 *
 * Nodes keep calls in their state, and users' scripts can name any field of that state, so these fields keep their
 * names.
 */
export interface Call {
  readonly t: 'call'
  readonly op: RequestId
  /** 1 for the first attempt; retries count up. */
  readonly attempt: number
  readonly kind: OperationKind
  readonly key: string
  readonly input: Json
  /**
   * The client's session, as in Raft: who the client is, and which of its operations this is. A store uses the pair as
   * the idempotency key. Null if the client does not number its operations.
   */
  readonly session: IdempotencyKey | null
  /**
   * The causal context from the last reply that the client got for this key. The client passes it back unchanged, as in
   * Dynamo's `put(key, context, object)` (section 4.1).
   */
  readonly context?: Json
  /**
   * How many copies of the data this call must read or write, as with Cassandra's consistency levels. By default, the
   * store's R or W.
   */
  readonly copies?: number
}

/**
 * Wraps a request in a `Call`, as a first attempt that belongs to no client session. A lab can start an operation on a
 * server itself, with no client in between. The server uses this to handle that request like any other call.
 */
export const clientRequestToCall = ({ id, kind, key, input }: ClientRequest): Call => ({
  t: 'call',
  op: id,
  attempt: 1,
  kind,
  key,
  input,
  session: null,
})

/**
 * The reply to one attempt of a call. `fail` guarantees that the attempt had no effect. `redirect` names the node to
 * try instead, or null if the leader is unknown and any other node may be tried. `context` is the causal context, as in
 * Dynamo, which the client sends back with its later calls on the key.
 */
export interface CallReply {
  readonly t: 'answer'
  readonly op: RequestId
  readonly attempt: number
  readonly result:
    | { readonly outcome: 'ok'; readonly output: Json; readonly context?: Json }
    | { readonly outcome: 'fail'; readonly reason: string }
    | { readonly outcome: 'redirect'; readonly to: NodeId | null }
}
