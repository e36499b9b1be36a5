import type { NodeId, RequestId } from '../../kernel/ids.ts'
import type { Json } from '../../kernel/json.ts'
import type { NodeEvent, Outbox, ProtocolState } from '../../kernel/protocol.ts'
import { createDiskSyncState, type DiskSyncState } from '../shared/disk-sync.ts'
import type { ForwardedCall } from '../shared/forwarding.ts'
import type { KvMachineState } from '../shared/kv-machine.ts'
import { type PrimaryBackupConfig, primaryBackupOptions } from './config.ts'
import type { Epoch, EpochStart, PrimaryBackupLogEntry, PrimaryBackupMessage } from './messages.ts'

export type PrimaryBackupDisk = {
  /** False on a new disk. If the `started` event reports a restart while this is false, the disk was lost. */
  hasStarted: boolean
  /**
   * The epoch of the primary that this node follows. With fencing, this is the latest epoch known. Without fencing, it
   * is the epoch of whichever primary spoke last. After a lost disk, its number is 0 until the node follows a primary.
   */
  epoch: Epoch
  /** Whether this node is the primary of `epoch`. After a lost disk it is not, although `epoch.of` names this node. */
  isPrimary: boolean
  /** The highest epoch number that this node has seen, so that it never reuses one. */
  maxEpochNumber: number
  /** Trimming `log` does not change any index. */
  lastLogIndex: number
  // Oldest first, including the epochs whose entries have been trimmed from `log`.
  epochStarts: EpochStart[]
  /** The entries up to here are on as many backups as the replication mode requires (none if it is asynchronous). */
  commitIndex: number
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
   * The latest resend to a backup that lagged behind: the index at which the backup's log ended, and the time on the
   * primary's clock. It is kept so that the same entries are not resent while they may still be in flight.
   */
  lastResend: { readonly index: number; readonly atUs: number } | null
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
  diskSync: DiskSyncState<PrimaryBackupMessage, { readonly index: number; readonly epoch: Epoch }>
}

/**
 * `beat` sends heartbeats. `fallback` switches from semi-synchronous to asynchronous replication when no backup has
 * acknowledged in time. `elect` is the failover timeout, at which a backup appoints itself primary.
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
    lastLogIndex: 0,
    epochStarts: [{ epoch, from: 1 }],
    commitIndex: 0,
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
    diskSync: createDiskSyncState({ index: disk.lastLogIndex, epoch: { ...disk.epoch } }),
  }
  return { disk, memory }
}

/**
 * Whether this node serves clients as primary. With the `awaitSync` option, a promoted node first waits until its new
 * epoch is durable. A primary that is isolated from all backups stops serving.
 */
export const isServingPrimary = ({ disk, memory }: PrimaryBackupState): boolean =>
  disk.isPrimary && memory.hasStartedLeading && !memory.isIsolated

/** The index of the last entry that is durable on this node. With the `awaitSync` option off, every entry counts. */
export const durableLogIndex = ({ disk, memory }: PrimaryBackupState): number =>
  memory.config.awaitSync ? Math.min(memory.diskSync.durablePosition.index, disk.lastLogIndex) : disk.lastLogIndex
