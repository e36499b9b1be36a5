import type { RequestId } from '../../kernel/ids.ts'
import { canonicalJson } from '../../kernel/json.ts'
import { isRead, type Operation } from '../../kernel/operation.ts'
import { invokedRequestOf } from '../../kernel/trace.ts'
import type { DetectorContext } from '../detector-context.ts'
import type { Detector, Finding } from '../finding.ts'
import { formatHistoryValue, formatNodeId, SECONDS_TIME_FORMAT, sanitizeAndElideMiddle } from '../format.ts'
import { withEntry } from './copy-map.ts'
import { couldIncrementsExplainRead } from './could-increments-explain-read.ts'
import { appendFinding, type FindingList, findingsToArray, NO_FINDINGS } from './finding-list.ts'
import { appliedWritesOf, completedOperationsOf } from './run-notes.ts'
import {
  jsonTextWrittenBy,
  lastPossibleWriteOf,
  possibleWritesOf,
  succeededBeforeInvocationOf,
} from './written-values.ts'

/** The two reads mark the start and the end of the period in which the value was visible. */
interface SeenValue {
  readonly value: string
  readonly firstReturnedRead: Operation
  readonly lastInvokedRead: Operation
}

/** Some replica applied the write `op` on top of the write `predecessor`. */
interface PredecessorEdge {
  readonly op: RequestId
  readonly predecessor: RequestId
}

interface InvokedWrite {
  readonly value: string
  readonly id: RequestId
}

/** The maps are indexed by key. */
interface NewThenOldState {
  readonly invokedWrites: ReadonlyMap<string, readonly InvokedWrite[]>
  readonly seenValues: ReadonlyMap<string, readonly SeenValue[]>
  readonly predecessorEdges: ReadonlyMap<string, readonly PredecessorEdge[]>
  readonly findings: FindingList
}

// Rough limits that keep the state small. An older write is looked up in the history.
const MAX_SEEN_VALUES_PER_KEY = 24
const MAX_INVOKED_WRITES_PER_KEY = 48
const MAX_PREDECESSOR_EDGES_PER_KEY = 48

/** False if replicas applied the two writes in opposite orders, because then neither is newer. */
const overwrote = (edges: readonly PredecessorEdge[], later: RequestId, earlier: RequestId): boolean => {
  const reaches = (from: RequestId, to: RequestId): boolean => {
    const known = new Set([from])
    for (const op of known) for (const edge of edges) if (edge.op === op) known.add(edge.predecessor)
    return known.has(to)
  }
  return reaches(later, earlier) && !reaches(earlier, later)
}

const earlierReadOf = (seen: SeenValue, laterRead: Operation): Operation =>
  succeededBeforeInvocationOf(seen.lastInvokedRead, laterRead) ? seen.lastInvokedRead : seen.firstReturnedRead

/** Some read of `b` must have begun after a read of `a` had returned, because overlapping reads prove no order. */
const wasSeenBefore = (a: SeenValue, b: SeenValue): boolean => {
  const wasReturnedFirst = (a.firstReturnedRead.returnedUs ?? 0) <= (b.firstReturnedRead.returnedUs ?? 0)
  return wasReturnedFirst && succeededBeforeInvocationOf(a.firstReturnedRead, b.lastInvokedRead)
}

const writesOf = (value: string, key: string, state: NewThenOldState): readonly InvokedWrite[] =>
  (state.invokedWrites.get(key) ?? []).filter(write => write.value === value)

const operationOf = (write: InvokedWrite | undefined, context: DetectorContext): Operation | undefined =>
  write && context.history.findLast(op => op.id === write.id)

/** What a read returned, as canonical JSON, and the write of that value if one is known. */
interface ValueRead {
  readonly value: string
  readonly writeOfValue: Operation | undefined
}

/** False when in doubt, as when a value was written twice. */
const isOlder = (
  read: Operation,
  { value, writeOfValue }: ValueRead,
  alreadySeen: SeenValue,
  state: NewThenOldState,
  context: DetectorContext,
): boolean => {
  const { key } = read
  const writesOfAlreadySeen = writesOf(alreadySeen.value, key, state)
  const writeOfAlreadySeen = writesOfAlreadySeen.length === 1 ? operationOf(writesOfAlreadySeen[0], context) : undefined
  if (writeOfAlreadySeen === undefined) return false
  const isInitial = (candidate: string): boolean => ['null', '""', canonicalJson(context.initial)].includes(candidate)

  const isOlderWrite = (write: Operation): boolean => {
    const earlierRead = earlierReadOf(alreadySeen, read)
    // Do not report a read that may have seen the initial value. If a key starts as 0 and is set to 1 and back to 0,
    // then reading 0 and then 1 is legal.
    const mayHaveSeenInitial = isInitial(alreadySeen.value) && !succeededBeforeInvocationOf(write, earlierRead)
    if (mayHaveSeenInitial) return false
    if (succeededBeforeInvocationOf(write, writeOfAlreadySeen)) return true
    const edges = state.predecessorEdges.get(key) ?? []
    if (succeededBeforeInvocationOf(writeOfAlreadySeen, write) || overwrote(edges, write.id, writeOfAlreadySeen.id))
      return false
    if (overwrote(edges, writeOfAlreadySeen.id, write.id)) return true
    // Either write may have come first, so treat the value that reads saw first as the older value. This does not work
    // for the initial value, which can be read before any write.
    if (isInitial(value)) return false
    const seenValue = state.seenValues.get(key)?.find(entry => entry.value === value)
    return seenValue !== undefined && wasSeenBefore(seenValue, alreadySeen)
  }
  if (!(writeOfValue === undefined ? isInitial(value) : isOlderWrite(writeOfValue))) return false

  // `value` is not old if another operation, such as a transaction or an add, may have written it again after the write
  // of `alreadySeen`.
  const isRestored = possibleWritesOf(context.history, key, value).some(
    op => op !== writeOfValue && !succeededBeforeInvocationOf(op, writeOfAlreadySeen),
  )
  return !isRestored && !couldIncrementsExplainRead(read, writeOfAlreadySeen, context.history)
}

