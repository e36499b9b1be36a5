import type { NodeId } from '../../kernel/ids.ts'
import { freezeJson } from '../../kernel/json.ts'
import { sendWhenDurable } from '../shared/disk-queue.ts'
import type { RaftEntry, RaftMessage } from './messages.ts'
import type { RaftDisk, RaftOutbox, RaftState } from './state.ts'

// Log indices start at 1 and are not renumbered by compaction: `disk.log[0]` has index `disk.logStart + 1`. Entries are
// accessed by offset, so nothing here copies the log.

export const lastLogIndex = (disk: RaftDisk): number => disk.logStart + disk.log.length

/**
 * The term of the entry at `index`, or undefined if it is beyond the log or has been discarded. The term of the last
 * discarded entry (`logStart`) is still known, and the term at index 0 is 0.
 */
export const termAt = (disk: RaftDisk, index: number): number | undefined =>
  index === disk.logStart ? disk.logStartTerm : disk.log[index - disk.logStart - 1]?.term

export const lastLogTerm = (disk: RaftDisk): number => termAt(disk, lastLogIndex(disk)) as number

/** The entry at `index`, or undefined if it is beyond the log or has been discarded. */
export const entryAt = (disk: RaftDisk, index: number): RaftEntry | undefined => disk.log[index - disk.logStart - 1]

/**
 * Whether a log that ends at `index` and `term` is "at least as up-to-date" as this one (section 5.4.1): the later last
 * term wins, then the longer log.
 */
export const isUpToDate = (disk: RaftDisk, index: number, term: number): boolean => {
  const localTerm = lastLogTerm(disk)
  return term > localTerm || (term === localTerm && index >= lastLogIndex(disk))
}

/**
 * Deletes the entry at `index` and all that follow it, lowers the durable index to match, and forgets the clients'
 * writes that waited for those entries.
 */
export const truncateFrom = ({ disk, memory }: RaftState, index: number): void => {
  disk.log.length = Math.max(0, index - disk.logStart - 1)
  const { queue } = memory
  queue.dirty = true
  queue.durablePosition = Math.min(queue.durablePosition, index - 1)
  queue.syncingPosition = Math.min(queue.syncingPosition, index - 1)
  // These writes may still survive on other servers, so their clients get no reply from this one.
  while ((memory.pendingWrites.at(-1)?.index ?? 0) >= index) memory.pendingWrites.pop()
}

/**
 * Appends an entry to the local log, and marks the disk as needing a sync. The entry is frozen, so that copies of the
 * node's state can share it.
 */
export const appendEntry = ({ disk, memory }: RaftState, entry: RaftEntry): void => {
  disk.log.push(freezeJson(entry))
  memory.queue.dirty = true
}

/**
 * Sends a vote or an acknowledgement once the state behind it is durable (Figure 2: persistent state is "updated on
 * stable storage before responding to RPCs").
 */
export const sendAfterSync = ({ memory }: RaftState, out: RaftOutbox, to: NodeId, message: RaftMessage): void => {
  if (memory.config.breakRule === 'ack-before-sync') out.send(to, message)
  else sendWhenDurable(memory, out, to, message)
}

/**
 * The last durable index of the local log. A leader counts itself towards a majority only up to here (dissertation,
 * section 10.2.1). Without `awaitSync`, or with the broken rule `ack-before-sync`, the whole log counts as durable.
 */
export const durableIndex = ({ disk, memory }: RaftState): number =>
  memory.config.awaitSync && memory.config.breakRule !== 'ack-before-sync'
    ? memory.queue.durablePosition
    : lastLogIndex(disk)

/** Discards the entries up to and including `index`, which a snapshot covers (section 7). */
export const discardThrough = (disk: RaftDisk, index: number): void => {
  const count = index - disk.logStart
  if (count <= 0) return
  disk.logStartTerm = termAt(disk, index) as number
  disk.logStart = index
  disk.log.splice(0, count)
}

/**
 * The first index in the log with the same term as the entry at `from`. A follower reports it in a rejection, so that
 * the leader can skip back over the whole term (end of section 5.3).
 */
export const firstIndexOfTerm = (disk: RaftDisk, from: number): number => {
  const term = termAt(disk, from)
  let index = from
  while (index - 1 > disk.logStart && termAt(disk, index - 1) === term) index -= 1
  return index
}

/**
 * The last index at or before `from` whose term is at most `term`, or `logStart` if there is none. The leader calls
 * this when a follower has an entry of `term` at `from`: their logs cannot match beyond the result.
 */
export const lastIndexOfTermAtMost = (disk: RaftDisk, from: number, term: number): number => {
  let index = from
  while (index > disk.logStart && (termAt(disk, index) as number) > term) index -= 1
  return index
}
