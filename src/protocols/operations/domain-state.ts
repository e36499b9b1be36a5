import type { NodeId } from '../../kernel/ids.ts'
import type { Outbox, ProtocolState } from '../../kernel/protocol.ts'
import type { Call } from '../shared/call.ts'
import type { UnreplicatedStore } from '../shared/execute-unreplicated.ts'
import type { NeighbourRoots, RotationProgress } from './certificate-rotation.ts'
import type { DomainConfig } from './domain-config.ts'
import type { DomainMessage } from './messages.ts'

/** A call that this domain is handling. */
export type DomainCall = {
  readonly from: NodeId
  /** The number of the handshake in which an upstream domain sent the call; null for a client's call. */
  readonly handshake: number | null
  readonly call: Call
  /** Whether the call has been forwarded to the downstream domain. */
  sent: boolean
}
export type DomainDisk = UnreplicatedStore & {
  rotation: RotationProgress
  /** The number of handshakes that this domain has started. It is on disk so that no number is reused after a crash. */
  handshakes: number
}
export type DomainMemory = {
  readonly self: NodeId
  config: DomainConfig
  // What this node's clock read at the latest event, because `view` has no clock.
  nowUs: number
  /** Calls being forwarded, by the number of their handshake with the downstream domain. */
  tasks: { [n: string]: DomainCall }
  /**
   * For each caller, the number of its latest handshake, and the handshakes that are still waiting for its certificate.
   */
  inbound: { [node: string]: { last: number; waiting: number[] } }
  neighbours: NeighbourRoots
  /** The outcomes of recent calls, for the dashboard. */
  results: { atUs: number; ok: boolean }[]
  // Open support tickets. `workedH` is the number of working hours spent on each so far.
  tickets: { readonly from: NodeId; readonly sinceUs: number; workedH: number }[]
  /** Whether support has lifted the new default. Once any ticket is resolved, this holds for all callers. */
  exempt: boolean
}
/** `hour` starts the hourly work. `wait:` ends in a handshake's number, and gives up waiting for that call's reply. */
export type DomainTimer = 'hour' | `wait:${string}`
export type DomainState = ProtocolState<DomainDisk, DomainMemory>
export type DomainOutbox = Outbox<DomainMessage, DomainTimer>
