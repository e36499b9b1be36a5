import { lookup } from '../../kernel/lookup.ts'
import type { MessageInfo, Outbox, TimerRange } from '../../kernel/protocol.ts'
import { jsonBytes, messageInfo } from './call-message.ts'
import { itemDigest, type VersionedItem } from './versioned-item.ts'

// This file implements anti-entropy: two nodes compare their data and exchange the items that differ. This repairs
// whatever lost messages, crashes and partitions have left inconsistent. Demers et al., "Epidemic Algorithms for
// Replicated Database Maintenance", PODC 1987. As in Dynamo (section 4.7), the nodes compare digests instead of full
// items. Here there is simply one digest per key, without Dynamo's Merkle trees.

type ItemsByKey = { readonly [key: string]: VersionedItem }
type DigestsByKey = { readonly [key: string]: string }

/**
 * A node's items for some keys, as sent in a message. An item is a key's current versions with their causal context.
 */
export type KeyedItems = readonly { readonly key: string; readonly item: VersionedItem }[]

/** Starts a round of anti-entropy with the digest of each of the sender's items. */
export type DigestsMessage = { readonly t: 'digests'; readonly digests: DigestsByKey }
/** The sender's items for the keys that differ. `want` lists the keys for which the receiver should send its own. */
export type ExchangeMessage = { readonly t: 'exchange'; readonly items: KeyedItems; readonly want: readonly string[] }

/** For each key, a string by which two nodes can tell whether their items differ. */
export const digestsOf = (items: ItemsByKey): DigestsByKey =>
  Object.fromEntries(Object.entries(items).map(([key, item]) => [key, itemDigest(item)]))

/** Looks up the item for each key, skipping keys that have none. */
export const selectItems = (items: ItemsByKey, keys: readonly string[]): KeyedItems =>
  keys.flatMap(key => {
    const item = Object.hasOwn(items, key) ? items[key] : undefined
    return item === undefined ? [] : [{ key, item }]
  })

/**
 * The reply to a peer's digests: this node's items for the keys that differ, and a request for the peer's. Null if no
 * key differs. `localDigests` covers those of this node's `items` that are to be compared.
 */
export const createExchange = (
  items: ItemsByKey,
  localDigests: DigestsByKey,
  { digests }: DigestsMessage,
): ExchangeMessage | null => {
  const keys = [...new Set([...Object.keys(localDigests), ...Object.keys(digests)])].sort()
  const differingKeys = keys.filter(key => lookup(localDigests, key) !== lookup(digests, key))
  if (differingKeys.length === 0) return null
  return {
    t: 'exchange',
    items: selectItems(items, differingKeys),
    want: differingKeys.filter(key => lookup(digests, key) !== undefined),
  }
}

/**
 * The timer range for the next round of anti-entropy: `intervalMs` with 10% jitter either way, so that nodes do not
 * synchronise.
 */
const jitteredInterval = (intervalMs: number): TimerRange => ({
  minUs: Math.round(intervalMs * 900),
  maxUs: Math.round(intervalMs * 1100),
})

const VERSION_HEADER_BYTES = 24

/** The size of an item on the wire: the value and a fixed header for each of its versions. */
export const itemBytes = (item: VersionedItem | null): number =>
  (item?.versions ?? []).reduce((sum, { value }) => sum + VERSION_HEADER_BYTES + jsonBytes(value), 0)

/** The size of these items on the wire, not counting their keys. */
export const totalItemBytes = (items: KeyedItems): number => items.reduce((sum, { item }) => sum + itemBytes(item), 0)

/** A message's label, purpose and size, for the network and the stage. A digest counts as 16 bytes. */
export const describeAntiEntropy = (m: DigestsMessage | ExchangeMessage): MessageInfo => {
  if (m.t === 'exchange') return messageInfo(`exchange +${m.items.length}`, 'repair', totalItemBytes(m.items))
  const count = Object.keys(m.digests).length
  return messageInfo(`digests of ${count}`, 'repair', 16 * count)
}

/** Sets the `gossip` timer for the next round of anti-entropy, or cancels it if `antiEntropyMs` is 0. */
export const armAntiEntropyTimer = (
  { antiEntropyMs }: { readonly antiEntropyMs: number },
  out: Outbox<never, 'gossip'>,
): void => {
  if (antiEntropyMs > 0) out.setTimer('gossip', jitteredInterval(antiEntropyMs))
  else out.cancelTimer('gossip')
}
