import { lookup } from '../../kernel/lookup.ts'
import type { MessageInfo, TimerRange } from '../../kernel/protocol.ts'
import { jsonBytes, messageInfo } from './call-message.ts'
import { digestOf, type Item } from './versioned-item.ts'

// Anti-entropy: two nodes compare what they hold, and each gives the other what differs. It mends whatever messages, crashes and cuts have
// left undone. Demers et al., "Epidemic Algorithms for Replicated Database Maintenance", PODC 1987; digests stand for the copies, as in
// Dynamo (section 4.7), which arranges them in Merkle trees.

type Copies = { readonly [key: string]: Item }
type DigestsByKey = { readonly [key: string]: string }

/** What a node holds of some keys. */
export type Items = readonly { readonly key: string; readonly item: Item }[]

/** What I hold, as digests. */
export type Digests = { readonly t: 'digests'; readonly digests: DigestsByKey }
/** What I hold of the keys where we differ, and the keys of which I want yours. */
export type Exchange = { readonly t: 'exchange'; readonly items: Items; readonly want: readonly string[] }

export const digestsOf = (copies: Copies): DigestsByKey =>
  Object.fromEntries(Object.entries(copies).map(([key, item]) => [key, digestOf(item)]))

export const itemsOf = (copies: Copies, keys: readonly string[]): Items =>
  keys.flatMap(key => {
    const item = Object.hasOwn(copies, key) ? copies[key] : undefined
    return item === undefined ? [] : [{ key, item }]
  })

/** The answer to digests; null where both hold the same. */
export const exchangeFor = (copies: Copies, mine: DigestsByKey, { digests }: Digests): Exchange | null => {
  const keys = [...new Set([...Object.keys(mine), ...Object.keys(digests)])].sort()
  const differ = keys.filter(key => lookup(mine, key) !== lookup(digests, key))
  if (differ.length === 0) return null
  return {
    t: 'exchange',
    items: itemsOf(copies, differ),
    want: differ.filter(key => lookup(digests, key) !== undefined),
  }
}

/** The pause before the next round: a tenth more or less, so that nodes do not fall into step. */
export const untilNextRound = (everyMs: number): TimerRange => ({
  minUs: Math.round(everyMs * 900),
  maxUs: Math.round(everyMs * 1100),
})

const versionBytes = 24

export const itemBytes = (item: Item | null): number =>
  (item?.versions ?? []).reduce((sum, { value }) => sum + versionBytes + jsonBytes(value), 0)

export const itemsBytes = (items: Items): number => items.reduce((sum, { item }) => sum + itemBytes(item), 0)

export const describeAntiEntropy = (m: Digests | Exchange): MessageInfo => {
  if (m.t === 'exchange') return messageInfo(`exchange +${m.items.length}`, 'repair', itemsBytes(m.items))
  const count = Object.keys(m.digests).length
  return messageInfo(`digests of ${count}`, 'repair', 16 * count)
}
