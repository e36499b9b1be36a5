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
  /** Whether `op` is a legitimate successor of `predecessor`, so that overwriting `predecessor` did not lose it. */
  readonly supersedes: boolean
}

/**
 * What detectors record in order to tell whether a write survives or is lost. A write survives if a live replica holds
 * it, or if a surviving write superseded it.
 *
 * Write B supersedes write A if a replica applies B on top of A before B returns to its client, as in any ordinary
 * overwrite. If B had already returned, the replica is settling a conflict by discarding A, as last-writer-wins does
 * when a partition heals. That does not count as superseding, with two exceptions:
 * - B is an append, so the value of A is still there.
 * - The replica mistook a retry of B for a new request, and its log reads B, A, B. That is a duplicate, not a conflict.
 */
export interface WriteSurvivalState {
  /**
   * For each key, a record of which write replaced which on the replicas, oldest first. Each edge links a write to the
   * write that the replica held just before.
   */
  readonly predecessorsByKey: ReadonlyMap<string, readonly PredecessorEdge[]>
  /**
   * For each key, the time up to which its entries in `predecessorsByKey` have been dropped to save memory. A write
   * that was invoked at or before that time cannot be checked for loss.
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
 * How many overwrites are remembered for each key; a rough choice that bounds memory. Beyond it the oldest is dropped,
 * and writes that were invoked before that overwrite can no longer be checked for loss.
 */
const MAX_PREDECESSOR_EDGES_PER_KEY = 96

/**
 * Records which write replaced which, to tell whether a write is lost. Also records when the last fault ended, because
 * the replicas get time for repairs after that. Memoized because several detectors share it.
 */
export const survivalStateAfterEvent = memoizeFold<WriteSurvivalState>((state, event, context) => {
  let { predecessorsByKey, evictedUpToUs } = state
  for (const { key, op, predecessor, node, index, keepsOldValue } of appliedWritesOf(event)) {
    const known = predecessorsByKey.get(key) ?? []
    const logIndex = typeof index === 'number' ? index : null
    const isDuplicateInLog =
      logIndex !== null &&
      known.some(edge => edge.op === op && edge.node === node && edge.logIndex !== null && edge.logIndex < logIndex)
    // Only the first replica to replace `predecessor` with `op` counts. Later replicas are merely catching up.
    const isCatchingUp = !isDuplicateInLog && known.some(edge => edge.op === op && edge.predecessor === predecessor)
    if (isCatchingUp) continue
    const responseUs =
      context.history.findLast(candidate => candidate.id === op)?.returnedUs ?? Number.POSITIVE_INFINITY
    const supersedes = event.atUs <= responseUs || keepsOldValue || isDuplicateInLog
    const edges = [...known, { op, predecessor, atUs: event.atUs, node, logIndex, supersedes }]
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
 * The earliest time at which a write can be declared lost or kept. Undefined while a fault is active. `opEndedUs` is
 * when the write ended or, if the finding is about a read of that write, when the read ended.
 *
 * The replicas get `context.settlingUs` for repairs, counted from `opEndedUs` or from the end of the last fault,
 * whichever is later. A run that has ended with no events pending needs no such wait.
 */
export const lossCheckDueUs = (
  state: WriteSurvivalState,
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
  for (const { op, predecessor, supersedes } of state.predecessorsByKey.get(key) ?? []) {
    if (predecessor === null || !supersedes) continue
    const known = supersededByWrite.get(op)
    if (known === undefined) supersededByWrite.set(op, [predecessor])
    else known.push(predecessor)
  }
  for (const op of surviving) for (const older of supersededByWrite.get(op) ?? []) surviving.add(older)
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
