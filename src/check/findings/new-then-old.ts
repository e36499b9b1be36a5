import type { RequestId } from '../../kernel/ids.ts'
import { canonicalJson } from '../../kernel/json.ts'
import { isRead, type Operation } from '../../kernel/operation.ts'
import type { Detector, Finding } from '../finding.ts'
import { formatValue, secondsFormat, toDisplayName, toShortText } from '../format.ts'
import type { RunContext } from '../run-context.ts'
import { appendFinding, type FindingList, findingsToArray, NO_FINDINGS } from './finding-list.ts'
import { mayResultFromAdds } from './may-result-from-adds.ts'
import {
  appliedWritesOf,
  completedOperationsOf,
  invokedRequestOf,
  succeededBefore,
  valueWrittenBy,
  writersOf,
} from './run-notes.ts'

/**
 * A value that reads have returned. The first of them to return shows since when the value has been visible, and the
 * last to be invoked shows until when.
 */
interface SeenValue {
  readonly value: string
  readonly firstReturnedRead: Operation
  readonly lastInvokedRead: Operation
}

/** Records that the write `op` overwrote or extended the write `predecessor` on some replica. */
interface PredecessorEdge {
  readonly op: RequestId
  readonly predecessor: RequestId
}

interface InvokedWrite {
  readonly value: string
  readonly id: RequestId
}

/** For each key: its latest writes, the values that reads returned, and which write overwrote which. */
interface NewThenOldState {
  readonly invokedWrites: ReadonlyMap<string, readonly InvokedWrite[]>
  readonly seenValues: ReadonlyMap<string, readonly SeenValue[]>
  readonly predecessorEdges: ReadonlyMap<string, readonly PredecessorEdge[]>
  readonly findings: FindingList
}

// Only a key's latest values, writes and edges are remembered. These limits are heuristics that keep the state small,
// at the cost of missing an anomaly that involves older ones.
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

/**
 * A read that returned the value and finished before `read` began; the caller has checked that `firstReturnedRead` did.
 * `lastInvokedRead` is preferred, because more writes are known to precede it.
 */
const earlierReadOf = ({ firstReturnedRead, lastInvokedRead }: SeenValue, read: Operation): Operation =>
  succeededBefore(lastInvokedRead, read) ? lastInvokedRead : firstReturnedRead

/**
 * Whether `value` (canonical JSON), which `read` returned, is older than `alreadySeen`, which an earlier read returned.
 * The order of their writes decides or, if that is unknown, which of the two values was read first. The result is false
 * if either value was written more than once, because it is then unclear which write a read saw.
 */
const isOlder = (
  read: Operation,
  value: string,
  alreadySeen: SeenValue,
  state: NewThenOldState,
  context: RunContext,
): boolean => {
  const { key } = read
  const writes = state.invokedWrites.get(key) ?? []
  const writesOfValue = writes.filter(write => write.value === value)
  const writesOfAlreadySeen = writes.filter(write => write.value === alreadySeen.value)
  if (writesOfValue.length > 1 || writesOfAlreadySeen.length !== 1) return false
  const [writeOfValue, writeOfAlreadySeen] = [writesOfValue[0], writesOfAlreadySeen[0]].map(write =>
    context.history.findLast(op => op.id === write?.id),
  )
  if (writeOfAlreadySeen === undefined) return false
  const isInitial = (candidate: string): boolean => ['null', '""', canonicalJson(context.initial)].includes(candidate)

  const isOlderWrite = (write: Operation): boolean => {
    // If `alreadySeen` equals the initial value, its reader may have seen the initial state, which is older than
    // `write`. That is ruled out only if `write` finished before that reader began.
    if (isInitial(alreadySeen.value) && !succeededBefore(write, earlierReadOf(alreadySeen, read))) return false
    if (succeededBefore(write, writeOfAlreadySeen)) return true
    const edges = state.predecessorEdges.get(key) ?? []
    if (succeededBefore(writeOfAlreadySeen, write) || isBuiltOn(edges, write.id, writeOfAlreadySeen.id)) return false
    if (isBuiltOn(edges, writeOfAlreadySeen.id, write.id)) return true
    // Nothing orders the two writes, so the value that became visible first counts as older. If consecutive reads
    // return 1, 2 and 1, then 1 is older than 2.
    const firstReadOfValue = state.seenValues.get(key)?.find(entry => entry.value === value)?.firstReturnedRead
    if (firstReadOfValue === undefined || isInitial(value)) return false
    return (
      succeededBefore(firstReadOfValue, alreadySeen.lastInvokedRead) &&
      (firstReadOfValue.returnedUs ?? 0) <= (alreadySeen.firstReturnedRead.returnedUs ?? 0)
    )
  }
  if (!(writeOfValue === undefined ? isInitial(value) : isOlderWrite(writeOfValue))) return false

  // The value is not old if another operation, such as a transaction or an add, may have produced it again after it was
  // overwritten.
  const isRestored = writersOf(context.history, key, value).some(
    op => op !== writeOfValue && !succeededBefore(op, writeOfAlreadySeen),
  )
  return !isRestored && !mayResultFromAdds(read, writeOfAlreadySeen, context.history)
}

const detect = (state: NewThenOldState, read: Operation, context: RunContext, atIndex: number): Finding | undefined => {
  const value = canonicalJson(read.output)
  const alreadySeen = (state.seenValues.get(read.key) ?? []).findLast(
    candidate =>
      candidate.value !== value &&
      succeededBefore(candidate.firstReturnedRead, read) &&
      isOlder(read, value, candidate, state, context),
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
      `${toDisplayName(earlierRead.client)} read ${toShortText(read.key)}=${formatValue(earlierRead.output)} ${secondsFormat.at(earlierRead.returnedUs ?? 0)}. ` +
      `${toDisplayName(read.client)} asked after that, ${secondsFormat.at(read.invokedUs)}, and read the older ${formatValue(read.output)} ${secondsFormat.at(read.returnedUs ?? context.nowUs)}.`,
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

/** Detects a new/old inversion: a read returns an older value than a read, by any client, that had already finished. */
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
    for (const { key, op, predecessor } of appliedWritesOf(event)) {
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
