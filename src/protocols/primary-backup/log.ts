import { copyJson, type Json } from '../../kernel/json.ts'
import { applyCommand, type KvCommand, type StoredValue } from '../shared/kv-machine.ts'
import { compareEpochs, type Epoch, type EpochStart, type PrimaryBackupLogEntry } from './messages.ts'
import type { PrimaryBackupDisk, PrimaryBackupOutbox, PrimaryBackupState } from './state.ts'

// This file has the log of a primary/backup node. Every node applies a command as soon as it appends it. Each entry
// keeps the previous values of its keys, so that the committed state can still be read.
//
// An entry is identified by its index and epoch. Only an epoch's primary creates entries of that epoch, and a log
// accepts an entry only if the preceding one matches. So two logs that share an entry share all earlier ones (as in
// Raft, section 5.3).

/** Trimming keeps at least this many recent entries, so that a backup that lags slightly needs no snapshot. */
const MIN_LOG_ENTRIES = 128
/**
 * At most this many recent entries are protected from trimming because some backup lacks them. A backup that lags
 * further may need a snapshot.
 */
const MAX_LOG_ENTRIES = 1024

/**
 * The epoch (primary's term of office) in which the entry at `index` was written, or null for index 0, before the first
 * entry.
 */
export const epochAt = (epochs: readonly EpochStart[], index: number): Epoch | null =>
  index < 1 ? null : (epochs.findLast(({ from }) => from <= index)?.epoch ?? null)

/**
 * The epoch of the last log entry, which may be earlier than the epoch that the node follows; null if there has been no
 * entry.
 */
export const lastEpoch = ({ epochs, index }: PrimaryBackupDisk): Epoch | null => epochAt(epochs, index)

/**
 * Up to `maxCount` entries after `index`, and none beyond the index `through`. Undefined if the log has already been
 * trimmed past `index`.
 */
export const entriesAfter = (
  { log, index: last }: PrimaryBackupDisk,
  index: number,
  through: number,
  maxCount: number,
): PrimaryBackupLogEntry[] | undefined => {
  const first = log[0]?.index ?? last + 1
  return index + 1 < first
    ? undefined
    : log.slice(index + 1 - first, Math.min(through + 1, index + 1 + maxCount) - first)
}

const writtenKeys = ({ kind, key, input }: KvCommand): readonly string[] =>
  kind === 'txn' ? (input as { f: string; key: string }[]).flatMap(step => (step.f === 'r' ? [] : [step.key])) : [key]

const storedValueOf = (disk: PrimaryBackupDisk, key: string): StoredValue | null =>
  Object.hasOwn(disk.machine.values, key) ? (disk.machine.values[key] ?? null) : null

/**
 * Appends a command to the log as an entry of `epoch`, applies it before it is committed, and returns its output. The
 * output is null for a retry that is too old for its session to remember.
 */
export const appendAndApply = (
  { disk, memory }: PrimaryBackupState,
  epoch: Epoch,
  command: KvCommand,
  out: PrimaryBackupOutbox,
): Json => {
  disk.index += 1
  const { index } = disk
  if (compareEpochs(disk.epochs.at(-1)?.epoch ?? null, epoch) !== 0)
    disk.epochs.push({ epoch: { ...epoch }, from: index })
  const before: { [key: string]: StoredValue | null } = {}
  for (const key of writtenKeys(command)) before[key] = copyJson(storedValueOf(disk, key))
  disk.log.push({ index, epoch: { ...epoch }, command: copyJson(command), before })
  const result = applyCommand(disk.machine, command, { term: epoch.n, index }, (key, op, over) =>
    out.note('applied', { key, op, over, index }),
  )
  memory.queue.dirty = true
  return result.is === 'expired' ? null : copyJson(result.output)
}

/**
 * Raises the commit index to `index`, at most to the end of the log, and trims old committed entries. A primary passes
 * `firstNeeded`, the first index that some backup lacks. Entries from there on are not trimmed, unless they are more
 * than `MAX_LOG_ENTRIES` behind the end of the log.
 */
export const commitThrough = (
  { disk, memory }: PrimaryBackupState,
  index: number,
  firstNeeded = Number.MAX_SAFE_INTEGER,
): void => {
  const committed = Math.min(index, disk.index)
  if (committed <= disk.committed) return
  disk.committed = committed
  memory.queue.dirty = true
  const first = disk.log[0]?.index ?? 0
  const trimThrough = Math.max(Math.min(disk.index - MIN_LOG_ENTRIES, firstNeeded - 1), disk.index - MAX_LOG_ENTRIES)
  const surplus = Math.min(disk.committed, trimThrough) - first + 1
  // Trimming copies the log, so wait until many entries can go at once.
  if (surplus >= MIN_LOG_ENTRIES) disk.log = disk.log.slice(surplus)
}

/**
 * Reads `key` from this node's copy, with all applied writes or with the committed ones only. The entries that a
 * primary inherited when it took over count as committed, because a client may have had them acknowledged.
 */
export const readLocalValue = (
  { disk, memory }: PrimaryBackupState,
  key: string,
  visibility: 'committed' | 'applied',
): Json => {
  if (visibility === 'committed') {
    const visibleIndex = Math.max(disk.committed, memory.inheritedIndex)
    for (const { index, before } of disk.log)
      if (index > visibleIndex && Object.hasOwn(before, key)) return before[key]?.value ?? null
  }
  return storedValueOf(disk, key)?.value ?? null
}
