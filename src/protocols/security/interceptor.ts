/**
 * A simulated attacker on the wire. All traffic between a client and a service passes through this node, because the
 * service's address points here. It is the attacker of Dolev and Yao ("On the Security of Public Key Protocols", IEEE
 * Transactions on Information Theory, 1983): it can read, store, modify, replay and forge messages, but it can neither
 * sign as another node nor decrypt a message meant for another node. What it achieves therefore depends on the
 * protocols at both ends.
 *
 * By default it forwards everything and records the latest request. With `impersonates` it is a man in the middle: it
 * replies to a hello in the service's name but with its own key, and opens its own connection to the service. A client
 * that does not verify the certificate then encrypts for the attacker.
 *
 * The learner controls it with requests to this node, of any kind. `add change N` sets the amount of the next request
 * to N, or corrupts that request if it cannot be decrypted. `add replay N` resends the latest request N times. `add
 * forge N` forges a request for N in the name of `victim`.
 */

import { assertNever } from '../../kernel/assert-never.ts'
import { numberFact, textFact } from '../../kernel/facts.ts'
import type { NodeId, RequestId } from '../../kernel/ids.ts'
import type { ClientRequest } from '../../kernel/operation.ts'
import type { NodeEvent, Outbox, Protocol, ProtocolState } from '../../kernel/protocol.ts'
import type { Signed } from '../../kernel/signature.ts'
import type { NodeView } from '../../kernel/view.ts'
import { booleanOption, type ConfigOf, defineOptions, enumOption, nodeOption, textOption } from '../options.ts'
import {
  type CertificateMessage,
  describeSecureMessage,
  encryptionModes,
  type HelloMessage,
  isSealed,
  isSigned,
  type RequestBody,
  type SecureMessage,
  type SecureReplyMessage,
  type SecureRequest,
  type SecureRequestMessage,
  unwrapRequest,
} from './messages.ts'

export const interceptorOptions = defineOptions({
  passTo: nodeOption({ default: '', doc: 'The service behind it, to which it forwards messages.' }),
  impersonates: booleanOption({ default: false, doc: 'It impersonates the service when a client opens a connection.' }),
  encryption: enumOption(encryptionModes, {
    doc: 'What the service accepts: unencrypted requests, individually encrypted requests (box), or encrypted connections.',
  }),
  signs: booleanOption({ default: false, doc: 'It signs the requests that it forges, with its own key.' }),
  victim: nodeOption({ default: '', doc: 'The user in whose name it forges requests.' }),
  account: textOption({ default: 'x', doc: 'The key for which it forges requests.' }),
})

type Config = ConfigOf<typeof interceptorOptions>
/** The state of one intercepted exchange between a client and the service. */
type Exchange = {
  readonly client: NodeId
  /**
   * The node that expects an encrypted reply, for which the attacker must re-encrypt the service's reply. Null unless
   * the attacker has decrypted the request.
   */
  encryptReplyFor: NodeId | null
}
/**
 * A request that waits for the handshake of the attacker's own connection to the service. `nonce` is the one in the
 * attacker's hello, which the service's certificate repeats.
 */
type PendingRequest = {
  readonly conn: RequestId
  readonly request: SecureRequest | Signed<SecureRequest>
  readonly nonce: number
}
type Memory = {
  readonly self: NodeId
  config: Config
  exchanges: { [conn: string]: Exchange }
  pendingRequests: PendingRequest[]
  /** The latest request as it arrived, and its plaintext, which is null if the attacker could not decrypt it. */
  lastRequest: { readonly message: SecureRequestMessage; readonly contents: RequestBody | null } | null
  /**
   * The number, such as a sum of money, that replaces the input of the next intercepted request. Null to forward that
   * request unchanged.
   */
  nextAmount: number | null
  lastNonce: number
  // How often the attacker has done each thing, keyed by the label shown on the map. `garbled` counts the requests that
  // it could not decrypt, and so corrupted blindly instead of changing them.
  counts: { changed: number; garbled: number; 'sent again': number; 'made up': number }
}
type Out = Outbox<SecureMessage, never>

/** This many exchanges are kept. A further one replaces the oldest. */
const MAX_EXCHANGES = 64

const sendToService = ({ config }: Memory, message: SecureMessage, out: Out): void => {
  if (config.passTo !== '') out.send(config.passTo, message)
}

const getOrCreateExchange = ({ exchanges }: Memory, conn: RequestId, client: NodeId): Exchange => {
  const [oldest, ...others] = Object.keys(exchanges)
  if (exchanges[conn] === undefined && oldest !== undefined && others.length + 1 >= MAX_EXCHANGES)
    delete exchanges[oldest]
  exchanges[conn] ??= { client, encryptReplyFor: null }
  return exchanges[conn]
}

