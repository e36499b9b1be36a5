import type { NodeId, RequestId } from '../../kernel/ids.ts'
import { lookup } from '../../kernel/lookup.ts'
import type { DetectorContext } from '../detector-context.ts'
import { memoizeFold } from './memoize-fold.ts'
import { appliedWritesOf } from './run-notes.ts'

/**
 * Records that at `atUs` the replica `node` applied the write `op` on top of `predecessor` (null for the initial
 * value).
 */
interface PredecessorEdge {
  readonly op: RequestId
  readonly predecessor: RequestId | null
  readonly atUs: number
  readonly node: NodeId
  /** The position of `op` in the log of `node`; null if the protocol keeps no log. */
  readonly logIndex: number | null
  /**
   * True if `op` replaced `predecessor` in the ordinary way, so that `predecessor` does not count as lost. False if the
   * replica discarded `predecessor` to resolve a conflict.
   */
  readonly supersedes: boolean
}

/**
 * What detectors need in order to decide whether a write was lost. The record of overwrites tells a lost write from a
 * write that was simply replaced. The end of the last fault tells whether the replicas have had time to recover.
 */
export interface ReplicationHistory {
  /**
   * For each key, a record of which write replaced which on the replicas, oldest first. Each edge links a write to the
   * write that the replica held just before.
   */
  readonly predecessorsByKey: ReadonlyMap<string, readonly PredecessorEdge[]>
  /**
   * For each key, the time of the newest entry that was dropped from `predecessorsByKey` to save memory. Writes invoked
   * up to that time cannot be checked for loss.
   */
  readonly evictedUpToUs: ReadonlyMap<string, number>
  /** When the last fault ended. It is 0 if there has been no fault, and null during a fault. */
  readonly faultFreeSinceUs: number | null
}

export const EMPTY_REPLICATION_HISTORY: ReplicationHistory = {
  predecessorsByKey: new Map(),
  evictedUpToUs: new Map(),
  faultFreeSinceUs: 0,
}

/**
 * How many overwrites are remembered for each key; a rough choice that bounds memory. Beyond it the oldest is dropped,
 * and writes that were invoked before that overwrite can no longer be checked for loss.
 */
const MAX_PREDECESSOR_EDGES_PER_KEY = 96

/**
 * Updates the `ReplicationHistory` with the writes that replicas applied in an event, and with the start or end of a
 * fault. Memoized because several detectors call this function for the same event.
 */
export const replicationHistoryAfterEvent = memoizeFold<ReplicationHistory>((state, event, context) => {
  let { predecessorsByKey, evictedUpToUs } = state
  for (const { key, op, predecessor, node, index, keepsOldValue } of appliedWritesOf(event)) {
    const known = predecessorsByKey.get(key) ?? []
    const logIndex = typeof index === 'number' ? index : null
    // Check whether this replica has already applied `op` at an earlier position in its log. That happens when a
    // client's retry is mistaken for a new request.
    const isDuplicateInLog =
      logIndex !== null &&
      known.some(edge => edge.op === op && edge.node === node && edge.logIndex !== null && edge.logIndex < logIndex)
    // Skip a replica that is merely catching up, which means that some replica has already applied `op` on top of the
    // same `predecessor`. A retry that was executed twice is not catching up, but a second write.
    const isCatchingUp = !isDuplicateInLog && known.some(edge => edge.op === op && edge.predecessor === predecessor)
    if (isCatchingUp) continue
    const responseUs =
      context.history.findLast(candidate => candidate.id === op)?.returnedUs ?? Number.POSITIVE_INFINITY
    // Decide whether `predecessor` was replaced in the ordinary way, or lost a conflict and so may count as a lost
    // write. Lagging replicas were skipped above. So if `op` has already returned to its client, this replica must be
    // choosing between concurrent writes, as last-writer-wins does when a partition heals.
    const isLate = event.atUs > responseUs
    // An append discards nothing and a duplicate runs as a new request, so neither resolves a conflict, even if late.
    const supersedes = !isLate || keepsOldValue || isDuplicateInLog
    const edges = [...known, { op, predecessor, atUs: event.atUs, node, logIndex, supersedes }]
    // Bound memory by dropping the oldest edge. Note its time, because older writes can no longer be checked for loss.
    if (edges.length > MAX_PREDECESSOR_EDGES_PER_KEY)
      evictedUpToUs = new Map(evictedUpToUs).set(key, edges.shift()?.atUs ?? 0)
    predecessorsByKey = new Map(predecessorsByKey).set(key, edges)
  }
  const faultFreeSinceUs = context.faulty ? null : (state.faultFreeSinceUs ?? event.atUs)
  return predecessorsByKey === state.predecessorsByKey && faultFreeSinceUs === state.faultFreeSinceUs
    ? state
    : { predecessorsByKey, evictedUpToUs, faultFreeSinceUs }
})

/**
 * The earliest time at which a detector may decide whether a write was lost, or undefined while a fault is active.
 *
 * The replicas get `context.settlingUs` for repairs, counted from `opEndedUs` (the end of the operation being checked)
 * or from the end of the last fault, whichever is later. A run that has ended with no events pending needs no wait.
 */
export const lossCheckDueUs = (
  state: ReplicationHistory,
  opEndedUs: number,
  context: DetectorContext,
): number | undefined => {
  if (state.faultFreeSinceUs === null) return undefined
  return context.ended && !context.endedWithEventsPending
    ? context.nowUs
    : Math.max(state.faultFreeSinceUs, opEndedUs) + context.settlingUs
}

/**
 * The writes of `key` that are not lost. These are the writes that live servers hold, and the older writes that those
 * superseded, directly or through others. Being overwritten in the ordinary way is not a loss.
 */
export const survivingWritesOf = (
  state: ReplicationHistory,
  key: string,
  context: DetectorContext,
): ReadonlySet<RequestId> => {
  const surviving = new Set<RequestId>()
  for (const node of context.servers) {
    const copy = context.status(node) === 'up' ? lookup(context.view(node).values, key) : undefined
    for (const op of [copy?.op, ...(copy?.siblings ?? []).map(sibling => sibling.op)]) {
      if (op !== null && op !== undefined) surviving.add(op)
    }
  }
  const supersededByWrite = new Map<RequestId, RequestId[]>()
  for (const { op, predecessor, supersedes } of state.predecessorsByKey.get(key) ?? []) {
    if (predecessor === null || !supersedes) continue
    const known = supersededByWrite.get(op)
    if (known === undefined) supersededByWrite.set(op, [predecessor])
    else known.push(predecessor)
  }
  for (const op of surviving) for (const older of supersededByWrite.get(op) ?? []) surviving.add(older)
  return surviving
}

/** Whether enough is known to tell if a write of `key`, invoked at `invokedUs`, was lost. */
export const canCheckWriteForLoss = (replication: ReplicationHistory, key: string, invokedUs: number): boolean => {
  const hasRecordedOverwrites = replication.predecessorsByKey.has(key)
  const doesRecordReachBack = invokedUs > (replication.evictedUpToUs.get(key) ?? -1)
  return hasRecordedOverwrites && doesRecordReachBack
}

/**
 * Whether all servers are up, no fault is active, and no messages are in flight between servers. Detectors then take
 * the loss of a write as final.
 */
export const isQuiescent = (context: DetectorContext): boolean =>
  context.serverMessagesInFlight === 0 &&
  !context.faulty &&
  context.servers.every(node => context.status(node) === 'up')
