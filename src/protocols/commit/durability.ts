/** Holds back the votes and decisions of two-phase commit until they are on the sender's disk. */

import type { NodeId, RequestId } from '../../kernel/ids.ts'
import type { Outbox } from '../../kernel/protocol.ts'
import { NOTE_TEXTS } from '../../kernel/trace-texts.ts'
import { booleanOption } from '../options.ts'
import { type DiskSyncState, handleSyncCompleted, sendWhenDurable } from '../shared/disk-sync.ts'
import { replyToCall } from '../shared/reply-to-call.ts'
import type { TwoPhaseCommitMessage } from './messages.ts'

/**
 * Whether a node of two-phase commit waits for its disk before it reveals a vote or a decision. Unlike with the shared
 * `awaitSyncOption`, a node that does not wait still syncs every change.
 */
export const twoPhaseCommitAwaitSyncOption = booleanOption({
  default: false,
  doc: 'Send a vote, a decision or an acknowledgement only after the disk has synced. On a node with `syncMs` the default is true.',
})

/** The trace's `decided` note waits for the sync like a message, because a crash before then undoes the decision. */
type DecisionNote = { readonly t: 'decided'; readonly op: RequestId; readonly commits: boolean }
/** Anything that reveals a vote or a decision, and so may have to wait for the disk. */
type Announcement = TwoPhaseCommitMessage | DecisionNote

/** The announcements that a node holds until its disk has synced. The node has no log, so the log position is null. */
export type TwoPhaseCommitDiskSyncState = DiskSyncState<Announcement, null>
type Memory = {
  readonly self: NodeId
  readonly config: { readonly awaitSync: boolean }
  readonly diskSync: TwoPhaseCommitDiskSyncState
}
type Out = Outbox<TwoPhaseCommitMessage, never>

/** The outbox for announcements that need wait no longer. It turns a decision into a note, and sends anything else. */
const announcementOutbox = ({ self }: Memory, out: Out) => ({
  send: (to: NodeId, m: Announcement): void => {
    if (m.t === 'decided') out.note(NOTE_TEXTS.decided, { about: m.op, value: m.commits ? 'commit' : 'abort' })
    else if (m.t === 'answer') replyToCall(self, out, to, m, m.result)
    else out.send(to, m)
  },
})

/**
 * Call this for every change to the disk, before announcing it. With `awaitSync`, `syncIfDirty` starts the sync at the
 * end of the event. Without it, a sync starts at once, and nothing waits for it.
 */
export const markDiskChanged = ({ config, diskSync }: Memory, out: Out): void => {
  if (config.awaitSync) diskSync.dirty = true
  else out.sync()
}

/**
 * Reveals a vote or a decision, as a message to `to` or as a `decided` note. It waits for the disk to sync, unless
 * `awaitSync` is off or nothing is unsynced.
 */
export const announceWhenDurable = (memory: Memory, out: Out, to: NodeId, message: Announcement): void =>
  sendWhenDurable(memory, announcementOutbox(memory, out), to, message)

/** Adds the `decided` note to the trace once the decision is on disk. `commits` is false for an abort. */
export const traceDecisionWhenDurable = (memory: Memory, out: Out, op: RequestId, commits: boolean): void =>
  announceWhenDurable(memory, out, memory.self, { t: 'decided', op, commits })

/** Call this on the `synced` event. */
export const releaseSyncedAnnouncements = (memory: Memory, out: Out): void =>
  handleSyncCompleted(memory, announcementOutbox(memory, out))
