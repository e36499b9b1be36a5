import { assertNever } from '../../kernel/assert-never.ts'
import type { NodeId } from '../../kernel/ids.ts'
import type { MessageInfo } from '../../kernel/protocol.ts'
import type { Call, CallReply } from '../shared/call.ts'
import { describeCallOrReply, messageInfo, simulatedJsonBytes } from '../shared/call-message.ts'
import type { KvCommand, KvMachineState, ValueWithOrigin } from '../shared/kv-machine.ts'

/**
 * One primary's term of office. There is no vote, so two backups may promote themselves to the same number. Epochs are
 * therefore ordered by number, then by primary.
 */
export type Epoch = {
  /** The epoch's number. */
  readonly n: number
  /** The epoch's primary. */
  readonly of: NodeId
}

/** Where an epoch starts in the log. `from` is the index of the epoch's first entry. */
export type EpochStart = { readonly epoch: Epoch; readonly from: number }

/**
 * One write in the log. Nodes apply a write before it is committed. So `before` keeps the previous value of each
 * written key, for reads that may see only committed data.
 */
export type PrimaryBackupLogEntry = {
  readonly index: number
  readonly epoch: Epoch
  readonly command: KvCommand
  readonly before: { readonly [key: string]: ValueWithOrigin | null }
}

/**
 * The message with which the primary sends a backup its log entries after `prevIndex`. A heartbeat is the same message
 * without entries. `prevEpoch` is the epoch of the entry at `prevIndex`. In the primary's log, `epochFrom` is the index
 * at which the current epoch starts, `committed` is the commit index, and `lastIndex` is the index of the last entry.
 */
export type ReplicateRequest = {
  readonly t: 'replicate'
  readonly epoch: Epoch
  readonly epochFrom: number
  readonly prevIndex: number
  readonly prevEpoch: Epoch | null
  readonly entries: readonly PrimaryBackupLogEntry[]
  readonly committed: number
  readonly lastIndex: number
}
/** A backup's acknowledgement that it has all entries up to `index`. With `awaitSync`, they are also durable. */
export type ReplicateAck = { readonly t: 'replicated'; readonly epoch: Epoch; readonly index: number }
/**
 * A backup's rejection of `replicate`. The tag is `behind` whether the backup's log is too short or has diverged.
 * `index` and `lastEpoch` identify the last entry in that log.
 */
export type LogMismatchReply = {
  readonly t: 'behind'
  readonly epoch: Epoch
  readonly index: number
  readonly lastEpoch: Epoch | null
}
/** Tells a deposed primary that the later `epoch` exists. */
type FencedNotice = { readonly t: 'fenced'; readonly epoch: Epoch }
/**
 * The primary's full state, which replaces the backup's. `index` is the end of the primary's log, and `epochs` says
 * where each epoch starts in that log. `tail` holds the uncommitted entries. The state machine (`machine`) already
 * includes them, because nodes apply an entry as soon as they append it.
 */
export type SnapshotFromPrimary = {
  readonly t: 'snapshot'
  readonly epoch: Epoch
  readonly index: number
  readonly epochs: readonly EpochStart[]
  readonly committed: number
  readonly machine: KvMachineState
  readonly tail: readonly PrimaryBackupLogEntry[]
}

export type PrimaryBackupMessage =
  | Call
  | CallReply
  | ReplicateRequest
  | ReplicateAck
  | LogMismatchReply
  | FencedNotice
  | SnapshotFromPrimary

/** Formats an epoch as its number and its primary: `e2@n1`. */
export const formatEpoch = ({ n, of: primary }: Epoch): string => `e${n}@${primary}`

/**
 * Compares two epochs by number and then by their primary's name. The result is negative if `a` is earlier. Null stands
 * for the epoch of an empty log, and is earlier than any other.
 */
export const compareEpochs = (a: Epoch | null, b: Epoch | null): number => {
  if (a === null || b === null) return (a === null ? 0 : 1) - (b === null ? 0 : 1)
  if (a.n !== b.n) return a.n - b.n
  return a.of === b.of ? 0 : a.of < b.of ? -1 : 1
}

const ENTRY_HEADER_BYTES = 24

const bytesOfEntries = (entries: readonly PrimaryBackupLogEntry[]): number =>
  entries.reduce(
    (sum, { command }) => sum + ENTRY_HEADER_BYTES + command.key.length + simulatedJsonBytes(command.input),
    0,
  )

const describeReplicate = ({ epoch, entries, prevIndex }: ReplicateRequest): MessageInfo => {
  if (entries.length === 0) return messageInfo(`heartbeat ${formatEpoch(epoch)}`, 'heartbeat')
  const range = entries.length > 1 ? `${prevIndex + 1}-${prevIndex + entries.length}` : `${prevIndex + 1}`
  const op = entries.length === 1 ? entries[0]?.command.op : null
  return messageInfo(`replicate ${formatEpoch(epoch)} i${range}`, 'replicate', bytesOfEntries(entries), op)
}

export const describePrimaryBackupMessage = (m: PrimaryBackupMessage): MessageInfo => {
  switch (m.t) {
    case 'call':
    case 'answer':
      return describeCallOrReply(m)
    case 'replicate':
      return describeReplicate(m)
    case 'replicated':
      return messageInfo(`have i${m.index}`, 'acknowledge')
    case 'behind':
      return messageInfo(`behind, at i${m.index}`, 'repair')
    case 'fenced':
      return messageInfo(`fenced by ${formatEpoch(m.epoch)}`, 'control')
    case 'snapshot':
      return messageInfo(
        `snapshot ${formatEpoch(m.epoch)} i${m.index}`,
        'repair',
        simulatedJsonBytes(m.machine) + bytesOfEntries(m.tail),
      )
    default:
      return assertNever(m)
  }
}
