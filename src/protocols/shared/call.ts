import type { NodeId, RequestId } from '../../kernel/ids.ts'
import type { Json } from '../../kernel/json.ts'
import type { ClientRequest, OperationKind } from '../../kernel/operation.ts'

/** Identifies an operation across all its attempts. `seq` counts the client's operations from 1. */
export type IdempotencyKey = { readonly client: NodeId; readonly seq: number }

/**
 * The message that carries one attempt of a client's operation to a store. Every store accepts it, so that a lab can
 * swap the store and keep the clients (`protocols/clients/client.ts`).
 */
export interface Call {
  readonly t: 'call'
  readonly op: RequestId
  /** 1 for the first attempt; retries count up. */
  readonly attempt: number
  readonly kind: OperationKind
  readonly key: string
  readonly input: Json
  /** The call's idempotency key, or null if the client uses none. This field is named after Raft's client sessions. */
  readonly session: IdempotencyKey | null
  /**
   * The causal context from the last reply that the client got for this key. The client passes it back unchanged, as in
   * Dynamo's `put` (section 4.3).
   */
  readonly context?: Json
  /** The quorum size for this call, as with Cassandra's consistency levels. By default, the store's R or W. */
  readonly copies?: number
}

/**
 * Converts a request to a `Call`: a first attempt, without an idempotency key. A server uses this when it gets a
 * request straight from the lab, which a lab's commands allow only if the server's node is marked `kind: client`.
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
