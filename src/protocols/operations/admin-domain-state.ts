/**
 * The state of an administrative domain (`domain` in lab files): one company, with its service and its support desk. A
 * request passes through a chain of such services, which call each other over mutual TLS.
 */

import type { NodeId } from '../../kernel/ids.ts'
import type { Outbox, ProtocolState } from '../../kernel/protocol.ts'
import type { Call } from '../shared/call.ts'
import type { UnreplicatedStore } from '../shared/unreplicated-store.ts'
import type { AdministrativeDomainConfig } from './admin-domain-config.ts'
import type { CaRotationProgress, TlsRootsByPeer } from './certificate-rotation.ts'
import type { AdministrativeDomainMessage } from './messages.ts'

/**
 * A call that this service has received and not yet replied to. It may have forwarded the call to the next service in
 * the chain (`isSentDownstream`).
 */
export type InboundServiceCall = {
  readonly from: NodeId
  /**
   * The id of the TLS handshake over which this call arrived. The calling service numbers its handshakes 1, 2, 3 and so
   * on. Null if the caller is a client, because clients use no TLS.
   */
  readonly handshakeNumber: number | null
  readonly call: Call
  isSentDownstream: boolean
}
/** The disk of a node that simulates one administrative domain, that is, one company and the service that it runs. */
export type AdministrativeDomainDisk = UnreplicatedStore & {
  /** How far the service has got with replacing the root certificate authority (CA) of its TLS certificates. */
  rotation: CaRotationProgress
  /** Numbers the TLS handshakes that this node starts. It is on disk so that no number is reused after a crash. */
  lastHandshakeNumber: number
}
/**
 * The memory of a node that simulates one administrative domain, that is, one company. The one node plays both the
 * company's service, which handles calls over TLS, and its support desk, which handles tickets.
 */
export type AdministrativeDomainMemory = {
  readonly self: NodeId
  config: AdministrativeDomainConfig
  // This node's clock reading at the latest event, for display.
  nowUs: number
  /** The calls that are being forwarded to the next service, keyed by the number of each call's TLS handshake. */
  pendingCalls: { [n: string]: InboundServiceCall }
  /**
   * The TLS handshakes that other services have started with this one, keyed by the caller. `last` is the caller's
   * highest handshake number, which is kept so that a duplicate or late `client-hello` is ignored. `waiting` lists the
   * handshakes in which the caller's certificate has yet to arrive.
   */
  inboundHandshakes: { [node: string]: { last: number; waiting: number[] } }
  /** What TLS handshakes have revealed about each peer's root CAs. */
  peerRootCas: TlsRootsByPeer
  /** The outcomes of recent calls, from which the service's error rate is computed. */
  results: { atUs: number; ok: boolean }[]
  /**
   * The open support tickets. A lab can script a breaking change, after which the service refuses all writes. In a
   * ticket, a customer asks the company to revert that change.
   */
  tickets: { readonly from: NodeId; readonly sinceUs: number; workingHoursSpent: number }[]
  /** Whether a support ticket has been resolved, so that the service accepts writes again. */
  isBreakingChangeReverted: boolean
}
/**
 * The timers of a node that simulates one company (an administrative domain):
 * - `hour` fires every second of the run, which stands for an hour. The node then takes any step of the root CA
 *   rotation that is due, and works on support tickets.
 * - `wait:<n>` is the reply timeout of a forwarded call. `n` is the number of that call's TLS handshake.
 */
export type AdministrativeDomainTimer = 'hour' | `wait:${string}`
export type AdministrativeDomainState = ProtocolState<AdministrativeDomainDisk, AdministrativeDomainMemory>
/**
 * The outbox of the `domain` protocol, in which each node is an administrative domain: a company that runs one service
 * in a chain of services.
 */
export type AdministrativeDomainOutbox = Outbox<AdministrativeDomainMessage, AdministrativeDomainTimer>
