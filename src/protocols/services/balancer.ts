/**
 * A load balancer: one address with several servers behind it. It forwards each call and relays the reply, like an HTTP
 * proxy (layer 7).
 *
 * With `fanOut: one`, a call goes to one server, chosen round robin or by the fewest outstanding calls. A server that
 * is dead, partitioned or hung keeps getting its share until health checks or consecutive failures take it out of
 * rotation (`rotation.ts`). `retries` tries another server after a failure. As with any retry, a write may then be
 * executed twice.
 *
 * With `all`, `majority` or `any`, a call goes to every server and succeeds once that many have replied. If each server
 * is available with probability a and they fail independently, `all` of n are available with probability a^n, and `any`
 * with 1 - (1-a)^n. The latency is that of the last reply needed, so waiting for all makes every call as slow as the
 * slowest server ("The Tail at Scale", Dean and Barroso, CACM 2013).
 *
 * As in `service.ts`, the caller gets a definite failure only if nothing can have taken effect: every server that was
 * tried refused, none was tried, or the call is a read. Otherwise the outcome is unknown, and the caller gets no reply.
 */

import { assertNever } from '../../kernel/assert-never.ts'
import { numberFact } from '../../kernel/facts.ts'
import type { NodeId } from '../../kernel/ids.ts'
import type { Json } from '../../kernel/json.ts'
import { lookup } from '../../kernel/lookup.ts'
import { isRead } from '../../kernel/operation.ts'
import type { NodeEvent, Outbox, Protocol, ProtocolState } from '../../kernel/protocol.ts'
import type { NodeView } from '../../kernel/view.ts'
import { type ConfigOf, defineOptions, enumOption, numberOption } from '../options.ts'
import {
  type AttemptHistory,
  attemptIdOf,
  emptyAttemptHistory,
  wasAccepted,
  wasRefused,
  withAccepted,
  withRefused,
} from '../shared/attempt-history.ts'
import { type Call, type CallReply, callOf } from '../shared/call.ts'
import { replyToCall } from '../shared/reply-to-call.ts'
import { afterMs, timerSuffix } from '../shared/timer.ts'
import { describeServiceMessage, type ServiceMessage } from './messages.ts'
import {
  availableBackends,
  chooseBackend,
  createRotation,
  type Rotation,
  readmitBackend,
  receiveCheckReply,
  recordRequestOutcome,
  rotationOptions,
  startCheckRound,
  updateRotation,
} from './rotation.ts'

export const balancerOptions = defineOptions({
  ...rotationOptions.declared,
  fanOut: enumOption(['one', 'any', 'majority', 'all'], {
    doc: 'A request goes to one server; or to every server, and needs the answer of any one, of more than half, or of all.',
  }),
  timeoutMs: numberOption({ min: 0.001, default: 500, doc: 'How long it waits for the servers that it has asked.' }),
  retries: numberOption({
    integer: true,
    min: 0,
    default: 0,
    doc: 'When a request goes to one server: how many others it tries if that one fails.',
  }),
})

type BalancerConfig = ConfigOf<typeof balancerOptions>

/**
 * One attempt to send a call to a server, and its outcome. It is `open` while it awaits a reply, and `silent` once it
 * has timed out. A late reply can still make it `ok` or `refused`.
 */
type BackendTry = {
  readonly to: NodeId
  readonly attempt: number
  status: 'open' | 'ok' | 'refused' | 'silent'
  output: Json
}

/** A client's call that has no reply yet. `needed` is the number of successful replies that it requires. */
type PendingCall = { readonly from: NodeId; readonly call: Call; readonly needed: number; tries: BackendTry[] }

/**
 * The attempts that the balancer has accepted or refused. They are on disk, because a refusal guarantees that the
 * attempt never takes effect, even after a crash.
 */
type BalancerDisk = { attempts: AttemptHistory }
type BalancerMemory = {
  readonly self: NodeId
  config: BalancerConfig
  rotation: Rotation
  /** Keyed by operation and attempt: `alice#3/1`. */
  pendingCalls: { [name: string]: PendingCall }
  // How many calls have succeeded.
  answered: number
  // How many calls were refused or given up.
  unanswered: number
}
/**
 * `try:` is the timeout of a pending call, `back:` ends a server's ejection, and `check` starts a round of health
 * checks.
 */
type BalancerTimer = `try:${string}` | `back:${string}` | 'check'
type BalancerState = ProtocolState<BalancerDisk, BalancerMemory>
type Out = Outbox<ServiceMessage, BalancerTimer>

/**
 * How many servers must reply successfully to a call. `all` and `majority` count every backend, including those that
 * are out of rotation.
 */
export const repliesNeeded = ({ fanOut, backends }: BalancerConfig): number => {
  if (fanOut === 'all') return backends.length
  return fanOut === 'majority' ? Math.floor(backends.length / 2) + 1 : 1
}

