import type { Json } from '../../kernel/json.ts'
import type { ProtocolState } from '../../kernel/protocol.ts'
import type { MessageRecord } from '../../kernel/trace.ts'

/**
 * A message in the model checker, reduced to its content and endpoints. Sending the same content over the same link
 * twice gives the same `SearchMessage`. `from` and `to` are indexes into the spec's nodes.
 */
export interface SearchMessage {
  /** The message as detectors see it. Sends are not tracked, so its `id`, `sentUs` and `sentAt` are placeholders. */
  readonly record: MessageRecord
  readonly content: Json
  readonly from: number
  readonly to: number
}

/** The state of one node between two events. */
export interface NodeLocalState {
  /** Null while the node is down. Its disk then survives in `durable`. */
  readonly state: ProtocolState<Json, Json> | null
  /**
   * The disk contents that would survive a crash. Null for a running node whose syncs take no time, because its entire
   * disk survives.
   */
  readonly durable: Json
  /** The names of the node's pending timers, sorted. */
  readonly timers: readonly string[]
  /** A snapshot of the disk for each unfinished sync (fsync), oldest first. */
  readonly syncs: readonly Json[]
  /** How many payloads the node has encrypted (`Outbox.seal`). The count makes each ciphertext unique, like a nonce. */
  readonly sealCount: number
}
