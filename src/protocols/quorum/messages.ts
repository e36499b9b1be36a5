import { assertNever } from '../../kernel/assert-never.ts'
import type { NodeId, RequestId } from '../../kernel/ids.ts'
import type { MessageInfo } from '../../kernel/protocol.ts'
import {
  type AntiEntropyExchange,
  type DigestsMessage,
  describeAntiEntropyMessage,
  itemBytes,
  type KeysWithVersions,
  totalItemBytes,
} from '../shared/anti-entropy.ts'
import type { Call, CallReply } from '../shared/call.ts'
import { describeCallOrReply, formatScalar, messageInfo } from '../shared/call-message.ts'
import { type VersionedItem, visibleValue } from '../shared/versioned-item.ts'

/** Asks a node to store versions of a key, as one of the key's replicas or in place of the replica named in `slot`. */
export type StoreRequest = {
  readonly t: 'store'
  /**
   * Echoed in the acknowledgement: the id of the coordinator's request, `repair` for read repair, or `hint <digest>`
   * for hinted handoff.
   */
  readonly id: string
  /**
   * Which of the key's N replica slots the write fills, named by the replica that owns it. If the receiver is another
   * node, it keeps the write for hinted handoff to that replica.
   */
  readonly slot: NodeId
  readonly key: string
  readonly item: VersionedItem
  /** The client's operation; null for read repair and hinted handoff. */
  readonly op: RequestId | null
}
export type StoreReply = Omit<StoreRequest, 't' | 'item'> & { readonly t: 'stored' }

/** Asks a node for its versions of a key, as one of the key's replicas or in place of the replica named in `slot`. */
export type FetchRequest = {
  readonly t: 'fetch'
  /** The id of the coordinator's request. Each attempt of the client's operation `op` has its own. */
  readonly id: string
  /** The replica that owns the slot (one of the key's N). In a sloppy quorum, the receiver may be standing in. */
  readonly slot: NodeId
  readonly key: string
  readonly op: RequestId
}
/** Answers a `FetchRequest`. `item` is null if the node has no version of the key. */
export type FetchReply = Omit<FetchRequest, 't'> & { readonly t: 'fetched'; readonly item: VersionedItem | null }

/** Sent by a node that has lost its disk, to ask another node for all its data. */
type StateTransferRequest = { readonly t: 'copy' }
/**
 * The reply to a `copy` request: all the sender's own data, then the writes that it holds as hints for the receiver.
 */
export type StateTransferReply = { readonly t: 'copied'; readonly items: KeysWithVersions }

type Ping = { readonly t: 'ping' | 'pong' }

export type QuorumMessage =
  | Call
  | CallReply
  | StoreRequest
  | StoreReply
  | FetchRequest
  | FetchReply
  | DigestsMessage
  | AntiEntropyExchange
  | StateTransferRequest
  | StateTransferReply
  | Ping

/** Gives a message its label on the screen, its category of traffic and its size in bytes. */
export const describeQuorumMessage = (m: QuorumMessage): MessageInfo => {
  switch (m.t) {
    case 'call':
    case 'answer':
      return describeCallOrReply(m)
    case 'store': {
      const value = visibleValue(m.item)
      const label = `store ${m.key}=${JSON.stringify(value)} for ${m.slot}`
      if (m.op !== null) return messageInfo(label, 'replicate', itemBytes(m.item), m.op)
      if (!m.id.startsWith('hint')) return messageInfo(label, 'repair', itemBytes(m.item))
      return messageInfo(`handoff ${label}`, 'repair', itemBytes(m.item), null, formatScalar(value))
    }
    case 'stored':
      return messageInfo(`stored ${m.key}`, 'acknowledge', 0, m.op)
    case 'fetch':
      return messageInfo(`fetch ${m.key}`, 'request', 0, m.op)
    case 'fetched':
      return messageInfo(`${m.key}=${JSON.stringify(visibleValue(m.item))}`, 'reply', itemBytes(m.item), m.op)
    case 'digests':
    case 'exchange':
      return describeAntiEntropyMessage(m)
    case 'copied':
      return messageInfo(`copied +${m.items.length}`, 'repair', totalItemBytes(m.items))
    case 'copy':
      return messageInfo('copy', 'repair')
    case 'ping':
    case 'pong':
      return messageInfo(m.t, 'heartbeat')
    default:
      return assertNever(m)
  }
}
