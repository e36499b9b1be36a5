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

export const isRecoveringFromDiskLoss = ({ disk }: QuorumState): boolean => disk.recoveredFromNodes !== undefined

/** Call `continueDiskLossRecovery` next, to request the other nodes' data. */
export const startDiskLossRecovery = ({ disk, memory }: QuorumState): void => {
  // The node counts as recovering for as long as this list exists. The list is on disk so that the recovery resumes
  // after another crash.
  if (memory.config.rejoin === 'copy-first') disk.recoveredFromNodes = []
}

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

/** A node that is itself recovering has incomplete data, and does not reply. */
export const receiveStateTransferRequest = (state: QuorumState, from: NodeId, out: QuorumOutbox): void => {
  if (isRecoveringFromDiskLoss(state)) return
  const { items, hints } = state.disk
  const stored = Object.entries(items).map(([key, item]) => ({ key, item }))
  const hinted = hints.filter(({ replica }) => replica === from).map(({ key, item }) => ({ key, item }))
  out.send(from, { t: 'copied', items: [...stored, ...hinted] })
}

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
  syncDisk(memory, out)
  if (disk.recoveredFromNodes.length < memory.nodes.length - 1) return
  // End the recovery. No sync is needed: if a crash undoes this deletion, the node repeats it when it restarts.
  delete disk.recoveredFromNodes
  out.cancelTimer('rejoin')
  out.note('has copied what the others hold')
}