/** Replies with a definite failure, and records it so that a duplicate of the call is not forwarded. */
const refuse = ({ disk, memory }: BalancerState, from: NodeId, call: Call, reason: string, out: Out): void => {
  disk.attempts = withRefused(disk.attempts, call)
  memory.unanswered += 1
  replyToCall(memory.self, out, from, call, { outcome: 'fail', reason })
}

const sendTo = ({ config, rotation }: BalancerMemory, pending: PendingCall, to: NodeId, out: Out): void => {
  const { op, kind, key, input, session, attempt: callerAttempt } = pending.call
  // Each of the caller's attempts gets its own range of numbers, one for each try, so that replies can be told apart.
  // The tries of a fan-out share a number, because they go to different servers.
  const attempt = (callerAttempt - 1) * (config.retries + 1) + 1 + (config.fanOut === 'one' ? pending.tries.length : 0)
  pending.tries.push({ to, attempt, status: 'open', output: null })
  const member = lookup(rotation.members, to)
  if (member !== undefined) member.outstanding += 1
  out.send(to, { t: 'call', op, attempt, kind, key, input, session })
}

/**
 * Finishes a call: with the result of the first successful try if enough have succeeded, with a failure if nothing can
 * have taken effect, or otherwise with no reply.
 */
const finishCall = (state: BalancerState, id: string, pending: PendingCall, out: Out): void => {
  const { memory } = state
  const successes = pending.tries.filter(({ status }) => status === 'ok')
  delete memory.pendingCalls[id]
  out.cancelTimer(`try:${id}`)
  // Tries that are still open no longer count as outstanding.
  for (const attempt of pending.tries) {
    const member = attempt.status === 'open' ? lookup(memory.rotation.members, attempt.to) : undefined
    if (member !== undefined) member.outstanding = Math.max(0, member.outstanding - 1)
  }
  const [first] = successes
  if (first !== undefined && successes.length >= pending.needed) {
    memory.answered += 1
    replyToCall(memory.self, out, pending.from, pending.call, { outcome: 'ok', output: first.output })
    return
  }
  const missing = pending.tries.filter(({ status }) => status !== 'ok').map(({ to }) => to)
  const hadNoEffect = pending.tries.every(({ status }) => status === 'refused') || isRead(pending.call)
  if (hadNoEffect) refuse(state, pending.from, pending.call, `nothing from ${missing.join(', ')}`, out)
  else {
    memory.unanswered += 1
    out.note('gave up', { op: pending.call.op, missing })
  }
}

/** Retries on another server, keeps waiting, or finishes the call. */
const advance = (state: BalancerState, id: string, pending: PendingCall, out: Out): void => {
  const { config, rotation } = state.memory
  const { tries, needed } = pending
  const okCount = tries.filter(({ status }) => status === 'ok').length
  const openCount = tries.filter(({ status }) => status === 'open').length
  if (okCount >= needed || (config.fanOut !== 'one' && okCount + openCount < needed))
    finishCall(state, id, pending, out)
  else if (openCount === 0) {
    const tried = tries.map(({ to }) => to)
    const next = tries.length <= config.retries ? chooseBackend(rotation, config, tried) : undefined
    if (next === undefined) finishCall(state, id, pending, out)
    else {
      out.note('asks another', { op: pending.call.op, to: next })
      sendTo(state.memory, pending, next, out)
      out.setTimer(`try:${id}`, afterMs(config.timeoutMs))
    }
  }
}

const receiveCall = (state: BalancerState, from: NodeId, call: Call, out: Out): void => {
  const { disk, memory } = state
  const { config, rotation, pendingCalls } = memory
  // Ignore a duplicate made by the network. Refusing it would be wrong if the original succeeds, and so would
  // forwarding it if the original was refused.
  if (wasAccepted(disk.attempts, call) || wasRefused(disk.attempts, call)) {
    out.note('copy ignored', { op: call.op })
    return
  }
  const available = availableBackends(rotation, config)
  const needed = repliesNeeded(config)
  const next = config.fanOut === 'one' ? chooseBackend(rotation, config, []) : undefined
  const targets = config.fanOut === 'one' ? available.filter(node => node === next) : available
  if (targets.length < needed || targets.length === 0) {
    const unavailable = config.backends.filter(node => !available.includes(node))
    refuse(
      state,
      from,
      call,
      unavailable.length === 0 ? 'no server behind it' : `${unavailable.join(', ')} out of rotation`,
      out,
    )
    return
  }
  disk.attempts = withAccepted(disk.attempts, call)
  const id = attemptIdOf(call)
  const pending: PendingCall = { from, call, needed, tries: [] }
  for (const to of targets) sendTo(memory, pending, to, out)
  pendingCalls[id] = pending
  out.setTimer(`try:${id}`, afterMs(config.timeoutMs))
}

