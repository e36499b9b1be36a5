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
   * The number of the TLS handshake that the calling service made for this call. Null if the caller is a client,
   * because clients use no TLS.
   */
  readonly handshakeNumber: number | null
  readonly call: Call
  isSentDownstream: boolean
}
/** What one company's service keeps on disk. */
export type AdministrativeDomainDisk = UnreplicatedStore & {
  rotation: CaRotationProgress
  /** Numbers the TLS handshakes that this node starts. It is on disk so that no number is reused after a crash. */
  lastHandshakeNumber: number
}
/** What one company's service and support desk keep in memory. */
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
  // The open tickets in which customers ask the company's support to revert its breaking change.
  tickets: { readonly from: NodeId; readonly sinceUs: number; workingHoursSpent: number }[]
  /** Whether the company has reverted its breaking change, which made the service refuse all writes. */
  isBreakingChangeReverted: boolean
}
/**
 * - `hour` fires once per simulated second, which stands for an hour. The company's staff then advance the root CA
 *   rotation and work on support tickets.
 * - `wait:<n>` is the reply timeout of a forwarded call. `n` is the number of that call's TLS handshake.
 */
export type AdministrativeDomainTimer = 'hour' | `wait:${string}`
export type AdministrativeDomainState = ProtocolState<AdministrativeDomainDisk, AdministrativeDomainMemory>
/** What one company's node uses to send messages and set timers. */
export type AdministrativeDomainOutbox = Outbox<AdministrativeDomainMessage, AdministrativeDomainTimer>
