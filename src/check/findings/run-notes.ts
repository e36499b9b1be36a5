import type { NodeId, RequestId } from '../../kernel/ids.ts'
import { canonicalJson, type Json } from '../../kernel/json.ts'
import type { ClientRequest, History, Operation } from '../../kernel/operation.ts'
import type { TraceEvent } from '../../kernel/trace.ts'
import { casInput, isCasMismatch } from '../model.ts'
import type { RunContext } from '../run-context.ts'
import { transactionAccessesOf } from '../transaction.ts'

/**
 * A replica's report, made with `out.note('applied', …)`, that it applied the write `op` on top of the write
 * `predecessor`. The predecessor is null if `op` replaced the initial value.
 */
export interface AppliedNote {
  readonly node: NodeId
  readonly key: string
  readonly op: RequestId
  readonly predecessor: RequestId | null
  /**
   * The write's position in the node's log; undefined if the node has no log. A node that applies the same position
   * again is replaying its log, as after a restart.
   */
  readonly index: Json | undefined
  /** Whether the replica still holds the old value as well, as when a record is appended to a log. */
  readonly keepsOldValue: boolean
  /**
   * The node that told the replica to apply the write, such as a lease holder writing to storage. Null if the replica
   * acted on its own.
   */
  readonly orderedBy: NodeId | null
}

/** The writes that replicas applied during an event, in order, as they reported them with `out.note('applied', …)`. */
export const appliedNotesOf = (event: TraceEvent): readonly AppliedNote[] => {
  const notes: AppliedNote[] = []
  for (const effect of event.effects) {
    if (effect.type !== 'note' || effect.text !== 'applied') continue
    const data = effect.data as { readonly [name in 'key' | 'op' | 'over' | 'index' | 'keeps' | 'by']?: Json }
    if (typeof data?.key !== 'string' || typeof data.op !== 'string') continue
    const predecessor = typeof data.over === 'string' ? (data.over as RequestId) : null
    const orderedBy = typeof data.by === 'string' ? (data.by as NodeId) : null
    const { key, index } = data
    notes.push({
      node: effect.node,
      key,
      op: data.op as RequestId,
      predecessor,
      index,
      keepsOldValue: data.keeps === true,
      orderedBy,
    })
  }
  return notes
}

/**
 * The request that a client invoked in this event, if any. A busy client handles its request in a later event, marked
 * `waited`, which does not count as a second invocation.
 */
export const invokedRequestOf = ({ cause }: TraceEvent): ClientRequest | undefined =>
  cause.type === 'invoke' && cause.waited !== true ? cause.request : undefined

/** The `rolled back` notes of an event, each of which says that a replica undid a write. */
export const rolledBackNotesOf = (event: TraceEvent): readonly Pick<AppliedNote, 'node' | 'key' | 'op'>[] =>
  event.effects.flatMap(effect => {
    if (effect.type !== 'note' || effect.text !== 'rolled back') return []
    const data = effect.data as { readonly key?: Json; readonly op?: Json } | null
    if (typeof data?.key !== 'string' || typeof data.op !== 'string') return []
    return [{ node: effect.node, key: data.key, op: data.op as RequestId }]
  })

/** The operations that the event completed, as the history now has them. */
export const completedOperationsOf = (event: TraceEvent, context: RunContext): History => {
  const completed: Operation[] = []
  for (const effect of event.effects) {
    if (effect.type !== 'completed') continue
    const op = context.history.findLast(candidate => candidate.id === effect.op)
    if (op !== undefined) completed.push(op)
  }
  return completed
}

/**
 * The value with which an operation overwrites a key, as canonical JSON; undefined if it does not overwrite the key, or
 * failed.
 */
export const valueWrittenBy = (op: Operation, key = op.key): string | undefined => {
  if (op.outcome === 'fail') return undefined
  if (op.kind === 'txn') {
    const last = transactionAccessesOf(op).findLast(
      access => access.f === 'w' && access.key === key && access.adds === undefined,
    )
    return last && canonicalJson(last.value)
  }
  if (op.key !== key) return undefined
  if (op.kind === 'write' || op.kind === 'put') return canonicalJson(op.input)
  return op.kind === 'cas' && !isCasMismatch(op) ? canonicalJson(casInput(op).to) : undefined
}

/** The operations that may have written `value` (canonical JSON) to `key`, including those without a response. */
export const writersOf = (history: History, key: string, value: string): History =>
  history.filter(op => valueWrittenBy(op, key) === value)

/** The last-invoked operation that may have written `value` (canonical JSON) to `key`. */
export const lastWriterOf = (history: History, key: string, value: string): Operation | undefined =>
  history.findLast(op => valueWrittenBy(op, key) === value)

/** Whether `a` succeeded and returned strictly before `b` was invoked. */
export const precedes = (a: Operation, b: Operation): boolean =>
  a.outcome === 'ok' && a.returnedUs !== null && a.returnedUs < b.invokedUs
