import type { NodeId } from '../../kernel/ids.ts'
import { msToDelay } from '../shared/timer.ts'
import type { StateTransferReply } from './messages.ts'
import { storeLocally } from './replica.ts'
import type { QuorumOutbox, QuorumState } from './state.ts'

// This file handles a node that restarts without its disk. Such a node has lost the writes that it acknowledged
// (amnesia), so quorums that include it no longer overlap. With the option `rejoin: copy-first` it serves no reads, for
// clients or other coordinators, until it has copied every other node's data, as in Liskov and Cowling, "Viewstamped
// Replication Revisited", MIT 2012, section 4.3. The node accepts writes meanwhile, because those are safe on the new
// disk.
//
// Copying from just enough nodes for quorums to overlap would be unsafe. Suppose that the node acknowledged a write
// just before it crashed. The write's coordinator still counts that acknowledgement towards W, and may be the only node
// that has the write so far. Any node could be that coordinator.
//
// So the node keeps waiting while any other node is unreachable. A recovering node does not hand out its own data,
// which is incomplete and would pass for a full copy. Two recovering nodes therefore wait for each other for ever:
// losing two disks at once is more than this store can tolerate.

const STATE_TRANSFER_RETRY_MS = 200

/**
 * Whether this node has lost its disk and is still copying the other nodes' data. `recoveredFromNodes` lists the nodes
 * copied so far. It exists only during the recovery, and is deleted at the end.
 */
export const isRecoveringFromDiskLoss = ({ disk }: QuorumState): boolean => disk.recoveredFromNodes !== undefined

/**
 * Marks this node as recovering from a lost disk, if the option `rejoin` is `copy-first`. The mark is
 * `recoveredFromNodes`, the list of nodes copied so far, which exists only during a recovery. The list is on the new
 * disk, like the copied data, so that it survives another crash.
 */
export const startDiskLossRecovery = ({ disk, memory }: QuorumState): void => {
  if (memory.config.rejoin === 'copy-first') disk.recoveredFromNodes = []
}

/**
 * Asks every node that has not sent its data yet for a copy, and sets the `rejoin` timer to ask again. Once all nodes
 * have sent theirs, ends the recovery by deleting `recoveredFromNodes`. Does nothing unless this node is recovering
 * from a lost disk.
 */
export const continueDiskLossRecovery = (state: QuorumState, out: QuorumOutbox): void => {
  const { disk, memory } = state
  const { recoveredFromNodes } = disk
  const isRecovering = recoveredFromNodes !== undefined
  if (!isRecovering) return
  const remaining = memory.nodes.filter(node => node !== memory.self && !recoveredFromNodes.includes(node))
  if (remaining.length === 0) {
    delete disk.recoveredFromNodes
    out.sync()
    return
  }
  for (const node of remaining) out.send(node, { t: 'copy' })
  out.setTimer('rejoin', msToDelay(STATE_TRANSFER_RETRY_MS))
}

/**
 * Sends all of this node's data to `from`, which has lost its disk. The data includes the writes held as hints for
 * `from`. A node that is itself recovering has incomplete data, and does not reply.
 */
export const receiveStateTransferRequest = (state: QuorumState, from: NodeId, out: QuorumOutbox): void => {
  if (isRecoveringFromDiskLoss(state)) return
  const { items, hints } = state.disk
  const stored = Object.entries(items).map(([key, item]) => ({ key, item }))
  const hinted = hints.filter(({ replica }) => replica === from).map(({ key, item }) => ({ key, item }))
  out.send(from, { t: 'copied', items: [...stored, ...hinted] })
}

/** Merges another node's data into this node's own, and ends the recovery once every other node has replied. */
export const receiveStateTransferReply = (
  state: QuorumState,
  from: NodeId,
  m: StateTransferReply,
  out: QuorumOutbox,
): void => {
  const { disk, memory } = state
  if (disk.recoveredFromNodes === undefined || disk.recoveredFromNodes.includes(from)) return
  for (const { key, item } of m.items) storeLocally(state, key, item, out)
  disk.recoveredFromNodes.push(from)
  out.sync()
  if (disk.recoveredFromNodes.length < memory.nodes.length - 1) return
  delete disk.recoveredFromNodes
  out.cancelTimer('rejoin')
  out.note('has copied what the others hold')
}
