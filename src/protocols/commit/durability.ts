/** Holds back the votes and decisions of two-phase commit until they are on the sender's disk. */

import type { NodeId, RequestId } from '../../kernel/ids.ts'
import type { Outbox } from '../../kernel/protocol.ts'
import { NOTE_TEXTS } from '../../kernel/trace-texts.ts'
import { booleanOption } from '../options.ts'
import { type DiskSyncState, handleSyncCompleted, sendWhenDurable } from '../shared/disk-sync.ts'
import { replyToCall } from '../shared/reply-to-call.ts'
import type { TwoPhaseCommitMessage } from './messages.ts'

/**
 * With this option off, a node still syncs every change but does not wait for the sync. With the shared
 * `awaitSyncOption` off, a node never syncs.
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

/**
 * Makes announcements at once. A reply to a client goes through `replyToCall`, which completes the operation directly
 * if the lab started it on this node.
 */
const announcerOf = ({ self }: Memory, out: Out) => ({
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

/** Sends the message once the disk has synced, or at once if `awaitSync` is off or nothing is unsynced. */
export const announceWhenDurable = (memory: Memory, out: Out, to: NodeId, message: Announcement): void =>
  sendWhenDurable(memory, announcerOf(memory, out), to, message)

export const noteDecisionWhenDurable = (memory: Memory, out: Out, op: RequestId, commits: boolean): void =>
  announceWhenDurable(memory, out, memory.self, { t: 'decided', op, commits })

/** Handles the `synced` event: sends the messages, and adds the notes, that were waiting for that sync. */
export const onDiskSynced = (memory: Memory, out: Out): void => handleSyncCompleted(memory, announcerOf(memory, out))
