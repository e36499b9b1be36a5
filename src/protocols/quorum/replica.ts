import type { NodeId } from '../../kernel/ids.ts'
import { NOTES } from '../../kernel/trace-texts.ts'
import {
  type AntiEntropyExchange,
  armAntiEntropyTimer,
  createExchange,
  type DigestsMessage,
  digestsOf,
  versionsOfKeys,
} from '../shared/anti-entropy.ts'
import { formatDot, isSameDot } from '../shared/causal-context.ts'
import { afterMs } from '../shared/timer.ts'
import { itemDigest, mergeVersionedItems, type VersionedItem } from '../shared/versioned-item.ts'
import type { FetchRequest, StoreReply, StoreRequest } from './messages.ts'
import { isSuspectedDown, preferenceList, type QuorumOutbox, type QuorumState, storedItem } from './state.ts'

const HINTED_HANDOFF_RETRY_MS = 200

/**
 * Merges versions of a key into this node's own. The trace gets one `applied` note for each pair of a new write and a
 * write that it overwrites (`over`). A new write that overwrites nothing gets one note with `over: null`.
 */
export const storeLocally = (
  { disk, memory }: QuorumState,
  key: string,
  item: VersionedItem,
  out: QuorumOutbox,
): void => {
  const before = storedItem(disk, key)
  const after = mergeVersionedItems(memory.config.conflict, before, item)
  if (after === null || itemDigest(after) === itemDigest(before)) return
  disk.items[key] = after
  out.sync()
  const oldVersions = before?.versions ?? []
  const replaced = oldVersions.filter(old => !after.versions.some(({ dot }) => isSameDot(dot, old.dot)))
  for (const { op, dot } of after.versions) {
    if (op === null || oldVersions.some(old => isSameDot(old.dot, dot))) continue
    // A version that only adds a sibling overwrites nothing.
    const index = formatDot(dot)
    if (replaced.length === 0) out.note(NOTES.applied, { key, op, over: null, index })
    for (const old of replaced) out.note(NOTES.applied, { key, op, over: old.op, index })
  }
}

/** Keeps a write for an unreachable `replica` until hinted handoff delivers it (Dynamo, section 4.6). */
export const storeHint = (
  state: QuorumState,
  replica: NodeId,
  key: string,
  item: VersionedItem,
  out: QuorumOutbox,
): void => {
  const { disk, memory } = state
  const index = disk.hints.findIndex(hint => hint.replica === replica && hint.key === key)
  const merged = mergeVersionedItems(memory.config.conflict, disk.hints[index]?.item ?? null, item) ?? item
  if (index < 0) disk.hints.push({ replica, key, item: merged })
  else disk.hints[index] = { replica, key, item: merged }
  out.sync()
  armHandoff(state, out)
}

/** Stores versions of a key as this node's own if it is `replica`, and otherwise as a hint for `replica`. */
export const storeForReplica = (
  state: QuorumState,
  replica: NodeId,
  key: string,
  item: VersionedItem,
  out: QuorumOutbox,
): void => {
  if (replica === state.memory.self) storeLocally(state, key, item, out)
  else storeHint(state, replica, key, item, out)
}

/** Stores a write and acknowledges it without waiting for the disk, as Cassandra does. A crash can still lose it. */
export const receiveStore = (state: QuorumState, from: NodeId, m: StoreRequest, out: QuorumOutbox): void => {
  storeForReplica(state, m.slot, m.key, m.item, out)
  if (m.id.startsWith('hint ')) out.note('handed over', { from, key: m.key })
  out.send(from, { t: 'stored', id: m.id, slot: m.slot, key: m.key, op: m.op })
}

/** Reads this node's versions of a key. If it stands in for another `replica`, its hint for that node is merged in. */
export const readForReplica = ({ disk, memory }: QuorumState, replica: NodeId, key: string): VersionedItem | null => {
  const hint =
    replica === memory.self
      ? undefined
      : disk.hints.find(candidate => candidate.replica === replica && candidate.key === key)
  return mergeVersionedItems(memory.config.conflict, storedItem(disk, key), hint?.item ?? null)
}

/** Replies to a coordinator's read. `m.slot` is this node, or the replica that it stands in for in a sloppy quorum. */
export const receiveFetch = (state: QuorumState, from: NodeId, m: FetchRequest, out: QuorumOutbox): void =>
  out.send(from, {
    t: 'fetched',
    id: m.id,
    slot: m.slot,
    key: m.key,
    item: readForReplica(state, m.slot, m.key),
    op: m.op,
  })

const armHandoff = ({ disk, memory }: QuorumState, out: QuorumOutbox): void => {
  if (memory.isHandoffTimerSet || disk.hints.length === 0) return
  memory.isHandoffTimerSet = true
  out.setTimer('handoff', afterMs(HINTED_HANDOFF_RETRY_MS))
}

/** Sends each hint to its replica, unless that is suspected of being down. Repeats until every hint is acknowledged. */
export const handOffHints = (state: QuorumState, out: QuorumOutbox): void => {
  const { disk, memory } = state
  memory.isHandoffTimerSet = false
  for (const { replica, key, item } of disk.hints) {
    if (isSuspectedDown(memory, replica)) continue
    out.send(replica, { t: 'store', id: `hint ${itemDigest(item)}`, slot: replica, key, item, op: null })
  }
  armHandoff(state, out)
}

/**
 * Deletes a hint once its replica has acknowledged it. The acknowledgement's `id` is a digest of the versions that were
 * sent, so that a hint which has gained newer versions since does not match, and stays.
 */
export const receiveHandoffAck = (
  { disk }: QuorumState,
  { id, slot: intendedReplica, key }: StoreReply,
  out: QuorumOutbox,
): void => {
  const remaining = disk.hints.filter(
    hint => hint.replica !== intendedReplica || hint.key !== key || `hint ${itemDigest(hint.item)}` !== id,
  )
  if (remaining.length === disk.hints.length) return
  disk.hints = remaining
  out.sync()
}

/** The digests of the keys that this node stores and that `peer` replicates. */
const sharedDigests = ({ disk, memory }: QuorumState, peer: NodeId): DigestsMessage['digests'] =>
  digestsOf(
    Object.fromEntries(Object.entries(disk.items).filter(([key]) => preferenceList(memory, key).includes(peer))),
  )

/** Anti-entropy, first step: picks the next peer in turn, and sends it the digests of the keys that it replicates. */
export const startAntiEntropyRound = (state: QuorumState, out: QuorumOutbox): void => {
  const { memory } = state
  const peers = memory.nodes.filter(node => node !== memory.self)
  const peer = peers[memory.gossipRound % peers.length]
  memory.gossipRound += 1
  if (peer !== undefined) out.send(peer, { t: 'digests', digests: sharedDigests(state, peer) })
  armAntiEntropyTimer(state.memory.config, out)
}

/** Anti-entropy, second step: replies to a peer's digests with this node's versions of any keys that differ. */
export const receiveDigests = (state: QuorumState, from: NodeId, m: DigestsMessage, out: QuorumOutbox): void => {
  const exchange = createExchange(state.disk.items, sharedDigests(state, from), m)
  if (exchange !== null) out.send(from, exchange)
}

/** Anti-entropy, last steps: merges the peer's versions, and sends back this node's for the keys that it asks for. */
export const receiveExchange = (state: QuorumState, from: NodeId, m: AntiEntropyExchange, out: QuorumOutbox): void => {
  for (const { key, item } of m.items) storeLocally(state, key, item, out)
  if (m.want.length > 0) out.send(from, { t: 'exchange', items: versionsOfKeys(state.disk.items, m.want), want: [] })
}
