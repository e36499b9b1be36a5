import type { NodeId } from '../../kernel/ids.ts'
import type { Outbox, ProtocolState } from '../../kernel/protocol.ts'
import type { Call } from '../shared/call.ts'
import type { UnreplicatedStore } from '../shared/unreplicated-store.ts'
import type { CaRotationProgress, RootCasByPeer } from './certificate-rotation.ts'
import type { CompanyServiceConfig } from './company-service-config.ts'
import type { InterCompanyMessage } from './messages.ts'

/**
 * A call that this node has received and not yet replied to. The node simulates one service in a chain, so it may
 * forward the call to the next service (`isSentDownstream`).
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
/**
 * The durable state of a node that simulates one company's online service: its data, its progress in replacing a root
 * CA, and its count of TLS handshakes.
 */
export type CompanyServiceDisk = UnreplicatedStore & {
  rotation: CaRotationProgress
  /** Numbers the TLS handshakes that this node starts. It is on disk so that no number is reused after a crash. */
  lastHandshakeNumber: number
}
/**
 * The volatile state of a node that simulates one company's online service. A request passes through a chain of such
 * services, which call each other over mutual TLS. Each is run by a different company, with its own error dashboard and
 * support desk.
 */
export type CompanyServiceMemory = {
  readonly self: NodeId
  config: CompanyServiceConfig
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
  peerRootCas: RootCasByPeer
  /** The outcomes of recent calls, from which the service's error rate is computed. */
  results: { atUs: number; ok: boolean }[]
  // The open tickets in which customers ask the company's support to revert its breaking change.
  tickets: { readonly from: NodeId; readonly sinceUs: number; workingHoursSpent: number }[]
  /**
   * Whether the service accepts writes again, from all callers, because a customer's ticket has got its owner to revert
   * a breaking change.
   */
  isBreakingChangeReverted: boolean
}
/**
 * The timers of a node that simulates a company and its online service.
 * - `hour` fires once per simulated second, which stands for an hour. The company's staff then advance the root CA
 *   rotation and work on support tickets.
 * - `wait:<n>` is the reply timeout of a forwarded call. `n` is the number of that call's TLS handshake.
 */
export type CompanyServiceTimer = 'hour' | `wait:${string}`
/** The state of one service in a chain of services that different companies run. */
export type CompanyServiceState = ProtocolState<CompanyServiceDisk, CompanyServiceMemory>
export type CompanyServiceOutbox = Outbox<InterCompanyMessage, CompanyServiceTimer>
