import type { NodeId, RequestId } from '../../kernel/ids.ts'
import { lookup } from '../../kernel/lookup.ts'
import type { RunContext } from '../run-context.ts'
import { memoizeFold } from './memoize-fold.ts'
import { appliedWritesOf } from './run-notes.ts'

/** Records that at `atUs` the replica `node` applied the write `op` while it held the earlier write `predecessor`. */
interface PredecessorEdge {
  readonly op: RequestId
  readonly predecessor: RequestId | null
  readonly atUs: number
  readonly node: NodeId
  /** The position of `op` in the replica's log; null if it has no log. */
  readonly index: number | null
  /** Whether the replica had already applied `op` earlier in its log, and took a retry for a new request. */
  readonly isReapplied: boolean
  /**
   * Whether this replica overwrote `predecessor` only after `op` had returned to its client, as when a write that was
   * accepted elsewhere is replicated late.
   */
  readonly replacedAfterResponse: boolean
}

/**
 * What detectors record in order to tell whether a write survives, that is, has not been lost. A write survives if a
 * live replica holds it, or if it was superseded by a write that survives.
 *
 * B supersedes A if a replica overwrote A with B before B returned to its client: an ordinary overwrite. If the replica
 * did so only afterwards, B was accepted elsewhere without knowledge of A, so A is lost. But B supersedes A at any time
 * if B never returned, if B is an append (A is still there), or if a retry made B take effect again later in the log.
 */
export interface WriteSurvival {
  /** For each key, the order in which replicas applied its writes, as edges, oldest first. */
  readonly predecessorsByKey: ReadonlyMap<string, readonly PredecessorEdge[]>
  /** For each key, the time of the last edge dropped to save memory. Writes up to then cannot be checked for loss. */
  readonly evictedUpToUs: ReadonlyMap<string, number>
  /** When the last fault ended (0 if there was none, null during one). Replicas get time to settle from then on. */
  readonly faultFreeSinceUs: number | null
}

export const INITIAL_WRITE_SURVIVAL: WriteSurvival = {
  predecessorsByKey: new Map(),
  evictedUpToUs: new Map(),
  faultFreeSinceUs: 0,
}

/** A higher limit would let older writes be checked for loss, at the cost of a larger state. */
const MAX_PREDECESSOR_EDGES_PER_KEY = 96

/**
 * Records the writes that replicas applied in this event, and whether a fault is active. It is memoized because several
 * detectors call it with the same state and event.
 */
export const trackWriteSurvival = memoizeFold<WriteSurvival>((state, event, context) => {
  let { predecessorsByKey, evictedUpToUs } = state
  for (const { key, op, predecessor, node, index: logIndex, keepsOldValue } of appliedWritesOf(event)) {
    const known = predecessorsByKey.get(key) ?? []
    const index = typeof logIndex === 'number' ? logIndex : null
    const isReapplied = known.some(
      edge => edge.op === op && edge.node === node && (edge.index ?? index ?? 0) < (index ?? 0),
    )
    // Of the replicas that apply the same pair of writes, only the first matters: `op` supersedes `predecessor` if any
    // of them applied it before `op` returned.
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
 * The earliest time at which a write can be declared lost or kept, given when its client stopped waiting (`endedUs`).
 * The replicas get `context.settlingUs` after that, and after the last fault, to repair themselves. Once the run is
 * over, every write is due at once. Undefined while a fault is active.
 */
export const settledAtUs = (state: WriteSurvival, endedUs: number, context: RunContext): number | undefined => {
  if (state.faultFreeSinceUs === null || context.faulty) return undefined
  return context.ended
    ? Math.min(context.nowUs, endedUs)
    : Math.max(state.faultFreeSinceUs, endedUs) + context.settlingUs
}

/** The writes of `key` that are not lost: those that live servers hold, and all that those superseded, transitively. */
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
 * Whether a write of `key` invoked at `invokedUs` can be checked for loss. The replicas must report the writes that
 * they apply to this key, and the record of those reports must reach back that far.
 */
export const canTellSurvival = (state: WriteSurvival, key: string, invokedUs: number): boolean =>
  state.predecessorsByKey.has(key) && invokedUs > (state.evictedUpToUs.get(key) ?? -1)

/** Whether all servers are up, with no fault and no messages in flight between them, so no lost write can reappear. */
export const isQuiescent = (context: RunContext): boolean =>
  context.serverMessagesInFlight === 0 &&
  !context.faulty &&
  context.servers.every(node => context.status(node) === 'up')
