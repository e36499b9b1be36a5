import type { NodeId, RequestId } from '../../kernel/ids.ts'
import type { Operation } from '../../kernel/operation.ts'
import type { TraceEvent } from '../../kernel/trace.ts'
import type { DetectorContext } from '../detector-context.ts'
import type { Detector, Finding } from '../finding.ts'
import { describeOperation, formatNodeId, secondsFormat } from '../format.ts'
import { appendFinding, type FindingList, findingsToArray, NO_FINDINGS } from './finding-list.ts'
import { type LeadershipState, leadershipAfterEvent, NO_LEADERS, type TwoLeaderPeriod } from './leadership.ts'
import { appliedWritesOf, completedOperationsOf } from './run-notes.ts'

/** A reply that `node` sent while it and another node both believed they were the leader. */
interface LeaderReply {
  readonly period: TwoLeaderPeriod
  readonly node: NodeId
}

/** An operation that `node` carried out while it and another node both believed they were the leader. */
interface LeaderOperation extends LeaderReply {
  readonly op: Operation
}

interface SplitBrainState {
  readonly leadership: LeadershipState
  /**
   * The last `MAX_ENDED_PERIODS` two-leader periods that are over. They are kept because a write that a leader sent
   * during a period may be applied after the period ends.
   */
  readonly endedPeriods: readonly TwoLeaderPeriod[]
  /**
   * The replies that either leader sent during a two-leader period, keyed by the pending operation that they answer. A
   * reply may be addressed to the client or to a forwarding node. When the operation completes, its replies show which
   * leader served it.
   */
  readonly repliesInTransit: ReadonlyMap<RequestId, readonly LeaderReply[]>
  /**
   * The first operation that each leader carried out in each two-leader period. If both leaders have an entry for the
   * same period, that is a split brain.
   */
  readonly firstOperations: readonly LeaderOperation[]
  readonly findings: FindingList
}

/**
 * The most entries that the detector keeps in `repliesInTransit`, and likewise in `firstOperations`. Beyond this limit
 * the oldest entry is dropped, so a split brain that involves the dropped operation may be missed.
 */
const MAX_TRACKED_OPERATIONS = 64

const concerns = (period: TwoLeaderPeriod, op: Operation): boolean => period.scope === '*' || period.scope === op.key

const noReplies: SplitBrainState['repliesInTransit'] = new Map()

/**
 * Adds the replies that either of two simultaneous leaders sent in this event. Replies are recorded as they are sent,
 * because the leader may have stepped down by the time they reach the client.
 */
const withReplies = (
  repliesInTransit: SplitBrainState['repliesInTransit'],
  event: TraceEvent,
  periods: readonly TwoLeaderPeriod[],
) => {
  let next = repliesInTransit
  for (const effect of periods.length === 0 ? [] : event.effects) {
    if (effect.type !== 'sent') continue
    const { from: node, info } = effect.message
    const periodsOfNode = periods.filter(({ a, b }) => a === node || b === node)
    if (info.op === undefined || info.purpose !== 'reply' || periodsOfNode.length === 0) continue
    const before = (next.get(info.op) ?? []).filter(reply => reply.node !== node)
    const longer = new Map(next).set(info.op, [...before, ...periodsOfNode.map(period => ({ period, node }))])
    const [oldest] = longer.keys()
    if (longer.size > MAX_TRACKED_OPERATIONS && oldest !== undefined) longer.delete(oldest)
    next = longer
  }
  return next
}

/**
 * Finds which leader served `op`, and during which two-leader periods. A leader can overlap with several others at
 * once, so the result has one entry for each such period.
 *
 * The serving leader is `op.servedBy`, or the last leader to reply if `op.servedBy` is only a forwarding node.
 *
 * A period does not count if `op` was invoked before it began: `op` may already have been committed, so either leader
 * may reply to it.
 */
const servingLeaderRepliesOf = (
  op: Operation,
  repliesInTransit: SplitBrainState['repliesInTransit'],
  ongoingPeriods: readonly TwoLeaderPeriod[],
): readonly LeaderReply[] => {
  const recordedReplies = repliesInTransit.get(op.id) ?? []
  const node =
    recordedReplies.length === 0 || recordedReplies.some(reply => reply.node === op.servedBy)
      ? op.servedBy
      : recordedReplies.at(-1)?.node
  if (node === undefined) return []
  // No replies are recorded if the protocol's messages carry no operation id. Then assume that `node` replied just now.
  // A period still counts only if `node` is one of its leaders and the operation began within it.
  const replies =
    recordedReplies.length === 0
      ? ongoingPeriods.map(period => ({ period, node }))
      : recordedReplies.filter(reply => reply.node === node)
  return replies.filter(
    reply => (reply.period.a === node || reply.period.b === node) && op.invokedUs >= reply.period.sinceUs,
  )
}

const withoutOp = (
  repliesInTransit: SplitBrainState['repliesInTransit'],
  op: RequestId,
): SplitBrainState['repliesInTransit'] => {
  if (!repliesInTransit.has(op)) return repliesInTransit
  const rest = new Map(repliesInTransit)
  rest.delete(op)
  return rest
}

