import type { NodeId, RequestId } from '../../kernel/ids.ts'
import type { Json } from '../../kernel/json.ts'
import type { NodeEvent, Outbox, ProtocolState } from '../../kernel/protocol.ts'
import { type DiskQueue, emptyDiskQueue } from '../shared/disk-queue.ts'
import type { ForwardedCall } from '../shared/forwarding.ts'
import type { KvMachineState } from '../shared/kv-machine.ts'
import { type PrimaryBackupConfig, primaryBackupOptions } from './config.ts'
import type { Epoch, EpochStart, PrimaryBackupLogEntry, PrimaryBackupMessage } from './messages.ts'

export type PrimaryBackupDisk = {
  /** False until the node has started with this disk. If it is false after a restart, the disk was lost. */
  hasStarted: boolean
  /**
   * The epoch of the primary that this node follows: with fencing the latest known, and without fencing that of the
   * primary last heard from. The epoch's number is 0 if this node has lost its disk and has not followed a primary
   * since.
   */
  epoch: Epoch
  /** Whether this node is the primary of `epoch`. */
  isPrimary: boolean
  /** The highest epoch number that this node has seen, so that it never reuses one. */
  maxEpochNumber: number
  /** The index of the last log entry. Trimming `log` does not change any index. */
  index: number
  // Where each epoch starts in the log, oldest first, including the part that has been trimmed.
  epochs: EpochStart[]
  /** The commit index: entries up to here are replicated as far as the mode requires. */
  committed: number
  machine: KvMachineState
  /** The most recent entries, including all uncommitted ones. */
  log: PrimaryBackupLogEntry[]
}

/** A client's write that waits for the entry at `index` to be committed. */
type PendingWrite = {
  readonly index: number
  readonly from: NodeId
  readonly op: RequestId
  readonly attempt: number
  readonly output: Json
}

/** The primary's record of one backup's replication progress. */
export type BackupProgress = {
  /** The backup's log matches the primary's up to this index. */
  acked: number
  /** The last index sent to the backup. */
  sent: number
  /**
   * The latest repair, which is a resend to a backup that replied `behind`: the index at which the backup's log ended,
   * and when the repair started, on the primary's clock.
   */
  repair: { readonly index: number; readonly atUs: number } | null
}

export type PrimaryBackupMemory = {
  readonly self: NodeId
  readonly peers: readonly NodeId[]
  config: PrimaryBackupConfig
  /**
   * Whether this node has begun to act as primary. This can lag behind `disk.isPrimary`: with the `awaitSync` option, a
   * promoted node waits until its new epoch is durable.
   */
  hasStartedLeading: boolean
  /** Whether this primary has heard from no backup for `selfDemoteMs`, and has therefore stopped serving clients. */
  isIsolated: boolean
  /** Whether semi-synchronous replication has fallen back to asynchronous. */
  hasFallenBackToAsync: boolean
  isAsyncFallbackTimerSet: boolean
  pendingWrites: PendingWrite[]
  /** The last index in the log when this node started leading. Reads treat the entries up to here as committed. */
  inheritedIndex: number
  progress: { [node: string]: BackupProgress }
  /** On a primary, when it last heard from any backup. On a backup, when it last heard from the primary. */
  heardUs: number
  /** The node to which clients are redirected. */
  primary: NodeId | null
  /** The last index in the primary's log, as the primary last reported it. */
  primaryIndex: number
  /** The silent primary that this node presumed dead and replaced, until it is heard from again. */
  suspected: NodeId | null
  // Clients' calls that this node is forwarding to the primary, whether already sent or still queued.
  forwarded: ForwardedCall[]
  /** Messages that wait for a sync, and the epoch and log index that are durable. */
  queue: DiskQueue<PrimaryBackupMessage, { readonly index: number; readonly epoch: Epoch }>
}

/**
 * `beat` sends heartbeats. `fallback` switches from semi-synchronous to asynchronous replication. `elect` is the
 * failover timeout, at which a backup appoints itself primary.
 */
export type PrimaryBackupTimer = 'beat' | 'fallback' | 'elect'
export type PrimaryBackupState = ProtocolState<PrimaryBackupDisk, PrimaryBackupMemory>
export type PrimaryBackupOutbox = Outbox<PrimaryBackupMessage, PrimaryBackupTimer>
export type PrimaryBackupEvent = NodeEvent<PrimaryBackupMessage, PrimaryBackupTimer, Partial<PrimaryBackupConfig>>

/**
 * All nodes of the store in the order in which they take over as primary: shorter names first, then alphabetically, so
 * `n2` comes before `n10`.
 */
export const successionOrder = ({ self, peers }: Pick<PrimaryBackupMemory, 'self' | 'peers'>): readonly NodeId[] =>
  [self, ...peers].sort((a, b) => a.length - b.length || (a < b ? -1 : 1))

/** The primary that the operator has configured, by default the first node in the order of succession. */
export const configuredPrimary = (memory: Pick<PrimaryBackupMemory, 'self' | 'peers' | 'config'>): NodeId =>
  memory.config.primary || (successionOrder(memory)[0] ?? memory.self)

const emptyDisk = (self: NodeId, primary: NodeId): PrimaryBackupDisk => {
  const epoch: Epoch = { n: 1, of: primary }
  return {
    hasStarted: false,
    epoch,
    isPrimary: primary === self,
    maxEpochNumber: 1,
    index: 0,
    epochs: [{ epoch, from: 1 }],
    committed: 0,
    machine: { values: {}, sessions: {} },
    log: [],
  }
}

export const bootPrimaryBackup = (
  self: NodeId,
  peers: readonly NodeId[],
  savedDisk: PrimaryBackupDisk | undefined,
  partialConfig: Partial<PrimaryBackupConfig>,
): PrimaryBackupState => {
  const config = primaryBackupOptions.withDefaults(partialConfig)
  const disk = savedDisk ?? emptyDisk(self, configuredPrimary({ self, peers, config }))
  const memory: PrimaryBackupMemory = {
    self,
    peers: [...peers],
    config,
    hasStartedLeading: false,
    isIsolated: false,
    hasFallenBackToAsync: false,
    isAsyncFallbackTimerSet: false,
    pendingWrites: [],
    inheritedIndex: 0,
    progress: {},
    heardUs: 0,
    primary: disk.epoch.of,
    primaryIndex: 0,
    suspected: null,
    forwarded: [],
    queue: emptyDiskQueue({ index: disk.index, epoch: { ...disk.epoch } }),
  }
  return { disk, memory }
}

/**
 * Whether this node serves clients as primary. A promoted node does not until it has started leading, nor while it is
 * isolated from all backups.
 */
export const isServingPrimary = ({ disk, memory }: PrimaryBackupState): boolean =>
  disk.isPrimary && memory.hasStartedLeading && !memory.isIsolated

/**
 * The index of the last entry that is durable on this node's disk. Without `awaitSync`, every entry counts as durable.
 */
export const durableLogIndex = ({ disk, memory }: PrimaryBackupState): number =>
  memory.config.awaitSync ? Math.min(memory.queue.durablePosition.index, disk.index) : disk.index
