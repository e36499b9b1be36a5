import type { NodeId } from '../../kernel/ids.ts'
import type { Outbox } from '../../kernel/protocol.ts'
import { booleanOption } from '../options.ts'

/** The option `awaitSync`. A lab turns it on for every node with a slow disk, unless the author has set it. */
export const awaitSyncOption = booleanOption({
  default: false,
  doc: 'Answer only after the disk has synced. On a node with `syncMs` the default is true, and with false that node never syncs, so a crash empties its disk.',
})

/**
 * Holds back outgoing messages until the disk is synced. A vote or an acknowledgement must survive a crash, so it may
 * not be sent before the state behind it is durable.
 *
 * An instant disk is durable at the end of the event, which is also when messages are sent, so nothing has to wait.
 * With a slow disk, the option `awaitSync` holds such messages until the sync that covers them has finished. One sync
 * runs at a time, and everything that arrives meanwhile is batched into the next one (group commit).
 *
 * `LogPosition` is the protocol's way of saying how far its log reaches, such as the last index.
 */
export type DiskQueue<Message, LogPosition> = {
  /** Whether another sync is needed. The protocol sets this whenever it changes its disk. */
  dirty: boolean
  isSyncing: boolean
  // The log is safely on disk up to here.
  durablePosition: LogPosition
  /** How far the log will be durable when the running sync finishes. */
  syncingPosition: LogPosition
  // The outgoing messages that are sent when the running sync finishes.
  awaitingCurrentSync: HeldMessage<Message>[]
  // The outgoing messages that wait for a sync that has not started yet.
  awaitingNextSync: HeldMessage<Message>[]
}

type HeldMessage<Message> = { readonly to: NodeId; readonly message: Message }

type QueueOwner<Message, LogPosition> = {
  readonly config: { readonly awaitSync: boolean }
  readonly queue: DiskQueue<Message, LogPosition>
}

type Sender<Message> = Pick<Outbox<Message, never>, 'send'>

/** Creates the queue of a starting node, whose log is on disk up to `durablePosition`. */
export const emptyDiskQueue = <Message, LogPosition>(
  durablePosition: LogPosition,
): DiskQueue<Message, LogPosition> => ({
  dirty: false,
  isSyncing: false,
  durablePosition,
  syncingPosition: durablePosition,
  awaitingCurrentSync: [],
  awaitingNextSync: [],
})

/** Sends a message once the disk's current contents are durable, or at once without `awaitSync`. */
export const sendWhenDurable = <Message>(
  { config, queue }: QueueOwner<Message, unknown>,
  out: Sender<Message>,
  to: NodeId,
  message: Message,
): void => {
  if (config.awaitSync && (queue.dirty || queue.isSyncing)) queue.awaitingNextSync.push({ to, message })
  else out.send(to, message)
}

/**
 * Call at the end of every event. With `awaitSync`, it starts a sync if the disk has changed and none is running. That
 * sync makes the log durable up to `logEnd`. Without `awaitSync` it never syncs, because that mode is meant for an
 * instant disk, which needs none.
 */
export const syncIfDirty = <Message, LogPosition>(
  { config, queue }: QueueOwner<Message, LogPosition>,
  out: Pick<Outbox<Message, never>, 'sync'>,
  logEnd: LogPosition,
): void => {
  if (!queue.dirty || queue.isSyncing) return
  queue.dirty = false
  if (!config.awaitSync) return
  queue.isSyncing = true
  queue.syncingPosition = logEnd
  queue.awaitingCurrentSync = queue.awaitingNextSync
  queue.awaitingNextSync = []
  out.sync()
}

/**
 * Call when a sync has finished. Sends the messages that waited for it, and asks for another sync if more are waiting.
 */
export const releaseSyncedMessages = <Message, LogPosition>(
  { queue }: QueueOwner<Message, LogPosition>,
  out: Sender<Message>,
): void => {
  queue.isSyncing = false
  queue.durablePosition = queue.syncingPosition
  for (const { to, message } of queue.awaitingCurrentSync) out.send(to, message)
  queue.awaitingCurrentSync = []
  if (queue.awaitingNextSync.length > 0) queue.dirty = true
}
