declare const brand: unique symbol

/** Names a server, a client or a middlebox with letters, digits and `-`: `n1`, `alice`. */
export type NodeId = string & { readonly [brand]: 'NodeId' }

/** Identifies a request and its operation: `alice#3` is Alice's third. Retries keep the id. */
export type RequestId = string & { readonly [brand]: 'RequestId' }

/**
 * The id of a message: `n1>n2#5` is the fifth message that n1 sent to n2, and `n1>n2#5+1` its first duplicate. Each
 * directed link has its own counter, so that traffic on other links does not shift the numbers.
 */
export type MessageId = string & { readonly [brand]: 'MessageId' }

export const nodeId = (name: string): NodeId => name as NodeId
/** Each client counts its own requests from 1, so other nodes never affect the id. */
export const createRequestId = (client: NodeId, ordinal: number): RequestId => `${client}#${ordinal}` as RequestId
/** Undefined unless the id has the form `alice#3`. */
export const parseRequestId = (id: string): { readonly client: NodeId; readonly ordinal: number } | undefined => {
  const [, client, digits] = /^(.+)#(\d+)$/s.exec(id) ?? []
  return client === undefined ? undefined : { client: nodeId(client), ordinal: Number(digits) }
}
/** The id of a write of null that stands for deleting a key. It supersedes no client's write. */
export const deletionId = (name: string): RequestId => `delete ${name}` as RequestId
export const isDeletion = (id: RequestId | null): boolean => id?.startsWith('delete ') ?? false
/** The id of a monitor's test call, which no client has requested. */
export const probeId = (monitor: NodeId, ordinal: number): RequestId => `${monitor}-probe#${ordinal}` as RequestId
export const isProbe = (id: string): boolean => id.includes('-probe#')
/** `ordinal` counts from 1. */
export const messageId = (from: NodeId, to: NodeId, ordinal: number): MessageId =>
  `${from}>${to}#${ordinal}` as MessageId
