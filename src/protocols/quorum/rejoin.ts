import type { NodeId } from '../../kernel/ids.ts'
import { msToTimerRange } from '../shared/timer.ts'
import type { StateTransferReply } from './messages.ts'
import { storeLocally } from './replica.ts'
import type { QuorumOutbox, QuorumState } from './state.ts'
import { syncDisk } from './sync.ts'

// Recovery of a node that restarts without its disk. The node has forgotten writes that it acknowledged, so a read
// quorum that includes the node could miss those writes.
//
// With the option `rejoin: copy-first`, the node therefore serves no reads until it has copied the data of every other
// node (Liskov and Cowling, "Viewstamped Replication Revisited", MIT 2012, section 4.3). The node still accepts writes,
// which are safe on the new disk.
//
// Known limitations:
// - The recovery stalls while any other node is unreachable or is itself recovering. If two nodes lose their disks at
//   once, they wait for each other for ever.
// - A write in progress is missed if no other node has stored it yet. Its coordinator still counts the acknowledgement
//   from the lost disk, so the write can succeed with fewer than W copies.

const STATE_TRANSFER_RETRY_MS = 200

/**
 * Whether this node has lost its disk and is still copying the other nodes' data. `recoveredFromNodes` lists the nodes
 * copied so far. It exists only during the recovery, and is deleted at the end.
 */
export const isRecoveringFromDiskLoss = ({ disk }: QuorumState): boolean => disk.recoveredFromNodes !== undefined

/**
 * Puts this node into recovery after it has lost its disk, if the option `rejoin` is `copy-first`. Call
 * `continueDiskLossRecovery` next, to request the other nodes' data.
 */
export const startDiskLossRecovery = ({ disk, memory }: QuorumState): void => {
  // The node counts as recovering for as long as this list exists. The list is on disk so that the recovery resumes
  // after another crash.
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
  // Copy from every node rather than from a quorum, because a write that this node acknowledged before losing its disk
  // may now exist on only one other node.
  const remaining = memory.nodes.filter(node => node !== memory.self && !recoveredFromNodes.includes(node))
  if (remaining.length === 0) {
    delete disk.recoveredFromNodes
    syncDisk(memory, out)
    return
  }
  for (const node of remaining) out.send(node, { t: 'copy' })
  out.setTimer('rejoin', msToTimerRange(STATE_TRANSFER_RETRY_MS))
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
  // Ignore the reply if the recovery is over, or if the reply is a duplicate.
  if (disk.recoveredFromNodes === undefined || disk.recoveredFromNodes.includes(from)) return
  for (const { key, item } of m.items) storeLocally(state, key, item, out)
  disk.recoveredFromNodes.push(from)
  syncDisk(memory, out)
  if (disk.recoveredFromNodes.length < memory.nodes.length - 1) return
  // End the recovery. No sync is needed: if a crash undoes this deletion, the node repeats it when it restarts.
  delete disk.recoveredFromNodes
  out.cancelTimer('rejoin')
  out.note('has copied what the others hold')
}
