import type { ReplicationReply } from './messages.ts'

/**
 * The leader's replication state for one follower (Raft paper, Figure 2), modelled on etcd's `tracker/progress.go`.
 *
 * Only the functions in this file change it. They keep matchIndex < nextIndex, but do not assert it, because a lab may
 * damage the leader's state on purpose and the run must go on.
 */
export type FollowerProgress = {
  /** The next entry to send. */
  nextIndex: number
  /** The follower's log is known to match the leader's up to this index. */
  matchIndex: number
  /**
   * - `probe`: the leader does not yet know where the logs match, so every message starts at the same `nextIndex`.
   *   Unlike etcd, it does not pause until the reply.
   * - `replicate`: the leader streams entries, and advances `nextIndex` without waiting for replies.
   * - `snapshot`: the follower needs discarded entries, and has not acknowledged the snapshot yet.
   */
  state: 'probe' | 'replicate' | 'snapshot'
  /** When the latest snapshot was sent, on the leader's clock. */
  snapshotSentUs: number
  /**
   * The latest round of heartbeats that the follower has acknowledged. The leader starts a round to confirm that it
   * still leads before it serves a read.
   */
  ackedRound: number
  /** When the leader sent the latest message that the follower has replied to, on the leader's clock. */
  ackedSentUs: number
  /** When the follower last replied, on the leader's clock. It starts as the time of the leader's election. */
  heardUs: number
}

/** Earlier than any clock reading. */
const LONG_AGO_US = Number.MIN_SAFE_INTEGER

/** Raft paper, Figure 2: "nextIndex: initialized to leader last log index + 1; matchIndex: initialized to 0". */
export const createFollowerProgress = (nextIndex: number, now: number): FollowerProgress => ({
  nextIndex,
  matchIndex: 0,
  state: 'probe',
  snapshotSentUs: LONG_AGO_US,
  ackedRound: 0,
  ackedSentUs: LONG_AGO_US,
  heardUs: now,
})

/** The probe asks whether the logs match up to `nextIndex - 1`. Entries that are known to match are never resent. */
export const enterProbeState = (progress: FollowerProgress, nextIndex: number): void => {
  progress.state = 'probe'
  progress.nextIndex = Math.max(progress.matchIndex + 1, nextIndex)
}

export const enterReplicateState = (progress: FollowerProgress): void => {
  progress.state = 'replicate'
  progress.nextIndex = progress.matchIndex + 1
}

export const enterSnapshotState = (progress: FollowerProgress, now: number): void => {
  progress.state = 'snapshot'
  progress.snapshotSentUs = now
}

/** In the `probe` state, nextIndex does not move, so the probe is repeated until the follower replies. */
export const recordSentEntries = (progress: FollowerProgress, count: number): void => {
  if (progress.state === 'replicate') progress.nextIndex += count
}

/** Returns whether matchIndex advanced. */
export const updateMatchIndex = (progress: FollowerProgress, index: number): boolean => {
  const hasAdvanced = index > progress.matchIndex
  if (hasAdvanced) progress.matchIndex = index
  progress.nextIndex = Math.max(progress.nextIndex, progress.matchIndex + 1)
  return hasAdvanced
}

/**
 * Whether a follower's rejection is out of date and should be ignored. The network can reorder and duplicate messages,
 * so a rejection may arrive after the leader has moved on: a snapshot is in flight, the logs are already known to match
 * that far, or a newer probe has been sent. `index` is the prevLogIndex of the rejected AppendEntries.
 */
export const isStaleRejection = ({ state, matchIndex, nextIndex }: FollowerProgress, index: number): boolean =>
  state === 'snapshot' || index <= matchIndex || (state === 'probe' && index !== nextIndex - 1)

/**
 * Records what any reply in the current term proves: the follower is alive, and it still followed this leader when it
 * received the request. The reply echoes that request's heartbeat round and send time.
 */
export const recordFollowerContact = (
  progress: FollowerProgress,
  { round, sentUs }: ReplicationReply,
  now: number,
): void => {
  progress.heardUs = now
  progress.ackedRound = Math.max(progress.ackedRound, round)
  progress.ackedSentUs = Math.max(progress.ackedSentUs, sentUs)
}
