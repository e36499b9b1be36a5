import type { RequestId } from '../../kernel/ids.ts'
import { canonicalJson } from '../../kernel/json.ts'
import { isRead, type Operation } from '../../kernel/operation.ts'
import type { Detector, Finding } from '../finding.ts'
import { formatValue, timeInSeconds, toDisplayName, toShortText } from '../format.ts'
import type { RunContext } from '../run-context.ts'
import { appendFinding, type FindingList, findingsToArray, NO_FINDINGS } from './finding-list.ts'
import { mayResultFromAdds } from './may-result-from-adds.ts'
import {
  appliedNotesOf,
  completedOperationsOf,
  invokedRequestOf,
  precedes,
  valueWrittenBy,
  writersOf,
} from './run-notes.ts'

/** A value that was read, with the read of it that returned first and the one that was invoked last. */
interface SeenValue {
  readonly value: string
  readonly first: Operation
  readonly latest: Operation
}

/** Records that some replica applied the write `op` on top of the write `predecessor`. */
interface PredecessorEdge {
  readonly op: RequestId
  readonly predecessor: RequestId
}

interface InvokedWrite {
  readonly value: string
  readonly id: RequestId
}

/**
 * For each key: the latest writes that were invoked, the values that reads returned, and which writes were applied on
 * top of which.
 */
interface NewThenOldState {
  readonly invokedWrites: ReadonlyMap<string, readonly InvokedWrite[]>
  readonly seenValues: ReadonlyMap<string, readonly SeenValue[]>
  readonly predecessorEdges: ReadonlyMap<string, readonly PredecessorEdge[]>
  readonly findings: FindingList
}

// Only the latest entries of each key are remembered. These limits are heuristics that keep the state small, at the
// cost of missing older cases.
const MAX_SEEN_VALUES_PER_KEY = 24
const MAX_INVOKED_WRITES_PER_KEY = 48
const MAX_PREDECESSOR_EDGES_PER_KEY = 48

/** Whether some replica applied `later` on top of `earlier`, and none did the reverse. */
const isBuiltOn = (edges: readonly PredecessorEdge[], later: RequestId, earlier: RequestId): boolean => {
  const reaches = (from: RequestId, to: RequestId): boolean => {
    const known = new Set([from])
    for (const op of known) for (const edge of edges) if (edge.op === op) known.add(edge.predecessor)
    return known.has(to)
  }
  return reaches(later, earlier) && !reaches(earlier, later)
}

/** The read that best shows that a value had been seen before `read` started. */
const witnessOf = ({ first, latest }: SeenValue, read: Operation): Operation =>
  precedes(latest, read) ? latest : first

/**
 * Whether `value`, which `read` returned, is older than `seenBefore`, which an earlier read returned. `value` is
 * canonical JSON. The order of the two writes decides or, if that is unknown, the order of the reads. The result is
 * false if either value was written more than once, because it is then unclear which write a read saw.
 */
const isOlder = (
  read: Operation,
  value: string,
  seenBefore: SeenValue,
  state: NewThenOldState,
  context: RunContext,
): boolean => {
  const { key } = read
  const writes = state.invokedWrites.get(key) ?? []
  const writesOfValue = writes.filter(write => write.value === value)
  const writesOfSeenBefore = writes.filter(write => write.value === seenBefore.value)
  if (writesOfValue.length > 1 || writesOfSeenBefore.length !== 1) return false
  const [writeOfValue, writeOfSeenBefore] = [writesOfValue[0], writesOfSeenBefore[0]].map(write =>
    context.history.findLast(op => op.id === write?.id),
  )
  if (writeOfSeenBefore === undefined) return false
  const isInitial = (candidate: string): boolean => ['null', '""', canonicalJson(context.initial)].includes(candidate)

  const isOlderWrite = (write: Operation): boolean => {
    // If the earlier read returned the initial value, it may have seen the initial state and no write at all. That is
    // impossible only if `write` had already replaced the initial state when that read began.
    if (isInitial(seenBefore.value) && !precedes(write, witnessOf(seenBefore, read))) return false
    if (precedes(write, writeOfSeenBefore)) return true
    const edges = state.predecessorEdges.get(key) ?? []
    if (precedes(writeOfSeenBefore, write) || isBuiltOn(edges, write.id, writeOfSeenBefore.id)) return false
    if (isBuiltOn(edges, writeOfSeenBefore.id, write.id)) return true
    // Nothing orders the two writes, so go by the reads: `value` counts as older if readers also saw it before they saw
    // `seenBefore`.
    const earlier = state.seenValues.get(key)?.find(entry => entry.value === value)?.first
    if (earlier === undefined || isInitial(value)) return false
    return precedes(earlier, seenBefore.latest) && (earlier.returnedUs ?? 0) <= (seenBefore.first.returnedUs ?? 0)
  }
  if (!(writeOfValue === undefined ? isInitial(value) : isOlderWrite(writeOfValue))) return false

  // The value is not old if another operation, such as a transaction or an add, may have produced it again after it was
  // overwritten.
  const isRestored = writersOf(context.history, key, value).some(
    op => op !== writeOfValue && !precedes(op, writeOfSeenBefore),
  )
  return !isRestored && !mayResultFromAdds(read, writeOfSeenBefore, context.history)
}

