import { isDeletion, type NodeId, type RequestId } from '../../kernel/ids.ts'
import { canonicalJson, type Json } from '../../kernel/json.ts'
import { lookup } from '../../kernel/lookup.ts'
import type { TraceEvent } from '../../kernel/trace.ts'
import type { ReplicaValue } from '../../kernel/view.ts'
import type { DetectorContext } from '../detector-context.ts'
import { appliedWritesOf } from './run-notes.ts'

export interface ComparableCopy {
  readonly node: NodeId
  /** The value, or all its siblings, serialised so that copies can be compared with `===`. */
  readonly value: string
  /** The ids of the writes that produced the value and its siblings. */
  readonly ops: readonly RequestId[]
}

const comparableValueOf = (copy: ReplicaValue): string => {
  const values: Json[] = copy.siblings?.map(sibling => sibling.value) ?? [copy.value]
  return values.map(canonicalJson).sort().join(' | ')
}

/** A copy that may still be rolled back is left out. */
export const committedLiveCopiesOf = (key: string, context: DetectorContext): readonly ComparableCopy[] =>
  context.servers.flatMap(node => {
    const copy = context.status(node) === 'up' ? lookup(context.view(node).values, key) : undefined
    if (copy === undefined || copy.tentative || isDeletion(copy.op)) return []
    const ops = [copy.op, ...(copy.siblings ?? []).map(sibling => sibling.op)].filter(op => op !== null)
    return [{ node, value: comparableValueOf(copy), ops }]
  })

export const copiesAgree = (copies: readonly ComparableCopy[]): boolean =>
  copies.every(copy => copy.value === copies[0]?.value)

export const keysOnLiveServers = (context: DetectorContext): readonly string[] => [
  ...new Set(
    context.servers.flatMap(node => (context.status(node) === 'up' ? Object.keys(context.view(node).values) : [])),
  ),
]

export interface ConvergenceStatus {
  readonly converged: boolean
  readonly differing: readonly string[]
}

export const convergenceOf = (context: DetectorContext): ConvergenceStatus => {
  const differing = keysOnLiveServers(context).filter(key => !copiesAgree(committedLiveCopiesOf(key, context)))
  return { converged: differing.length === 0 && context.serverMessagesInFlight === 0, differing }
}

/** A node's start or an outside action, such as a fault, may change any key. */
export const keysAffectedByEvent = (event: TraceEvent, context: DetectorContext): readonly string[] => {
  const { type } = event.cause
  if (type === 'start' || type === 'act') return keysOnLiveServers(context)
  const keys = appliedWritesOf(event).map(note => note.key)
  return keys.length < 2 ? keys : [...new Set(keys)]
}