const MAX_ENDED_PERIODS = 16

/** Whether `node` still claims to be the leader, with the same term that it had during the given two-leader period. */
const isStillInTerm = ({ leaders }: LeadershipState, { a, terms }: TwoLeaderPeriod, node: NodeId): boolean =>
  leaders.get(node)?.term === (node === a ? terms[0] : terms[1])

/**
 * The writes that a storage node applied in this event at the request of either leader of a two-leader period.
 *
 * A period ends when either leader stops. A late write by the other one still counts while it leads in the same term.
 */
const writesAppliedForLeaders = (
  event: TraceEvent,
  state: Pick<SplitBrainState, 'leadership' | 'endedPeriods'>,
  context: DetectorContext,
): LeaderOperation[] => {
  const { leadership, endedPeriods } = state
  const { twoLeaderPeriods } = leadership
  return (twoLeaderPeriods.length + endedPeriods.length === 0 ? [] : appliedWritesOf(event)).flatMap(
    ({ op: id, requestedBy }) => {
      const op = requestedBy === null ? undefined : context.history.findLast(candidate => candidate.id === id)
      if (requestedBy === null || op === undefined) return []
      return [...twoLeaderPeriods, ...endedPeriods.filter(period => isStillInTerm(leadership, period, requestedBy))]
        .filter(period => period.a === requestedBy || period.b === requestedBy)
        .map(period => ({ period, node: requestedBy, op }))
    },
  )
}

type NodeOperation = Omit<LeaderOperation, 'period'>

const createFinding = (
  period: TwoLeaderPeriod,
  first: NodeOperation,
  second: NodeOperation,
  event: TraceEvent,
): Finding => ({
  name: 'split-brain',
  atUs: event.atUs,
  atIndex: event.index,
  nodes: [first.node, second.node],
  ...(first.op.key === second.op.key ? { key: second.op.key } : {}),
  ops: [first.op.id, second.op.id],
  final: true,
  evidence:
    `${formatNodeId(first.node)} and ${second.node} were both in charge from ${secondsFormat.at(period.sinceUs).slice(3)} on, and both acted: ` +
    `${formatNodeId(first.op.client)} ${describeOperation(first.op)} through ${first.node}, ${formatNodeId(second.op.client)} ${describeOperation(second.op)} through ${second.node}.`,
})

/**
 * Detects two nodes that were both the leader or lock holder for the same data at the same time, and that both acted in
 * that role. A node acts by completing a client operation, or by having a separate storage node apply a write.
 */
export const splitBrainDetector: Detector<SplitBrainState> = {
  name: 'split-brain',
  definition:
    'Two live nodes were in charge of the same thing at the same time, and both acted on it: each completed client operations, or had a store apply them.',
  initial: {
    leadership: NO_LEADERS,
    endedPeriods: [],
    repliesInTransit: noReplies,
    firstOperations: [],
    findings: NO_FINDINGS,
  },
  observe(state, event, context) {
    const leadership = leadershipAfterEvent(state.leadership, event, context)
    const { twoLeaderPeriods: current } = leadership
    const isUncontested = current.length + state.endedPeriods.length + state.repliesInTransit.size === 0
    if (isUncontested && leadership === state.leadership) return state
    let repliesInTransit = withReplies(state.repliesInTransit, event, current)
    const ended = state.leadership.twoLeaderPeriods.filter(period => !current.includes(period))
    const endedPeriods =
      ended.length === 0 ? state.endedPeriods : [...state.endedPeriods, ...ended].slice(-MAX_ENDED_PERIODS)
    const done = writesAppliedForLeaders(event, { leadership, endedPeriods }, context)
    for (const op of current.length === 0 && repliesInTransit.size === 0 ? [] : completedOperationsOf(event, context)) {
      if (op.outcome === 'ok')
        done.push(...servingLeaderRepliesOf(op, repliesInTransit, current).map(reply => ({ ...reply, op })))
      repliesInTransit = withoutOp(repliesInTransit, op.id)
    }
    let { findings, firstOperations } = state
    for (const { period, node, op } of done) {
      if (!concerns(period, op) || firstOperations.some(earlier => earlier.period === period && earlier.node === node))
        continue
      const otherLeaderOperation = firstOperations.find(earlier => earlier.period === period)
      firstOperations = [...firstOperations, { period, node, op }].slice(-MAX_TRACKED_OPERATIONS)
      if (otherLeaderOperation !== undefined)
        findings = appendFinding(findings, createFinding(period, otherLeaderOperation, { node, op }, event))
    }
    const same =
      leadership === state.leadership &&
      endedPeriods === state.endedPeriods &&
      firstOperations === state.firstOperations &&
      repliesInTransit === state.repliesInTransit &&
      findings === state.findings
    return same ? state : { leadership, endedPeriods, firstOperations, repliesInTransit, findings }
  },
  report: state => findingsToArray(state.findings),
}