const detect = (state: NewThenOldState, read: Operation, context: RunContext, atIndex: number): Finding | undefined => {
  const value = canonicalJson(read.output)
  const seenBefore = (state.seenValues.get(read.key) ?? []).findLast(
    candidate =>
      candidate.value !== value && precedes(candidate.first, read) && isOlder(read, value, candidate, state, context),
  )
  if (seenBefore === undefined) return undefined
  const first = witnessOf(seenBefore, read)
  const servers = [first.servedBy, read.servedBy].filter(node => node !== undefined)
  return {
    name: 'new-then-old',
    atUs: context.nowUs,
    atIndex,
    by: read.client,
    nodes: [...new Set(servers)],
    key: read.key,
    ops: [first.id, read.id],
    final: true,
    evidence:
      `${toDisplayName(first.client)} read ${toShortText(read.key)}=${formatValue(first.output)} ${timeInSeconds.at(first.returnedUs ?? 0)}. ` +
      `${toDisplayName(read.client)} asked after that, ${timeInSeconds.at(read.invokedUs)}, and read the older ${formatValue(read.output)} ${timeInSeconds.at(read.returnedUs ?? context.nowUs)}.`,
  }
}

const withRead = (seen: readonly SeenValue[], read: Operation): readonly SeenValue[] => {
  const value = canonicalJson(read.output)
  const known = seen.find(candidate => candidate.value === value)
  const latest = known !== undefined && known.latest.invokedUs > read.invokedUs ? known.latest : read
  const entry = { value, first: known?.first ?? read, latest }
  return [...seen.filter(candidate => candidate !== known), entry].slice(-MAX_SEEN_VALUES_PER_KEY)
}

/** Detects a read that saw an older value than a read that had already finished, by the same client or another. */
export const newThenOldDetector: Detector<NewThenOldState> = {
  name: 'new-then-old',
  definition: 'Two reads, one after the other: the first saw the new value, the second saw the old one again.',
  initial: { invokedWrites: new Map(), seenValues: new Map(), predecessorEdges: new Map(), findings: NO_FINDINGS },
  observe(state, event, context) {
    let next = state
    const called = invokedRequestOf(event)
    if (called !== undefined) {
      const { id, key } = called
      const op = context.history.findLast(candidate => candidate.id === id)
      const value = op === undefined ? undefined : valueWrittenBy(op)
      if (value !== undefined) {
        const writes = [...(next.invokedWrites.get(key) ?? []), { value, id }].slice(-MAX_INVOKED_WRITES_PER_KEY)
        next = { ...next, invokedWrites: new Map(next.invokedWrites).set(key, writes) }
      }
    }
    for (const { key, op, predecessor } of appliedNotesOf(event)) {
      const edges = next.predecessorEdges.get(key) ?? []
      if (predecessor === null || edges.some(edge => edge.op === op && edge.predecessor === predecessor)) continue
      next = {
        ...next,
        predecessorEdges: new Map(next.predecessorEdges).set(
          key,
          [...edges, { op, predecessor }].slice(-MAX_PREDECESSOR_EDGES_PER_KEY),
        ),
      }
    }
    for (const op of completedOperationsOf(event, context)) {
      if (op.outcome !== 'ok' || !isRead(op)) continue
      const finding = detect(next, op, context, event.index)
      const seenValues = new Map(next.seenValues).set(op.key, withRead(next.seenValues.get(op.key) ?? [], op))
      next = {
        ...next,
        seenValues,
        findings: finding === undefined ? next.findings : appendFinding(next.findings, finding),
      }
    }
    return next
  },
  report: state => findingsToArray(state.findings),
}
