import type { NodeId } from '../../kernel/ids.ts'
import type { Outbox, ProtocolState } from '../../kernel/protocol.ts'
import type { Call } from '../shared/call.ts'
import type { UnreplicatedStore } from '../shared/execute-unreplicated.ts'
import type { CaRotationProgress, RootCasByPeer } from './certificate-rotation.ts'
import type { CompanyServiceConfig } from './company-service-config.ts'
import type { InterCompanyMessage } from './messages.ts'

/** A call that a company's service has received and not yet replied to. */
export type InboundServiceCall = {
  readonly from: NodeId
  /** The calling service's sequence number for this call's TLS handshake; null for a client, which uses no TLS. */
  readonly handshakeNumber: number | null
  readonly call: Call
  isSentDownstream: boolean
}
/** The durable state of one company's service, which calls other companies over TLS and rotates its root CA. */
export type CompanyServiceDisk = UnreplicatedStore & {
  rotation: CaRotationProgress
  /** Numbers the TLS handshakes that this node starts. It is on disk so that no number is reused after a crash. */
  lastHandshakeNumber: number
}
/** The volatile state of one company's service: its calls over mutual TLS, error rate and support tickets. */
export type CompanyServiceMemory = {
  readonly self: NodeId
  config: CompanyServiceConfig
  // This node's clock reading at the latest event, for display.
  nowUs: number
  /** The calls being forwarded to the next service. Each has its own TLS handshake, whose number is the key. */
  pendingCalls: { [n: string]: InboundServiceCall }
  /** By caller: its highest TLS handshake number, and the handshakes in which its certificate has yet to arrive. */
  inboundHandshakes: { [node: string]: { last: number; waiting: number[] } }
  peerRootCas: RootCasByPeer
  /** The outcomes of recent calls, from which the service's error rate is computed. */
  results: { atUs: number; ok: boolean }[]
  // The open tickets in which customers ask the company's support to revert its breaking change.
  tickets: { readonly from: NodeId; readonly sinceUs: number; workingHoursSpent: number }[]
  /** Whether support has reverted, for all callers, the change that makes the service refuse writes. */
  isBreakingChangeReverted: boolean
}
/**
 * `hour` fires on every full hour, to advance the root CA rotation and work on support tickets. `wait:<n>` is the reply
 * timeout of a forwarded call, where `n` is the number of that call's TLS handshake.
 */
export type CompanyServiceTimer = 'hour' | `wait:${string}`
export type CompanyServiceState = ProtocolState<CompanyServiceDisk, CompanyServiceMemory>
export type CompanyServiceOutbox = Outbox<InterCompanyMessage, CompanyServiceTimer>
