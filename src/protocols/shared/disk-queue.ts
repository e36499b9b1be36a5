import type { NodeId } from '../../kernel/ids.ts'
import type { Outbox } from '../../kernel/protocol.ts'
import { booleanOption } from '../options.ts'

/** The option `awaitSync`. A lab turns it on for every node with a slow disk, unless the author has set it. */
export const awaitSyncOption = booleanOption({
  default: false,
  doc: 'Answer only after the disk has synced. On a node with `syncMs` the default is true, and with false that node never syncs, so a crash empties its disk.',
})

/**
 * Holds back messages until the disk is synced. A vote or an acknowledgement must survive a crash, so it may not be
 * sent before the state behind it is durable.
 *
 * An instant disk is durable at the end of the event, which is also when messages are sent, so nothing has to wait.
 * With a slow disk, the option `awaitSync` holds such messages until the sync that covers them has finished. One sync
 * runs at a time, and everything that arrives meanwhile is batched into the next one (group commit).
 *
 * `Extent` says how much of the disk is durable, in the protocol's terms: the last index of a log, for example.
 */
export type DiskQueue<Message, Extent> = {
  /** Whether another sync is needed. The protocol sets this whenever it changes its disk. */
  dirty: boolean
  // Whether a sync is running.
  syncing: boolean
  // What is durable already.
  durable: Extent
  /** What will be durable when the running sync finishes, and the messages that wait for that sync. */
  syncingExtent: Extent
  awaitingCurrentSync: HeldMessage<Message>[]
  // The messages that need a sync that has not started yet.
  awaitingNextSync: HeldMessage<Message>[]
}

type HeldMessage<Message> = { readonly to: NodeId; readonly message: Message }

type QueueOwner<Message, Extent> = {
  readonly config: { readonly awaitSync: boolean }
  readonly queue: DiskQueue<Message, Extent>
}

type Sender<Message> = Pick<Outbox<Message, never>, 'send'>

/** The queue of a node that starts with the extent `durable` already on its disk. */
export const emptyDiskQueue = <Message, Extent>(durable: Extent): DiskQueue<Message, Extent> => ({
  dirty: false,
  syncing: false,
  durable,
  syncingExtent: durable,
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
  if (config.awaitSync && (queue.dirty || queue.syncing)) queue.awaitingNextSync.push({ to, message })
  else out.send(to, message)
}

/**
 * Call at the end of every event. With `awaitSync`, it starts a sync if the disk has changed and none is running.
 * `extent` is what the disk holds now, and so what that sync makes durable. Without `awaitSync` it never syncs, because
 * that mode is meant for an instant disk, which needs none.
 */
export const syncIfDirty = <Message, Extent>(
  { config, queue }: QueueOwner<Message, Extent>,
  out: Pick<Outbox<Message, never>, 'sync'>,
  extent: Extent,
): void => {
  if (!queue.dirty || queue.syncing) return
  queue.dirty = false
  if (!config.awaitSync) return
  queue.syncing = true
  queue.syncingExtent = extent
  queue.awaitingCurrentSync = queue.awaitingNextSync
  queue.awaitingNextSync = []
  out.sync()
}

/**
 * Call when a sync has finished. Sends the messages that waited for it, and marks the queue dirty if others still need
 * a sync.
 */
export const releaseSyncedMessages = <Message, Extent>(
  { queue }: QueueOwner<Message, Extent>,
  out: Sender<Message>,
): void => {
  queue.syncing = false
  queue.durable = queue.syncingExtent
  for (const { to, message } of queue.awaitingCurrentSync) out.send(to, message)
  queue.awaitingCurrentSync = []
  if (queue.awaitingNextSync.length > 0) queue.dirty = true
}
