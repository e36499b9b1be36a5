import type { NodeId } from '../../kernel/ids.ts'
import type { Outbox, ProtocolState } from '../../kernel/protocol.ts'
import type { Call } from '../shared/call.ts'
import type { UnreplicatedStore } from '../shared/execute-unreplicated.ts'
import type { CaRotationProgress, NeighbourRoots } from './certificate-rotation.ts'
import type { OrganisationMessage } from './messages.ts'
import type { OrganisationConfig } from './organisation-config.ts'

/** A call that an organisation's service is handling. */
export type OrganisationCall = {
  readonly from: NodeId
  /** The number of the TLS handshake in which an upstream organisation sent the call; null for a client's call. */
  readonly handshake: number | null
  readonly call: Call
  isSentDownstream: boolean
}
export type OrganisationDisk = UnreplicatedStore & {
  rotation: CaRotationProgress
  /**
   * The number of TLS handshakes that this node has started. It is on disk so that no number is reused after a crash.
   */
  handshakes: number
}
export type OrganisationMemory = {
  readonly self: NodeId
  config: OrganisationConfig
  // What this node's clock read at the latest event, because `view` has no clock.
  nowUs: number
  /** The calls being forwarded, by the number of their handshake with the downstream organisation. */
  pendingCalls: { [n: string]: OrganisationCall }
  /**
   * For each caller, the number of its latest handshake, and the handshakes that are still waiting for its certificate.
   */
  inbound: { [node: string]: { last: number; waiting: number[] } }
  neighbours: NeighbourRoots
  /** The outcomes of recent calls, for the organisation's error dashboard. */
  results: { atUs: number; ok: boolean }[]
  // The tickets that other organisations have open with this one's support team. `workedH` is the number of working
  // hours spent on each so far.
  tickets: { readonly from: NodeId; readonly sinceUs: number; workedH: number }[]
  /**
   * Whether a resolved ticket has undone the changed setting that refuses writes (`newDefaultH`). It is undone for all
   * callers.
   */
  isWriteRefusalLifted: boolean
}
/**
 * `hour` fires on every full hour, to advance the root CA rotation and work on support tickets. `wait:<n>` gives up on
 * the reply to the call forwarded in handshake `n`.
 */
export type OrganisationTimer = 'hour' | `wait:${string}`
export type OrganisationState = ProtocolState<OrganisationDisk, OrganisationMemory>
export type OrganisationOutbox = Outbox<OrganisationMessage, OrganisationTimer>
