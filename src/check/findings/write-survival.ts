import type { NodeId, RequestId } from '../../kernel/ids.ts'
import { lookup } from '../../kernel/lookup.ts'
import type { RunContext } from '../run-context.ts'
import { memoizeFold } from './memoize-fold.ts'
import { appliedNotesOf } from './run-notes.ts'

/** Records that a replica applied the write `op` on top of the write `predecessor`, for the first time at `atUs`. */
interface PredecessorEdge {
  readonly op: RequestId
  readonly predecessor: RequestId | null
  readonly atUs: number
  readonly node: NodeId
  /** The position of `op` in the log of `node`; null if that node has no log. */
  readonly index: number | null
  /**
   * Whether the node applied the write a second time, later in its log, because it mistook a retry for a new request.
   * The write then legitimately supersedes everything before it in the log.
   */
  readonly isReapplied: boolean
  /**
   * Whether the write replaced its predecessor only after the write's response had reached the client. The write was
   * then accepted without knowledge of the predecessor, so the predecessor was discarded rather than superseded (unless
   * `isReapplied`).
   */
  readonly replacedAfterResponse: boolean
}

/**
 * The state needed to tell whether a write has survived or was lost. A write survives if a live replica holds it, or if
 * it was superseded by a write that survives.
 *
 * A write B supersedes a write A if a replica applied B on top of A before B was acknowledged. If that happened only
 * afterwards, B was accepted elsewhere without knowledge of A, and A is lost. The timing does not matter if B never got
 * a response, if the replica applied B a second time, or if B was appended to A.
 */
export interface WriteSurvival {
  /** For each key, which writes the replicas applied on top of which, oldest first. */
  readonly predecessorsByKey: ReadonlyMap<string, readonly PredecessorEdge[]>
  /**
   * For each key, the time of the newest entry that was evicted from `predecessorsByKey`. The fate of writes up to that
   * time is unknown.
   */
  readonly evictedUpToUs: ReadonlyMap<string, number>
  /** When the last fault ended; 0 if there has been none, and null while a fault is active. */
  readonly faultFreeSinceUs: number | null
}

/** The state at the start of a run, when no write has been applied and no fault has occurred. */
export const INITIAL_WRITE_SURVIVAL: WriteSurvival = {
  predecessorsByKey: new Map(),
  evictedUpToUs: new Map(),
  faultFreeSinceUs: 0,
}

/**
 * Bounds the record of which writes were applied on top of which. A higher limit would let older writes be checked for
 * loss, at the cost of a larger state.
 */
const MAX_PREDECESSOR_EDGES_PER_KEY = 96

/**
 * Records which writes the replicas applied on top of which in this event, and whether a fault is active. Detectors
 * later use this record to tell lost writes from superseded ones. They all start from the same state, so it is computed
 * once for all of them.
 */
export const trackWriteSurvival = memoizeFold<WriteSurvival>((state, event, context) => {
  let { predecessorsByKey, evictedUpToUs } = state
  for (const { key, op, predecessor, node, index: logIndex, keepsOldValue } of appliedNotesOf(event)) {
    const known = predecessorsByKey.get(key) ?? []
    const index = typeof logIndex === 'number' ? logIndex : null
    const isReapplied = known.some(
      edge => edge.op === op && edge.node === node && (edge.index ?? index ?? 0) < (index ?? 0),
    )
    // Several replicas may apply the same pair of writes. Only the first is recorded, because the predecessor survives
    // if any replica replaced it before the response to `op`.
    if (!isReapplied && known.some(edge => edge.op === op && edge.predecessor === predecessor)) continue
    const responseUs =
      context.history.findLast(candidate => candidate.id === op)?.returnedUs ?? Number.POSITIVE_INFINITY
    const replacedAfterResponse = event.atUs > responseUs && !keepsOldValue
    const edges = [...known, { op, predecessor, atUs: event.atUs, node, index, isReapplied, replacedAfterResponse }]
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
 * The earliest time at which a write can be declared lost or kept. `closedUs` is when its operation returned or was
 * given up. The replicas get `context.settlingUs` to repair themselves, counted from `closedUs` or from the end of the
 * last fault, whichever is later. There is no wait once the run is over. Undefined while a fault is active.
 */
export const settledAtUs = (state: WriteSurvival, closedUs: number, context: RunContext): number | undefined => {
  if (state.faultFreeSinceUs === null || context.faulty) return undefined
  return context.ended
    ? Math.min(context.nowUs, closedUs)
    : Math.max(state.faultFreeSinceUs, closedUs) + context.settlingUs
}

/**
 * The writes of `key` that have survived: the writes held by servers that are up, and all earlier writes that those
 * superseded, directly or indirectly.
 */
export const survivingWritesOf = (state: WriteSurvival, key: string, context: RunContext): ReadonlySet<RequestId> => {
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
 * Whether enough is known to tell if a write of `key`, invoked at `invokedUs`, has survived. That requires replicas
 * that report the writes they apply to this key, and a record of those reports that reaches back to `invokedUs`.
 */
export const canTellSurvival = (state: WriteSurvival, key: string, invokedUs: number): boolean =>
  state.predecessorsByKey.has(key) && invokedUs > (state.evictedUpToUs.get(key) ?? -1)

/**
 * Whether all servers are up, no fault is active and no message is in flight, so that nothing unseen could bring a
 * write back.
 */
export const isQuiescent = (context: RunContext): boolean =>
  context.serverMessagesInFlight === 0 &&
  !context.faulty &&
  context.servers.every(node => context.status(node) === 'up')
