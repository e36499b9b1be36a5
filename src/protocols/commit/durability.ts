/** Holds back the votes and decisions of two-phase commit until they are on the sender's disk. */

import type { NodeId, RequestId } from '../../kernel/ids.ts'
import type { Outbox } from '../../kernel/protocol.ts'
import { NOTE_TEXTS } from '../../kernel/trace-texts.ts'
import { booleanOption } from '../options.ts'
import { type DiskSyncState, handleSyncCompleted, sendWhenDurable } from '../shared/disk-sync.ts'
import { replyToCall } from '../shared/reply-to-call.ts'
import type { TwoPhaseCommitMessage } from './messages.ts'

/**
 * The option `awaitSync` of two-phase commit: whether a node waits for its disk before it reveals a vote or a decision.
 * The node syncs every change either way, so the option decides only whether it waits.
 */
export const twoPhaseCommitAwaitSyncOption = booleanOption({
  // The lab overrides this with true for a node whose disk is slow (`syncMs`).
  default: false,
  doc: 'Send a vote, a decision or an acknowledgement only after the disk has synced. On a node with `syncMs` the default is true.',
})

/**
 * A decision that is yet to be noted in the trace. A crash can undo a decision until it is on disk, so the note is
 * queued with the messages that wait for the disk to sync.
 */
type DecisionNote = { readonly t: 'decided'; readonly op: RequestId; readonly commits: boolean }
type MessageOrNote = TwoPhaseCommitMessage | DecisionNote
/**
 * `DiskSyncState` can also track up to which index a log is durable, as Raft needs. Two-phase commit does not use that.
 */
type NoLogPosition = null

/** Whether a node's disk has unsynced changes, and the messages and trace notes that are held back until it syncs. */
export type TwoPhaseCommitDiskSyncState = DiskSyncState<MessageOrNote, NoLogPosition>
type Memory = {
  readonly self: NodeId
  readonly config: { readonly awaitSync: boolean }
  readonly diskSync: TwoPhaseCommitDiskSyncState
}
type Out = Outbox<TwoPhaseCommitMessage, never>

/**
 * Wraps `out` so that `send` also accepts a `DecisionNote`, which it adds to the trace. A reply to a client goes
 * through `replyToCall`, because the client may be this node itself.
 */
const messageAndNoteOutbox = ({ self }: Memory, out: Out) => ({
  send: (to: NodeId, m: MessageOrNote): void => {
    if (m.t === 'decided') out.note(NOTE_TEXTS.decided, { about: m.op, value: m.commits ? 'commit' : 'abort' })
    else if (m.t === 'answer') replyToCall(self, out, to, m, m.result)
    else out.send(to, m)
  },
})

/**
 * Makes sure that a change to the disk is synced. Call it before sending any message that reveals the change. With the
 * option `awaitSync`, `syncIfDirty` starts the sync at the end of the event. Without it, a sync starts at once, and
 * nothing waits for it.
 */
export const markDiskChanged = ({ config, diskSync }: Memory, out: Out): void => {
  if (config.awaitSync) diskSync.dirty = true
  else out.sync()
}

/**
 * Sends a message, such as a vote or a decision, once all changes to the disk so far have been synced. With the option
 * `awaitSync` off, sends it at once.
 */
export const announceWhenDurable = (memory: Memory, out: Out, to: NodeId, message: TwoPhaseCommitMessage): void =>
  sendWhenDurable(memory, messageAndNoteOutbox(memory, out), to, message)

/** Adds the `decided` note to the trace once the decision is on disk. `commits` is false for an abort. */
export const traceDecisionWhenDurable = (memory: Memory, out: Out, op: RequestId, commits: boolean): void =>
  // The note waits in the queue of held messages. Every entry there needs a recipient, but a note's is ignored.
  sendWhenDurable(memory, messageAndNoteOutbox(memory, out), memory.self, { t: 'decided', op, commits })

/**
 * Handles the `synced` event: sends the votes, decisions and replies that were held back for this disk sync, and adds
 * the held `decided` notes to the trace.
 */
export const releaseHeldMessages = (memory: Memory, out: Out): void =>
  handleSyncCompleted(memory, messageAndNoteOutbox(memory, out))
