import { canonicalJson } from '../../kernel/json.ts'
import { isRead, type Operation } from '../../kernel/operation.ts'
import type { DetectorContext } from '../detector-context.ts'
import type { Detector, Finding } from '../finding.ts'
import { formatHistoryValue, formatNodeId, sanitizeAndElideMiddle, secondsFormat } from '../format.ts'
import { couldIncrementsExplainRead } from './could-increments-explain-read.ts'
import { appendFinding, type FindingList, findingsToArray, NO_FINDINGS } from './finding-list.ts'
import { completedOperationsOf, invokedRequestOf } from './run-notes.ts'
import { writtenKeys } from './written-keys.ts'
import {
  jsonTextWrittenBy,
  lastPossibleWriteOf,
  possibleWritesOf,
  succeededBeforeInvocationOf,
} from './written-values.ts'

interface StaleReads {
  /**
   * For each key, the two most recently invoked of the acknowledged writes, newest first. A read that begins in the
   * microsecond in which the newest returns is concurrent with it, and so is checked against the second.
   */
  readonly latestWrites: ReadonlyMap<string, readonly Operation[]>
  /**
   * The write that each pending read must see, keyed by the read's id. It is the most recently invoked of the writes
   * that were acknowledged before the read began. A read that returns an older value is stale.
   */
  readonly mustSee: ReadonlyMap<string, Operation>
  readonly findings: FindingList
}

const withAcknowledgedWrite = (
  latestWrites: StaleReads['latestWrites'],
  write: Operation,
  key: string,
): StaleReads['latestWrites'] => {
  const known = latestWrites.get(key) ?? []
  const sorted = [...known, write].sort((a, b) => b.invokedUs - a.invokedUs)
  return new Map(latestWrites).set(key, sorted.slice(0, 2))
}

const detect = (
  read: Operation,
  overwriter: Operation,
  context: DetectorContext,
  atIndex: number,
): Finding | undefined => {
  const value = canonicalJson(read.output)
  if (value === jsonTextWrittenBy(overwriter, read.key)) return undefined
  const latest = lastPossibleWriteOf(context.history, read.key, value)
  if (latest !== undefined && !succeededBeforeInvocationOf(latest, overwriter)) return undefined
  const writesOfValue = possibleWritesOf(context.history, read.key, value)
  // The read is stale only if every write of `value` had finished before `overwriter`, the write that it missed, began.
  if (writesOfValue.some(write => !succeededBeforeInvocationOf(write, overwriter))) return undefined
  // A value that nobody wrote is wrong rather than stale, unless it is the initial value: `context.initial`, or '' in a
  // key-value store.
  if (writesOfValue.length === 0 && read.output !== '' && value !== canonicalJson(context.initial)) return undefined
  if (couldIncrementsExplainRead(read, overwriter, context.history)) return undefined
  const seenWrite = writesOfValue.at(-1)
  const gone =
    seenWrite === undefined
      ? 'the initial value was gone by then'
      : `that write began after the write of ${formatHistoryValue(read.output)} had finished`
  return {
    name: 'stale-read',
    atUs: context.nowUs,
    atIndex,
    by: read.client,
    nodes: read.servedBy === undefined ? [] : [read.servedBy],
    key: read.key,
    ops: [read.id, overwriter.id, ...(seenWrite === undefined ? [] : [seenWrite.id])],
    final: true,
    evidence:
      `${formatNodeId(read.client)} read ${sanitizeAndElideMiddle(read.key)}=${formatHistoryValue(read.output)} ${secondsFormat.at(read.returnedUs ?? context.nowUs)}, asked ${secondsFormat.at(read.invokedUs)}. ` +
      `${formatNodeId(overwriter.client)}'s write of ${formatHistoryValue(JSON.parse(jsonTextWrittenBy(overwriter, read.key) ?? 'null'))} had finished ${secondsFormat.at(overwriter.returnedUs ?? 0)}, and ${gone}.`,
  }
}

/** Detects a read of an overwritten value, where the newer write was acknowledged before the read was invoked. */
export const staleReadDetector: Detector<StaleReads> = {
  name: 'stale-read',
  definition:
    'A read returned a value that had already been overwritten: the newer write was acknowledged before the read began.',
  initial: { latestWrites: new Map(), mustSee: new Map(), findings: NO_FINDINGS },
  observe(state, event, context) {
    let { latestWrites, mustSee, findings } = state
    const called = invokedRequestOf(event)
    if (called !== undefined) {
      const { id, key, kind } = called
      const overwriter = latestWrites.get(key)?.find(write => (write.returnedUs ?? event.atUs) < event.atUs)
      if (isRead({ kind }) && overwriter !== undefined) mustSee = new Map(mustSee).set(id, overwriter)
    }
    for (const op of completedOperationsOf(event, context)) {
      for (const key of op.outcome === 'ok' ? writtenKeys(op) : [])
        if (jsonTextWrittenBy(op, key) !== undefined) latestWrites = withAcknowledgedWrite(latestWrites, op, key)
      const overwriter = isRead(op) ? mustSee.get(op.id) : undefined
      if (overwriter === undefined) continue
      const rest = new Map(mustSee)
      rest.delete(op.id)
      mustSee = rest
      const finding = op.outcome === 'ok' ? detect(op, overwriter, context, event.index) : undefined
      if (finding !== undefined) findings = appendFinding(findings, finding)
    }
    const same = latestWrites === state.latestWrites && mustSee === state.mustSee && findings === state.findings
    return same ? state : { latestWrites, mustSee, findings }
  },
  report: state => findingsToArray(state.findings),
}