/**
 * Sends a request to the service with the encryption that the service requires, and has the reply encrypted for the
 * attacker. With `encryption: connection`, this only starts the handshake, and `receiveCertificate` sends the request.
 */
const submit = (memory: Memory, conn: RequestId, request: SecureRequest | Signed<SecureRequest>, out: Out): void => {
  const { passTo, encryption } = memory.config
  if (encryption === 'connection') {
    const nonce = ++memory.lastNonce
    memory.pendingRequests.push({ conn, request, nonce })
    sendToService(memory, { t: 'hello', conn, name: passTo, nonce }, out)
    return
  }
  const contents: RequestBody = { request, replyTo: memory.self, session: null, record: 1 }
  const body = encryption === 'box' ? out.seal([passTo as NodeId], contents) : contents
  sendToService(memory, { t: 'ask', conn, body }, out)
}

const receiveHello = (memory: Memory, client: NodeId, hello: HelloMessage, out: Out): void => {
  const { conn, name, nonce } = hello
  getOrCreateExchange(memory, conn, client)
  if (!memory.config.impersonates) sendToService(memory, hello, out)
  else out.send(client, { t: 'certificate', conn, proof: out.sign({ name, nonce, session: `${memory.self}/${conn}` }) })
}

/** The request with a different amount. Any signature is left as it was, because only the signer can make a new one. */
const withAmount = (
  request: SecureRequest | Signed<SecureRequest>,
  input: number,
): SecureRequest | Signed<SecureRequest> =>
  isSigned(request) ? { ...request, payload: { ...request.payload, input } } : { ...request, input }

const receiveRequest = (memory: Memory, client: NodeId, message: SecureRequestMessage, out: Out): void => {
  const { conn, body } = message
  const exchange = getOrCreateExchange(memory, conn, client)
  const contents = isSealed(body) ? (out.open(body) ?? null) : body
  const { nextAmount, counts } = memory
  memory.lastRequest = { message, contents }
  memory.nextAmount = null
  if (nextAmount !== null) counts[contents === null ? 'garbled' : 'changed'] += 1
  if (contents === null) {
    out.note('cannot read', null)
    // The attacker cannot change a request that it cannot decrypt. If told to, it corrupts the ciphertext with an extra
    // byte instead, and the service then fails to decrypt it.
    const forwardedBody = isSealed(body) && nextAmount !== null ? { ...body, box: `${body.box}00` } : body
    sendToService(memory, { ...message, body: forwardedBody }, out)
    return
  }
  const request = nextAmount === null ? contents.request : withAmount(contents.request, nextAmount)
  const { as, input } = unwrapRequest(contents.request)
  out.note(nextAmount === null ? 'reads' : 'changes', { from: as, input, to: nextAmount })
  if (isSealed(body)) {
    exchange.encryptReplyFor = contents.replyTo
    submit(memory, conn, request, out)
  } else sendToService(memory, { ...message, body: { ...contents, request } }, out)
}

/**
 * Handles the service's certificate: completes the attacker's own handshake if it belongs to one, and otherwise
 * forwards it to the client.
 */
const receiveCertificate = (memory: Memory, certificate: CertificateMessage, out: Out): void => {
  const { conn, proof } = certificate
  const { nonce, session } = proof.payload
  const pending = memory.pendingRequests.find(candidate => candidate.conn === conn && candidate.nonce === nonce)
  if (pending === undefined) {
    const exchange = memory.exchanges[conn]
    if (exchange !== undefined) out.send(exchange.client, certificate)
    return
  }
  memory.pendingRequests = memory.pendingRequests.filter(candidate => candidate !== pending)
  const contents: RequestBody = { request: pending.request, replyTo: memory.self, session, record: 1 }
  sendToService(memory, { t: 'ask', conn, body: out.seal([proof.signer], contents) }, out)
}

const receiveReply = ({ exchanges }: Memory, reply: SecureReplyMessage, out: Out): void => {
  const exchange = exchanges[reply.conn]
  if (exchange === undefined) return
  const { client, encryptReplyFor } = exchange
  const opened = encryptReplyFor !== null && isSealed(reply.body) ? out.open(reply.body) : undefined
  if (opened === undefined || encryptReplyFor === null) out.send(client, reply)
  else out.send(client, { ...reply, body: out.seal([encryptReplyFor], out.sign(opened.payload)) })
}

/**
 * Resends the latest request `times` times, as part of the learner's operation `op`. If the service requires a
 * connection and the attacker has read the request, each copy gets a new connection. Otherwise the recorded body is
 * resent as it is.
 */