const detect = (
  state: NewThenOldState,
  read: Operation,
  context: DetectorContext,
  atIndex: number,
): Finding | undefined => {
  const value = canonicalJson(read.output)
  const writesOfValue = writesOf(value, read.key, state)
  if (writesOfValue.length > 1) return undefined
  const mayBeForgotten = state.invokedWrites.get(read.key)?.length === MAX_INVOKED_WRITES_PER_KEY
  const writeOfValue =
    operationOf(writesOfValue[0], context) ??
    (mayBeForgotten ? lastPossibleWriteOf(context.history, read.key, value) : undefined)
  const valueRead = { value, writeOfValue }
  const alreadySeen = (state.seenValues.get(read.key) ?? []).findLast(
    candidate =>
      candidate.value !== value &&
      succeededBeforeInvocationOf(candidate.firstReturnedRead, read) &&
      isOlder(read, valueRead, candidate, state, context),
  )
  if (alreadySeen === undefined) return undefined
  const earlierRead = earlierReadOf(alreadySeen, read)
  const servers = [earlierRead.servedBy, read.servedBy].filter(node => node !== undefined)
  return {
    name: 'new-then-old',
    atUs: context.nowUs,
    atIndex,
    by: read.client,
    nodes: [...new Set(servers)],
    key: read.key,
    ops: [earlierRead.id, read.id],
    final: true,
    evidence:
      `${formatNodeId(earlierRead.client)} read ${sanitizeAndElideMiddle(read.key)}=${formatHistoryValue(earlierRead.output)} ${SECONDS_TIME_FORMAT.at(earlierRead.returnedUs ?? 0)}. ` +
      `${formatNodeId(read.client)} asked after that, ${SECONDS_TIME_FORMAT.at(read.invokedUs)}, and read the older ${formatHistoryValue(read.output)} ${SECONDS_TIME_FORMAT.at(read.returnedUs ?? context.nowUs)}.`,
  }
}

const withRead = (seen: readonly SeenValue[], read: Operation): readonly SeenValue[] => {
  const value = canonicalJson(read.output)
  const known = seen.find(candidate => candidate.value === value)
  const lastInvokedRead =
    known !== undefined && known.lastInvokedRead.invokedUs > read.invokedUs ? known.lastInvokedRead : read
  const entry = { value, firstReturnedRead: known?.firstReturnedRead ?? read, lastInvokedRead }
  return [...seen.filter(candidate => candidate !== known), entry].slice(-MAX_SEEN_VALUES_PER_KEY)
}

export const newThenOldDetector: Detector<NewThenOldState> = {
  name: 'new-then-old',
  definition: 'Two reads, one after the other: the first saw the new value, the second saw the old one again.',
  initial: { invokedWrites: new Map(), seenValues: new Map(), predecessorEdges: new Map(), findings: NO_FINDINGS },
  observe(state, event, context) {
    let { invokedWrites, seenValues, predecessorEdges, findings } = state
    const request = invokedRequestOf(event)
    if (request !== undefined) {
      const { id, key } = request
      const op = context.history.findLast(candidate => candidate.id === id)
      const value = op === undefined ? undefined : jsonTextWrittenBy(op)
      if (value !== undefined) {
        const writes = [...(invokedWrites.get(key) ?? []), { value, id }].slice(-MAX_INVOKED_WRITES_PER_KEY)
        invokedWrites = withEntry(invokedWrites, key, writes)
      }
    }
    // If two writes overlap in time, their order follows from which one overwrote the other.
    for (const { key, op, predecessor } of appliedWritesOf(event)) {
      const edges = predecessorEdges.get(key) ?? []
      if (predecessor === null || edges.findLast(edge => edge.op === op && edge.predecessor === predecessor)) continue
      const longer = [...edges, { op, predecessor }].slice(-MAX_PREDECESSOR_EDGES_PER_KEY)
      predecessorEdges = withEntry(predecessorEdges, key, longer)
    }
    for (const op of completedOperationsOf(event, context)) {
      if (op.outcome !== 'ok' || !isRead(op)) continue
      const finding = detect({ invokedWrites, seenValues, predecessorEdges, findings }, op, context, event.index)
      if (finding !== undefined) findings = appendFinding(findings, finding)
      seenValues = withEntry(seenValues, op.key, withRead(seenValues.get(op.key) ?? [], op))
    }
    const same =
      invokedWrites === state.invokedWrites &&
      seenValues === state.seenValues &&
      predecessorEdges === state.predecessorEdges
    return same ? state : { invokedWrites, seenValues, predecessorEdges, findings }
  },
  report: state => findingsToArray(state.findings),
}
