/** How the coordinator and the participants keep a promise or a decision to themselves until it is on their disk. */

import type { NodeId, RequestId } from '../../kernel/ids.ts'
import type { Outbox } from '../../kernel/protocol.ts'
import { NOTE_TEXTS } from '../../kernel/trace-texts.ts'
import { booleanOption } from '../options.ts'
import { type DiskSyncState, handleSyncCompleted, sendWhenDurable } from '../shared/disk-sync.ts'
import { replyToCall } from '../shared/reply-to-call.ts'
import type { TwoPhaseCommitMessage } from './messages.ts'

export const commitAwaitSyncOption = booleanOption({
  default: false,
  doc: 'Send a vote, a decision or an acknowledgement only after the disk has synced. On a node with `syncMs` the default is true.',
})

/** The trace's `decided` note waits for the sync like a message, because a crash before then undoes the decision. */
type DecisionNote = { readonly t: 'decided'; readonly op: RequestId; readonly commits: boolean }
type Announcement = TwoPhaseCommitMessage | DecisionNote

export type CommitDiskSync = DiskSyncState<Announcement, null>
type Memory = {
  readonly self: NodeId
  readonly config: { readonly awaitSync: boolean }
  readonly diskSync: CommitDiskSync
}
type Out = Outbox<TwoPhaseCommitMessage, never>

const announcerOf = ({ self }: Memory, out: Out) => ({
  send: (to: NodeId, m: Announcement): void => {
    if (m.t === 'decided') out.note(NOTE_TEXTS.decided, { about: m.op, value: m.commits ? 'commit' : 'abort' })
    else if (m.t === 'answer') replyToCall(self, out, to, m, m.result)
    else out.send(to, m)
  },
})

/** Call this for every change to the disk, before announcing it. Without `awaitSync`, nothing waits for the sync. */
export const requestSync = ({ config, diskSync }: Memory, out: Out): void => {
  if (config.awaitSync) diskSync.dirty = true
  else out.sync()
}

export const sendAfterSync = (memory: Memory, to: NodeId, message: TwoPhaseCommitMessage, out: Out): void =>
  sendWhenDurable<Announcement>(memory, announcerOf(memory, out), to, message)

export const noteDecisionAfterSync = (memory: Memory, op: RequestId, commits: boolean, out: Out): void =>
  sendWhenDurable<Announcement>(memory, announcerOf(memory, out), memory.self, { t: 'decided', op, commits })

export const releaseAnnouncements = (memory: Memory, out: Out): void =>
  handleSyncCompleted(memory, announcerOf(memory, out))