const replay = (memory: Memory, op: RequestId, times: number, out: Out): void => {
  const { lastRequest, config, counts } = memory
  if (lastRequest === null) return
  const { message, contents } = lastRequest
  for (let k = 0; k < times; k += 1) {
    counts['sent again'] += 1
    if (contents !== null && config.encryption === 'connection') submit(memory, op, contents.request, out)
    else sendToService(memory, { ...message, conn: op }, out)
  }
}

const forge = (memory: Memory, op: RequestId, amount: number, now: number, out: Out): void => {
  const { account, victim, passTo, signs } = memory.config
  memory.counts['made up'] += 1
  const nonce = `${memory.self}:${++memory.lastNonce}`
  const to = { as: victim as NodeId, to: passTo }
  const request: SecureRequest = { op, kind: 'add', key: account, input: amount, ...to, stampUs: now, nonce }
  submit(memory, op, signs ? out.sign(request) : request, out)
}

/** Carries out the attack that the learner has asked for: `change`, `forge` or `replay`. */
const handleCommand = (memory: Memory, { id, key, input }: ClientRequest, now: number, out: Out): void => {
  // Some kinds of requests carry a number as text.
  const amount = Number(input ?? 1) || 1
  let error: string | null = null
  if (key === 'change') memory.nextAmount = amount
  else if (key === 'forge') forge(memory, id, amount, now, out)
  else if (key !== 'replay') error = 'it knows add change, add replay and add forge'
  else if (memory.lastRequest === null) error = 'nothing has passed yet'
  else replay(memory, id, amount, out)
  out.complete(id, error === null ? { outcome: 'ok', output: null } : { outcome: 'fail', reason: error })
}

const receive = (memory: Memory, from: NodeId, message: SecureMessage, out: Out): void => {
  switch (message.t) {
    case 'hello':
      receiveHello(memory, from, message, out)
      break
    case 'ask':
      receiveRequest(memory, from, message, out)
      break
    case 'certificate':
      receiveCertificate(memory, message, out)
      break
    case 'reply':
      receiveReply(memory, message, out)
      break
    case 'token':
      sendToService(memory, message, out)
      break
    default:
      assertNever(message)
  }
}

const on = (
  { memory }: ProtocolState<null, Memory>,
  event: NodeEvent<SecureMessage, never, Partial<Config>>,
  out: Out,
): void => {
  switch (event.type) {
    case 'message':
      receive(memory, event.from, event.message, out)
      break
    case 'request':
      handleCommand(memory, event.request, event.now, out)
      break
    case 'configured':
      memory.config = interceptorOptions.withDefaults(event.config)
      break
    case 'timer':
    case 'started':
    case 'synced':
      break
    default:
      assertNever(event)
  }
}

/**
 * Summarises what the attacker has read of the latest request: `kiosk=100 signed` for a signed request with the key
 * `kiosk` and the input 100, or `a box` for one that it could not decrypt.
 */
const describeLastRequest = ({ lastRequest }: Memory): string => {
  if (lastRequest === null) return 'nothing yet'
  if (lastRequest.contents === null) return 'a box'
  const { request } = lastRequest.contents
  const { kind, key, input } = unwrapRequest(request)
  const text = input === null ? `${kind} ${key}` : `${key}=${JSON.stringify(input)}`
  return isSigned(request) ? `${text} signed` : text
}

const view = ({ memory }: ProtocolState<null, Memory>): NodeView => ({
  role: 'attacker',
  values: {},
  facts: [
    ...(memory.nextAmount === null ? [] : [{ label: 'next', value: `becomes ${memory.nextAmount}` }]),
    textFact('reads', describeLastRequest(memory)),
    ...Object.entries(memory.counts).flatMap(([label, count]) => (count > 0 ? [numberFact(label, count)] : [])),
  ],
})

/**
 * A simulated attacker between a client and a service, which reads, changes, replays and forges requests.
 * `interceptorOptions` has the details.
 */
export const interceptor: Protocol<null, Memory, SecureMessage, never, Partial<Config>> = {
  name: 'interceptor',
  revision: 2,
  noteSentences: {
    reads: '{node} reads it: {input}',
    changes: '{node} changes {input} to {to}',
    'cannot read': '{node} cannot read it',
  },
  boot: (self, _peers, _disk, config) => ({
    disk: null,
    memory: {
      self,
      config: interceptorOptions.withDefaults(config),
      exchanges: {},
      pendingRequests: [],
      lastRequest: null,
      nextAmount: null,
      lastNonce: 0,
      counts: { changed: 0, garbled: 0, 'sent again': 0, 'made up': 0 },
    },
  }),
  on,
  view,
  describe: describeSecureMessage,
}
