import { assertNever } from '../../kernel/assert-never.ts'
import type { NodeId, RequestId } from '../../kernel/ids.ts'
import type { MessageInfo } from '../../kernel/protocol.ts'
import {
  type DigestsMessage,
  describeAntiEntropy,
  type ExchangeMessage,
  itemBytes,
  type KeyedItems,
  totalItemBytes,
} from '../shared/anti-entropy.ts'
import type { Call, CallReply } from '../shared/call.ts'
import { describeCallOrReply, formatScalar, messageInfo } from '../shared/call-message.ts'
import { type VersionedItem, visibleValue } from '../shared/versioned-item.ts'

/** Asks a node to store an item. */
export type StoreRequest = {
  readonly t: 'store'
  /**
   * Echoed in the acknowledgement: the id of the coordinator's request, `repair` for read repair, or `hint <digest>`
   * for hinted handoff.
   */
  readonly id: string
  /**
   * The replica that the item is meant for. If that is not the receiver, the receiver keeps the item for hinted
   * handoff.
   */
  readonly slot: NodeId
  readonly key: string
  readonly item: VersionedItem
  /** The client's operation; null for read repair and hinted handoff. */
  readonly op: RequestId | null
}
/** Acknowledges a `StoreRequest`. */
export type StoreReply = Omit<StoreRequest, 't' | 'item'> & { readonly t: 'stored' }

/** Asks a node for its copy of a key. `id` is the id of the coordinator's request. */
export type FetchRequest = {
  readonly t: 'fetch'
  readonly id: string
  /** The replica whose copy is wanted: the receiver, or the replica whose place it takes in a sloppy quorum. */
  readonly slot: NodeId
  readonly key: string
  readonly op: RequestId
}
/** Answers a `FetchRequest`. `item` is null if the node has no version of the key. */
export type FetchReply = Omit<FetchRequest, 't'> & { readonly t: 'fetched'; readonly item: VersionedItem | null }

/** Sent by a node that has lost its disk, to ask another node for all its items. */
type StateTransferRequest = { readonly t: 'copy' }
/**
 * The reply to a node that has lost its disk. `items` holds the sender's own items, followed by those that it keeps for
 * hinted handoff to that node.
 */
export type StateTransferReply = { readonly t: 'copied'; readonly items: KeyedItems }

type Ping = { readonly t: 'ping' | 'pong' }

export type QuorumMessage =
  | Call
  | CallReply
  | StoreRequest
  | StoreReply
  | FetchRequest
  | FetchReply
  | DigestsMessage
  | ExchangeMessage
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
      return describeAntiEntropy(m)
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
