import type { NodeId } from '../../kernel/ids.ts'
import { lookup } from '../../kernel/lookup.ts'
import type { Outbox } from '../../kernel/protocol.ts'
import { type ConfigOf, defineOptions, enumOption, nodeListOption, numberOption } from '../options.ts'
import { afterMs } from '../shared/timer.ts'

/**
 * Options for which servers a balancer sends requests to. Health checks remove a server after two consecutive misses
 * and restore it after two replies, as in HAProxy. Outlier detection ejects it for a while after `ejectAfter`
 * consecutive failed requests, as in Envoy. Both rely on timeouts, so both can misjudge a server that is slow or
 * partitioned.
 */
export const rotationOptions = defineOptions({
  backends: nodeListOption({ doc: 'The servers behind it.' }),
  policy: enumOption(['round-robin', 'least-outstanding'], {
    doc: 'It gives requests to each server in turn, or to the one with the fewest unanswered requests.',
  }),
  checkMs: numberOption({
    min: 0,
    default: 0,
    doc: 'How often it checks the health of every server; a server that misses two checks in a row gets no requests. 0 for never.',
  }),
  ejectAfter: numberOption({
    integer: true,
    min: 0,
    default: 0,
    doc: 'After this many consecutive failures, a server is ejected for ejectMs; 0 for never.',
  }),
  ejectMs: numberOption({ min: 0.001, default: 3000, doc: 'How long a server is ejected after failed requests.' }),
})

type RotationConfig = ConfigOf<typeof rotationOptions>

/** How many consecutive health checks must contradict a server's status before it changes. */
const HEALTH_CHECK_THRESHOLD = 2

/** The balancer's record of one server. */
type PoolMember = {
  /** The status according to the health checks. */
  healthy: boolean
  /** Consecutive health checks that contradicted `healthy`. */
  contraryChecks: number
  /** The last round of health checks that the server replied to. */
  lastRepliedRound: number
  /** Consecutive failed requests. */
  failures: number
  ejected: boolean
  /** Requests that the server has not replied to yet. */
  outstanding: number
}
/** A balancer's record of its servers: which are healthy, and which is next. */
export type Rotation = {
  members: { [node: string]: PoolMember }
  /** The index in `backends` at which round robin continues. */
  nextIndex: number
  /** The number of the current round of health checks. */
  round: number
}

type Out = Pick<Outbox<never, `back:${string}`>, 'note' | 'setTimer'>

const createPoolMember = (): PoolMember => ({
  healthy: true,
  contraryChecks: 0,
  lastRepliedRound: 0,
  failures: 0,
  ejected: false,
  outstanding: 0,
})

/** The record for a balancer that has just started: every server counts as healthy and gets requests. */
export const createRotation = ({ backends }: RotationConfig): Rotation => ({
  members: Object.fromEntries(backends.map(node => [node, createPoolMember()])),
  nextIndex: 0,
  round: 0,
})

/**
 * Applies a changed config. Servers that remain keep their status, except that turning off health checks or ejection
 * readmits those that it had removed.
 */
export const updateRotation = (rotation: Rotation, config: RotationConfig): void => {
  const { members } = rotation
  const next: Rotation['members'] = {}
  for (const node of config.backends) {
    const member = lookup(members, node) ?? createPoolMember()
    if (config.checkMs === 0) Object.assign(member, { healthy: true, contraryChecks: 0 })
    if (config.ejectAfter === 0) Object.assign(member, { ejected: false, failures: 0 })
    next[node] = member
  }
  rotation.members = next
}

const isInRotation = (member: PoolMember | undefined): member is PoolMember =>
  member?.healthy === true && member.ejected === false

/** The servers that currently get requests, in the order of `backends`. */
export const availableBackends = ({ members }: Rotation, { backends }: RotationConfig): readonly NodeId[] =>
  backends.filter(node => isInRotation(lookup(members, node)))

/**
 * Chooses the next server by the policy, and moves the round robin on past it. With `least-outstanding`, the round
 * robin breaks ties. It chooses one in `tried` (those that this call has already gone to) only if there is no other.
 * Undefined if all are unhealthy or ejected.
 */
export const chooseBackend = (
  rotation: Rotation,
  config: RotationConfig,
  tried: readonly NodeId[],
): NodeId | undefined => {
  const { backends, policy } = config
  const available = availableBackends(rotation, config)
  const untried = available.filter(node => !tried.includes(node))
  const candidates = untried.length > 0 ? untried : available
  const distance = (node: NodeId): number =>
    (backends.indexOf(node) - rotation.nextIndex + backends.length) % backends.length
  const load = (node: NodeId): number =>
    policy === 'least-outstanding' ? (lookup(rotation.members, node)?.outstanding ?? 0) : 0
  const [chosen] = candidates.toSorted((a, b) => load(a) - load(b) || distance(a) - distance(b))
  if (chosen !== undefined) rotation.nextIndex = (backends.indexOf(chosen) + 1) % backends.length
  return chosen
}

const recordHealthCheck = (member: PoolMember, node: string, passed: boolean, out: Out): void => {
  if (member.healthy === passed) {
    member.contraryChecks = 0
    return
  }
  member.contraryChecks += 1
  if (member.contraryChecks < HEALTH_CHECK_THRESHOLD) return
  member.healthy = passed
  member.contraryChecks = 0
  out.note(passed ? 'trust' : 'suspect', { node })
}

/**
 * Records a miss for each server that has not replied in the current round of health checks, starts the next round and
 * returns its number.
 */
export const startCheckRound = (rotation: Rotation, out: Out): number => {
  const { round, members } = rotation
  for (const [node, member] of Object.entries(members))
    if (round > 0 && member.lastRepliedRound < round) recordHealthCheck(member, node, false, out)
  rotation.round += 1
  return rotation.round
}

/**
 * Counts a reply to a health check as a passed check. A duplicate is ignored, and so is a reply to an earlier round,
 * because that round has already been counted.
 */
export const receiveCheckReply = (rotation: Rotation, node: NodeId, round: number, out: Out): void => {
  const member = lookup(rotation.members, node)
  if (member === undefined || round !== rotation.round || member.lastRepliedRound === round) return
  member.lastRepliedRound = round
  recordHealthCheck(member, node, true, out)
}

/**
 * Records the outcome of a request to a server, which then no longer counts as outstanding. After `ejectAfter`
 * consecutive failures, the server is ejected, and a `back:` timer is set to readmit it after `ejectMs`.
 */
export const recordRequestOutcome = (
  rotation: Rotation,
  node: NodeId,
  succeeded: boolean,
  { ejectAfter, ejectMs }: RotationConfig,
  out: Out,
): void => {
  const member = lookup(rotation.members, node)
  if (member === undefined) return
  member.outstanding = Math.max(0, member.outstanding - 1)
  member.failures = succeeded ? 0 : member.failures + 1
  if (ejectAfter === 0 || member.ejected || member.failures < ejectAfter) return
  member.ejected = true
  out.note('suspect', { node })
  out.setTimer(`back:${node}`, afterMs(ejectMs))
}

/**
 * Ends a server's ejection. It gets requests again if its health checks allow, but it is ejected again if its next
 * request fails.
 */
export const readmitBackend = (rotation: Rotation, node: string, { ejectAfter }: RotationConfig, out: Out): void => {
  const member = lookup(rotation.members, node)
  if (member?.ejected !== true) return
  member.ejected = false
  member.failures = Math.max(0, ejectAfter - 1)
  out.note('trust', { node })
}
