import { isDeletion, type NodeId, type RequestId } from '../../kernel/ids.ts'
import { lookup } from '../../kernel/lookup.ts'
import { NOTE_TEXTS } from '../../kernel/trace-texts.ts'
import type { DetectorContext } from '../detector-context.ts'
import { memoizeFold } from './memoize-fold.ts'
import { appliedWritesOf, copiesOf } from './run-notes.ts'

/** The replica `node` applied the write `op` on top of `predecessor` (null for the initial value). */
interface PredecessorEdge {
  readonly op: RequestId
  readonly predecessor: RequestId | null
  readonly atUs: number
  readonly node: NodeId
  /** The position of `op` in the log of `node`; null if the protocol keeps no log. */
  readonly logIndex: number | null
  /** False if the replica discarded `predecessor` to resolve a conflict, in which case that write may count as lost. */
  readonly supersedes: boolean
}

/** Tells a lost write from one that was simply replaced. */
export interface OverwriteRecord {
  /** Oldest first. */
  readonly predecessorsByKey: ReadonlyMap<string, readonly PredecessorEdge[]>
  /** For each key, the time up to which `predecessorsByKey` has been trimmed to save memory. */
  readonly evictedUpToUs: ReadonlyMap<string, number>
  /** When the last fault ended. It is 0 if there has been no fault, and null during a fault. */
  readonly faultFreeSinceUs: number | null
  /** Whether a message queue has accepted a write. Behind a queue, writes are applied only after their OK. */
  readonly hasQueue: boolean
}

export const EMPTY_OVERWRITE_RECORD: OverwriteRecord = {
  predecessorsByKey: new Map(),
  evictedUpToUs: new Map(),
  faultFreeSinceUs: 0,
  hasQueue: false,
}

const MAX_PREDECESSOR_EDGES_PER_KEY = 96

export const overwriteRecordAfterEvent = memoizeFold<OverwriteRecord>((state, event, context) => {
  let { predecessorsByKey, evictedUpToUs } = state
  const hasQueue =
    state.hasQueue || event.effects.some(effect => effect.type === 'note' && effect.text === NOTE_TEXTS.queued)
  for (const { key, op, predecessor, node, index, keepsOldValue } of appliedWritesOf(event)) {
    const known = predecessorsByKey.get(key) ?? []
    const logIndex = typeof index === 'number' ? index : null
    // A log holds an operation twice if a client's retry was mistaken for a new request.
    const isDuplicateInLog =
      logIndex !== null &&
      known.some(edge => edge.op === op && edge.node === node && edge.logIndex !== null && edge.logIndex < logIndex)
    // Record each overwrite only once, however many replicas repeat it. Otherwise a replica that catches up late would
    // seem to be resolving a conflict.
    const isCatchingUp = !isDuplicateInLog && known.some(edge => edge.op === op && edge.predecessor === predecessor)
    if (isCatchingUp) continue
    const responseUs =
      context.history.findLast(candidate => candidate.id === op)?.returnedUs ?? Number.POSITIVE_INFINITY
    // Treat a new overwrite that happens after `op` has returned as conflict resolution, as when last-writer-wins picks
    // a winner after a partition heals. Appends and retries that ran twice are exempt: neither picks a winner.
    const isLate = event.atUs > responseUs && (!hasQueue || known.some(edge => edge.op === op))
    const supersedes = (!isLate || keepsOldValue || isDuplicateInLog) && !isDeletion(op)
    const edges = [...known, { op, predecessor, atUs: event.atUs, node, logIndex, supersedes }]
    if (edges.length > MAX_PREDECESSOR_EDGES_PER_KEY)
      evictedUpToUs = new Map(evictedUpToUs).set(key, edges.shift()?.atUs ?? 0)
    predecessorsByKey = new Map(predecessorsByKey).set(key, edges)
  }
  // A copy on another store derives from the latest write that has not been deleted since.
  for (const { key, op, node } of copiesOf(event)) {
    const known = predecessorsByKey.get(key) ?? []
    const source = known.findLast(
      (edge, at) => !known.slice(at).some(next => next.node === edge.node && isDeletion(next.op)),
    )
    if (source === undefined) continue
    const edge = { op, predecessor: source.op, atUs: event.atUs, node, logIndex: null, supersedes: true }
    predecessorsByKey = new Map(predecessorsByKey).set(key, [...known, edge])
  }
  const faultFreeSinceUs = context.faulty ? null : (state.faultFreeSinceUs ?? event.atUs)
  return predecessorsByKey === state.predecessorsByKey &&
    faultFreeSinceUs === state.faultFreeSinceUs &&
    hasQueue === state.hasQueue
    ? state
    : { predecessorsByKey, evictedUpToUs, faultFreeSinceUs, hasQueue }
})

/** The earliest time at which a write may be declared lost, or undefined while a fault is active. */
export const lossCheckDueUs = (
  state: OverwriteRecord,
  opEndedUs: number,
  context: DetectorContext,
): number | undefined => {
  if (state.faultFreeSinceUs === null) return undefined
  return context.ended && !context.endedWithEventsPending
    ? context.nowUs
    : Math.max(state.faultFreeSinceUs, opEndedUs) + context.settlingUs
}

/** The writes that live servers hold, and all that those superseded: an ordinary overwrite is not a loss. */
export const survivingWritesOf = (
  state: OverwriteRecord,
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

export const unappliedWritesOf = (context: DetectorContext): ReadonlySet<RequestId> =>
  new Set(context.servers.flatMap(node => context.view(node).unapplied ?? []))

/** Unless the record reaches back to `invokedUs`, a write that was simply overwritten would look lost. */
export const canCheckWriteForLoss = (replication: OverwriteRecord, key: string, invokedUs: number): boolean => {
  const hasRecordedOverwrites = replication.predecessorsByKey.has(key)
  const doesRecordReachBack = invokedUs > (replication.evictedUpToUs.get(key) ?? -1)
  return hasRecordedOverwrites && doesRecordReachBack
}

export const isQuiescent = (context: DetectorContext): boolean =>
  context.serverMessagesInFlight === 0 &&
  !context.faulty &&
  context.servers.every(node => context.status(node) === 'up')
