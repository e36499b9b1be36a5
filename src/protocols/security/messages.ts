import type { NodeId, RequestId } from '../../kernel/ids.ts'
import type { Json } from '../../kernel/json.ts'
import type { OperationKind } from '../../kernel/operation.ts'
import type { MessageInfo } from '../../kernel/protocol.ts'
import type { Sealed, Signed } from '../../kernel/signature.ts'
import { formatCall, formatOk, messageInfo, simulatedJsonBytes } from '../shared/call-message.ts'
import type { IdentityProofPayload } from '../shared/service-identity.ts'

/**
 * The messages between a secure client, a secure server and an attacker in between. `ask` carries a request, and
 * `token` passes a user's access token to a node that is to act for that user.
 *
 * Every node has one key pair, identified by the node's name. No node can sign as another, or decrypt a `Sealed` body
 * that is meant for another. A request is either encrypted on its own (as in JWE, RFC 7516), or sent over a connection
 * as in TLS 1.3 (RFC 8446, sections 2 and 5.3): a hello, a certificate with a proof, then encrypted and numbered
 * records. The numbering stops replays, but encryption alone does not, as with TLS early data (section 8). Without a
 * connection, the server has to check the request's `nonce`.
 *
 * Despite its name, `conn` is the operation's id, which ties a request to its handshake and reply, and is not secret.
 * The name stays because traces and scripts see it. A connection's id is `SecureRequestBody.session`.
 */
export type SecurityMessage =
  | { readonly t: 'hello'; readonly conn: RequestId; readonly name: string; readonly nonce: number }
  | { readonly t: 'certificate'; readonly conn: RequestId; readonly proof: Signed<IdentityProofPayload> }
  | { readonly t: 'ask'; readonly conn: RequestId; readonly body: SecureRequestBody | Sealed<SecureRequestBody> }
  | { readonly t: 'reply'; readonly conn: RequestId; readonly body: ReplyBody | Sealed<Signed<ReplyBody>> }
  | { readonly t: 'token'; readonly conn: RequestId; readonly token: Signed<AccessToken> }

/** A client's first message on a connection: the service that it expects, and a nonce for the server to sign. */
export type HelloMessage = Extract<SecurityMessage, { t: 'hello' }>
/** The reply to a hello, with the server's signed proof of its identity. */
export type CertificateMessage = Extract<SecurityMessage, { t: 'certificate' }>
/** The `ask` message. It holds a `SecureRequestBody`, plain or encrypted, which holds a `PlainRequest`. */
export type SecureRequestMessage = Extract<SecurityMessage, { t: 'ask' }>
/**
 * The service's reply to a request. If the request was encrypted, the reply is signed and encrypted. A refusal is sent
 * in plaintext, however, if the request could not be decrypted or had the wrong sequence number.
 */
export type SecureReplyMessage = Extract<SecurityMessage, { t: 'reply' }>

/**
 * An access token (RFC 9068). Its signer allows the bearer to access the data of `user` at the service named in `to`.
 * The token expires at `untilUs`.
 */
export type AccessToken = { readonly user: string; readonly to: string; readonly untilUs: number }

/**
 * A client's operation before any signing or encryption, with the fields that a server needs to authorise it and to
 * detect a replay attack.
 */
export type PlainRequest = {
  readonly op: RequestId
  readonly kind: OperationKind
  readonly key: string
  readonly input: Json
  /** The node that the request claims to come from. */
  readonly as: NodeId
  /** The name of the intended service, so that a signed request cannot be used at another one. */
  readonly to: string
  /** When the request was made, in microseconds on the caller's clock. */
  readonly stampUs: number
  /** Unique to this request, such as `alice:3`, so that a server can recognise a replay. */
  readonly nonce: string
  /** Authorises access to one user's data. The request's key is that user's name. */
  readonly token?: Signed<AccessToken>
}

/** The body of a `SecureRequestMessage`, before any encryption. */
export type SecureRequestBody = {
  readonly request: PlainRequest | Signed<PlainRequest>
  /**
   * If the request is encrypted, the server encrypts its reply for this node. It is the client, or an attacker that has
   * encrypted the request itself.
   */
  readonly replyTo: NodeId
  /** The connection's id, which the server assigned in the handshake. Null if the request uses no connection. */
  readonly session: string | null
  /**
   * The TLS record sequence number. The server accepts each number only once per connection, which stops replays.
   * Senders always use 1, because each request gets a connection of its own.
   */
  readonly record: number
}

/** The server's answer to a `PlainRequest`, before any signing or encryption. A `SecureReplyMessage` carries it. */
export type PlainResult =
  | { readonly outcome: 'ok'; readonly output: Json }
  | { readonly outcome: 'fail'; readonly reason: string }
type ReplyBody = { readonly op: RequestId; readonly result: PlainResult }

/**
 * How a request travels. `none`: in plaintext. `box` (NaCl's word): encrypted on its own, with the recipient's public
 * key. `connection`: encrypted over a TLS-like connection.
 */
export const encryptionModes = ['none', 'box', 'connection'] as const

/** Whether a message's body is encrypted, that is, a `Sealed` value with its ciphertext in `box`. */
export const isEncrypted = <B extends object>(body: B): body is Extract<B, { readonly box: string }> => 'box' in body

/** Whether a request carries a signature. The signature is not verified. */
export const isSigned = (request: PlainRequest | Signed<PlainRequest>): request is Signed<PlainRequest> =>
  'tag' in request

/** Strips a request's signature, if it has one, without verifying it. */
export const withoutSignature = (request: PlainRequest | Signed<PlainRequest>): PlainRequest =>
  isSigned(request) ? request.payload : request

const describeRequest = ({ conn, body }: SecureRequestMessage): MessageInfo => {
  if (isEncrypted(body)) {
    const readers = `for ${body.readers.join(', ')}`
    return messageInfo(`box ${readers}`, 'request', body.box.length / 2, conn, readers)
  }
  const request = withoutSignature(body.request)
  const [signedSuffix, signatureBytes] = isSigned(body.request) ? [', signed', 64] : ['', 0]
  const bytes = 40 + signatureBytes + simulatedJsonBytes(request.input)
  const word = request.input === null ? undefined : `${request.kind} ${String(request.input)}`
  return messageInfo(`${request.as}: ${formatCall(request)}${signedSuffix}`, 'request', bytes, conn, word)
}

const describeReply = ({ conn, body }: SecureReplyMessage): MessageInfo => {
  if (isEncrypted(body))
    return messageInfo(`answer in a box for ${body.readers.join(', ')}`, 'reply', body.box.length / 2, conn)
  const { result } = body
  return messageInfo(result.outcome === 'ok' ? formatOk(result.output) : `no: ${result.reason}`, 'reply', 16, conn)
}

/** Gives a message its label, category of traffic and size. An encrypted body shows only who can decrypt it. */
export const describeSecureMessage = (m: SecurityMessage): MessageInfo => {
  switch (m.t) {
    case 'hello':
      return messageInfo(`hello, ${m.name}?`, 'control', 200, m.conn, `${m.name}?`)
    case 'certificate': {
      const { signer, payload } = m.proof
      return messageInfo(
        `certificate ${payload.name}, key of ${signer}`,
        'control',
        2000,
        m.conn,
        `I am ${payload.name}`,
      )
    }
    case 'ask':
      return describeRequest(m)
    case 'reply':
      return describeReply(m)
    case 'token':
      return messageInfo(`access token of ${m.token.payload.user}`, 'control', 800, m.conn, 'token')
  }
}
