import type { NodeId, RequestId } from '../../kernel/ids.ts'
import { canonicalJson } from '../../kernel/json.ts'
import type { Detector } from '../finding.ts'
import { formatNodeId, SECONDS_TIME_FORMAT, sanitizeAndElideMiddle } from '../format.ts'
import { withEntry, withoutKey } from './copy-map.ts'
import { appendFinding, type FindingList, findingsToArray, NO_FINDINGS } from './finding-list.ts'
import { type AppliedWriteNote, appliedWritesOf, rolledBackWritesOf } from './run-notes.ts'
import { EMPTY_SHARDED_MAP, type ShardedMap, shardedEntry, withShardedEntry } from './sharded-map.ts'

interface AppliedWrite {
  readonly key: string
  readonly op: RequestId
  /** The log index in the `applied` note, as canonical JSON because a note may hold any JSON. Null without a log. */
  readonly index: string | null
  /** The node has restarted since, and may have lost the write. */
  readonly mayBeLost?: boolean
}

interface Duplicates {
  readonly applied: ReadonlyMap<NodeId, readonly AppliedWrite[]>
  /** What has dropped out of `applied` since the node started, by `idOf`. */
  readonly older: ReadonlyMap<NodeId, ShardedMap<readonly AppliedWrite[]>>
  readonly findings: FindingList
}

/** Only the latest writes are kept in order, which is needed to tell what a crash has taken. */
const RECENT_WRITES_PER_NODE = 96

const idOf = ({ key, op }: Pick<AppliedWrite, 'key' | 'op'>): string => `${op} ${key}`

const olderCopiesOf = (older: Duplicates['older'], node: NodeId, id: string): readonly AppliedWrite[] =>
  shardedEntry(older.get(node) ?? EMPTY_SHARDED_MAP, id) ?? []

const withOlderCopies = (
  older: Duplicates['older'],
  node: NodeId,
  id: string,
  copies: readonly AppliedWrite[],
): Duplicates['older'] => withEntry(older, node, withShardedEntry(older.get(node) ?? EMPTY_SHARDED_MAP, id, copies))

const appliedWriteOf = ({ key, op, index }: AppliedWriteNote): AppliedWrite => ({
  key,
  op,
  index: index === undefined ? null : canonicalJson(index),
})

/**
 * A crash can take a write that was not yet on disk, and applying its retry is then no duplicate. The next write to the
 * key shows which ones are left: those up to the write that it replaces.
 */
const withoutLostWrites = (
  writes: readonly AppliedWrite[],
  { key, predecessor }: AppliedWriteNote,
): readonly AppliedWrite[] => {
  if (!writes.some(write => write.mayBeLost && write.key === key)) return writes
  const lastKept = writes.findLastIndex(write => write.key === key && write.op === predecessor)
  return writes.flatMap((write, at) => {
    if (write.key !== key || !write.mayBeLost) return [write]
    return at <= lastKept ? [{ ...write, mayBeLost: false }] : []
  })
}

export const duplicateAppliedDetector: Detector<Duplicates> = {
  name: 'duplicate-applied',
  definition:
    'A server applied the same operation twice: it mistook a retry or a duplicated message for a new request.',
  initial: { applied: new Map(), older: new Map(), findings: NO_FINDINGS },
  observe(state, event, context) {
    let { applied, older, findings } = state
    if (event.cause.type === 'start' && applied.has(event.cause.node)) {
      // A node that restarts applies its old writes again. Only a log index tells such a replay from a duplicate, so
      // writes without one are forgotten.
      older = withoutKey(older, event.cause.node)
      const logged = (applied.get(event.cause.node) ?? []).filter(write => write.index !== null)
      applied = withEntry(
        applied,
        event.cause.node,
        logged.map(write => ({ ...write, mayBeLost: true })),
      )
    }
    for (const undone of rolledBackWritesOf(event)) {
      if (older.has(undone.node)) older = withOlderCopies(older, undone.node, idOf(undone), [])
      const before = applied.get(undone.node) ?? []
      applied = withEntry(
        applied,
        undone.node,
        before.filter(write => write.key !== undone.key || write.op !== undone.op),
      )
    }
    for (const note of appliedWritesOf(event)) {
      const current = appliedWriteOf(note)
      const known = applied.get(note.node) ?? []
      const isSame = (write: AppliedWrite): boolean => write.key === current.key && write.op === current.op
      const olderCopies = olderCopiesOf(older, note.node, idOf(current))
      const isAtSameIndex = (write: AppliedWrite): boolean => write.index === current.index && isSame(write)
      const isReplay = current.index !== null && (known.some(isAtSameIndex) || olderCopies.some(isAtSameIndex))
      if (isReplay) continue
      const before = withoutLostWrites(known, note)
      const same = olderCopies.concat(before.filter(isSame))
      const oldest = before.length < RECENT_WRITES_PER_NODE ? undefined : before[0]
      if (oldest !== undefined && !oldest.mayBeLost) {
        const id = idOf(oldest)
        older = withOlderCopies(older, note.node, id, [...olderCopiesOf(older, note.node, id), oldest])
      }
      applied = withEntry(applied, note.node, [...before, current].slice(-RECENT_WRITES_PER_NODE))
      if (same.length === 0) continue
      const op = context.history.findLast(candidate => candidate.id === current.op)
      findings = appendFinding(findings, {
        name: 'duplicate-applied',
        atUs: event.atUs,
        atIndex: event.index,
        ...(op === undefined ? {} : { by: op.client }),
        nodes: [note.node],
        key: current.key,
        ops: [current.op],
        final: true,
        evidence: `${formatNodeId(note.node)} carried out ${sanitizeAndElideMiddle(current.op)} on ${sanitizeAndElideMiddle(current.key)} ${same.length === 1 ? 'a second' : 'one more'} time ${SECONDS_TIME_FORMAT.at(event.atUs)}.`,
      })
    }
    return applied === state.applied && findings === state.findings ? state : { applied, older, findings }
  },
  report: state => findingsToArray(state.findings),
}
