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
  /** The position of `op` in the log of `node`; null without a log. */
  readonly logIndex: number | null
  /**
   * Whether `node` had already applied `op` earlier in its log, and applied it again because it mistook a retry for a
   * new request.
   */
  readonly isReapplied: boolean
  /**
   * Whether `op` had already returned to its client when `node` overwrote `predecessor` with it. Such a late overwrite
   * does not by itself supersede `predecessor` (see `WriteSurvivalState`).
   */
  readonly replacedAfterResponse: boolean
}

/**
 * What detectors record in order to tell whether a write survives: a live replica holds it, or a surviving write
 * superseded it.
 *
 * An ordinary overwrite is ordered after the old value before it is acknowledged. An overwrite that happens only later
 * resolves a conflict by discarding a write, as last-writer-wins does when a partition heals. So B supersedes A if some
 * replica applies B on top of A, and one of these holds:
 * - B has not returned to its client yet.
 * - B is an append, so the value of A is still there.
 * - The replica mistook a retry of B for a new request, and so its log has B again after A (`isReapplied`).
 */
export interface WriteSurvivalState {
  /**
   * For each key, a record of which write replaced which on the replicas, oldest first. Each edge links a write to the
   * write that the replica held just before.
   */
  readonly predecessorsByKey: ReadonlyMap<string, readonly PredecessorEdge[]>
  /**
   * For each key, the `atUs` of the newest edge dropped from `predecessorsByKey` to save memory. A write invoked by
   * then may be missing edges, so it cannot be checked for loss.
   */
  readonly evictedUpToUs: ReadonlyMap<string, number>
  /** When the last fault ended. It is 0 if there has been no fault, and null during a fault. */
  readonly faultFreeSinceUs: number | null
}

export const INITIAL_WRITE_SURVIVAL_STATE: WriteSurvivalState = {
  predecessorsByKey: new Map(),
  evictedUpToUs: new Map(),
  faultFreeSinceUs: 0,
}

/**
 * The limit on each key's edges in `predecessorsByKey`. Beyond it the oldest edge is dropped, and writes invoked up to
 * that edge's time can no longer be checked for loss.
 */
const MAX_PREDECESSOR_EDGES_PER_KEY = 96

/** Records which write replaced which, and when faults ended. Memoized because several detectors share it. */
export const writeSurvivalStateAfterEvent = memoizeFold<WriteSurvivalState>((state, event, context) => {
  let { predecessorsByKey, evictedUpToUs } = state
  for (const { key, op, predecessor, node, index, keepsOldValue } of appliedWritesOf(event)) {
    const known = predecessorsByKey.get(key) ?? []
    const logIndex = typeof index === 'number' ? index : null
    const isReapplied =
      logIndex !== null &&
      known.some(edge => edge.op === op && edge.node === node && edge.logIndex !== null && edge.logIndex < logIndex)
    // Record only the first replica that replaces `predecessor` with `op`. Later replicas are merely catching up.
    if (!isReapplied && known.some(edge => edge.op === op && edge.predecessor === predecessor)) continue
    const responseUs =
      context.history.findLast(candidate => candidate.id === op)?.returnedUs ?? Number.POSITIVE_INFINITY
    const replacedAfterResponse = event.atUs > responseUs && !keepsOldValue
    const edges = [...known, { op, predecessor, atUs: event.atUs, node, logIndex, isReapplied, replacedAfterResponse }]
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
 * The earliest time at which a write can be declared lost or kept. Undefined while a fault is active.
 *
 * The replicas get `context.settlingUs` to repair themselves, after both the last fault and the operation to report
 * (the write, or a dirty read of it) have ended. A run that has ended with no events pending needs no such wait.
 */
export const lossCheckDueUs = (
  state: WriteSurvivalState,
  reportedOpEndedUs: number,
  context: DetectorContext,
): number | undefined => {
  if (state.faultFreeSinceUs === null || context.faulty) return undefined
  return context.ended && !context.endedWithEventsPending
    ? Math.min(context.nowUs, reportedOpEndedUs)
    : Math.max(state.faultFreeSinceUs, reportedOpEndedUs) + context.settlingUs
}

/**
 * The writes of `key` that are not lost. These are the writes that live servers hold, and every write that a surviving
 * write has superseded.
 */
export const survivingWritesOf = (
  state: WriteSurvivalState,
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
  for (const { op, predecessor, isReapplied, replacedAfterResponse } of state.predecessorsByKey.get(key) ?? []) {
    if (predecessor === null || (replacedAfterResponse && !isReapplied)) continue
    const known = supersededByWrite.get(op)
    if (known === undefined) supersededByWrite.set(op, [predecessor])
    else known.push(predecessor)
  }
  for (const op of surviving) for (const over of supersededByWrite.get(op) ?? []) surviving.add(over)
  return surviving
}

/**
 * Whether a write of `key` invoked at `invokedUs` can be checked for loss. The replicas must report the writes that
 * they apply to this key, and the record of those reports must reach back to `invokedUs`.
 */
export const canCheckWriteForLoss = (state: WriteSurvivalState, key: string, invokedUs: number): boolean =>
  state.predecessorsByKey.has(key) && invokedUs > (state.evictedUpToUs.get(key) ?? -1)

/**
 * Whether all servers are up, no fault is active, and no messages are in flight between servers. Detectors then take
 * the loss of a write as final.
 */
export const isQuiescent = (context: DetectorContext): boolean =>
  context.serverMessagesInFlight === 0 &&
  !context.faulty &&
  context.servers.every(node => context.status(node) === 'up')