const receiveReply = (state: BalancerState, from: NodeId, { op, attempt, result }: CallReply, out: Out): void => {
  const { memory } = state
  for (const [id, pending] of Object.entries(memory.pendingCalls)) {
    if (pending.call.op !== op) continue
    const found = pending.tries.find(candidate => candidate.to === from && candidate.attempt === attempt)
    if (found === undefined || found.status === 'ok' || found.status === 'refused') continue
    // A try that timed out has already been recorded as a failure.
    if (found.status === 'open')
      recordRequestOutcome(memory.rotation, from, result.outcome === 'ok', memory.config, out)
    found.status = result.outcome === 'ok' ? 'ok' : 'refused'
    if (result.outcome === 'ok') found.output = result.output
    advance(state, id, pending, out)
    return
  }
  out.note('late answer', { op, from })
}

const handleTimeout = (state: BalancerState, id: string, out: Out): void => {
  const { memory } = state
  const pending = memory.pendingCalls[id]
  if (pending === undefined) return
  for (const attempt of pending.tries) {
    if (attempt.status !== 'open') continue
    attempt.status = 'silent'
    recordRequestOutcome(memory.rotation, attempt.to, false, memory.config, out)
  }
  advance(state, id, pending, out)
}

const sendHealthChecks = (memory: BalancerMemory, out: Out): void => {
  const { config, rotation } = memory
  const round = startCheckRound(rotation, out)
  for (const node of config.backends) out.send(node, { t: 'check', round })
  out.setTimer('check', afterMs(config.checkMs))
}

const handleTimer = (state: BalancerState, timer: BalancerTimer, out: Out): void => {
  const { memory } = state
  const subject = timerSuffix(timer)
  if (timer === 'check') sendHealthChecks(memory, out)
  else if (timer.startsWith('back:')) readmitBackend(memory.rotation, subject, memory.config, out)
  else handleTimeout(state, subject, out)
}

const reconfigure = (memory: BalancerMemory, config: Partial<BalancerConfig>, out: Out): void => {
  const previous = memory.config
  memory.config = balancerOptions.withDefaults(config)
  updateRotation(memory.rotation, memory.config)
  if (memory.config.checkMs === previous.checkMs) return
  out.cancelTimer('check')
  if (memory.config.checkMs > 0) sendHealthChecks(memory, out)
}

const on = (
  state: BalancerState,
  event: NodeEvent<ServiceMessage, BalancerTimer, Partial<BalancerConfig>>,
  out: Out,
): void => {
  const { memory } = state
  const previousAttempts = state.disk.attempts
  switch (event.type) {
    case 'message':
      if (event.message.t === 'call') receiveCall(state, event.from, event.message, out)
      else if (event.message.t === 'answer') receiveReply(state, event.from, event.message, out)
      else if (event.message.t === 'check') out.send(event.from, { t: 'healthy', round: event.message.round })
      else receiveCheckReply(memory.rotation, event.from, event.message.round, out)
      break
    case 'request':
      receiveCall(state, memory.self, callOf(event.request), out)
      break
    case 'timer':
      handleTimer(state, event.timer, out)
      break
    case 'configured':
      reconfigure(memory, event.config, out)
      break
    case 'started':
      if (memory.config.checkMs > 0) sendHealthChecks(memory, out)
      break
    case 'synced':
      break
    default:
      assertNever(event)
  }
  if (state.disk.attempts !== previousAttempts) out.sync()
}

const view = ({ memory }: BalancerState): NodeView => {
  const { config, rotation, pendingCalls } = memory
  const available = availableBackends(rotation, config)
  const unavailable = config.backends.filter(node => !available.includes(node))
  return {
    role: 'balancer',
    values: {},
    facts: [
      { label: 'in', value: available.join(' ') || 'none' },
      ...(unavailable.length > 0 ? [{ label: 'out', value: unavailable.join(' ') }] : []),
      numberFact('waiting', Object.keys(pendingCalls).length),
      numberFact('answered', memory.answered),
      numberFact('unanswered', memory.unanswered),
    ],
  }
}

/**
 * A load balancer that forwards each call to one of its servers, or to all of them. `balancerOptions` has the details.
 */
export const loadBalancer: Protocol<
  BalancerDisk,
  BalancerMemory,
  ServiceMessage,
  BalancerTimer,
  Partial<BalancerConfig>
> = {
  name: 'balancer',
  revision: 3,
  boot: (self, _peers, disk, config) => {
    const full = balancerOptions.withDefaults(config)
    return {
      disk: disk ?? { attempts: emptyAttemptHistory },
      memory: { self, config: full, rotation: createRotation(full), pendingCalls: {}, answered: 0, unanswered: 0 },
    }
  },
  on,
  view,
  describe: describeServiceMessage,
}
