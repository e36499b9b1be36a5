/**
 * A client that works on a store under a lock: acquire, read, work, write back, release. It shows what happens when a
 * holder outlives its lease. A holder may stall between its last look at the clock and its write, because its process
 * is paused or its message is delayed. The write then arrives after the lock has been granted to somebody else. No
 * check at the holder can close that gap, only one at the store (`fenced-store.ts`). See Gray and Cheriton, "Leases",
 * SOSP 1989, section 5, on clocks, and Kleppmann, "How to do distributed locking", 2016, on pauses.
 *
 * The holder counts the lease's term from when it sent the request, not from when the grant arrived. If both clocks run
 * at the same rate, the lease then expires at the holder before it does at the lock service (section 3.1). With
 * `expiry: deadline`, the holder uses the absolute time that the lock service gives, and so relies on synchronised
 * clocks.
 *
 * `add` is a read-modify-write, `write` is a blind write, and `read` needs no lock. The holder performs one operation
 * at a time.
 */

import { assertNever } from '../../kernel/assert-never.ts'
import { numberFact } from '../../kernel/facts.ts'
import { type NodeId, nodeId, type RequestId } from '../../kernel/ids.ts'
import type { Json } from '../../kernel/json.ts'
import { isRead } from '../../kernel/operation.ts'
import type { NodeEvent, Outbox, Protocol, ProtocolState } from '../../kernel/protocol.ts'
import type { Fact, NodeView } from '../../kernel/view.ts'
import { booleanOption, type ConfigOf, defineOptions, enumOption, nodeOption, numberOption } from '../options.ts'
import { type AttemptHistory, emptyAttemptHistory, wasAccepted, withAccepted } from '../shared/attempt-history.ts'
import { type Call, type CallReply, callOf } from '../shared/call.ts'
import { replyToCall } from '../shared/reply-to-call.ts'
import { afterMs, timerSuffix } from '../shared/timer.ts'
import { describeLeaseMessage, type LeaseMessage } from './messages.ts'

export const leaseHolderOptions = defineOptions({
  locks: nodeOption<NodeId>({ default: nodeId('locks'), doc: 'The name of the lock service.' }),
  store: nodeOption<NodeId>({ default: nodeId('store'), doc: 'The name of the store that the lock protects.' }),
  workMs: numberOption({ min: 0, default: 200, doc: 'How long the holder works between reading and writing.' }),
  check: enumOption(['at-start', 'before-write'], {
    doc: 'When the holder checks its clock: only when it gets the lease, or once more before it writes.',
  }),
  expiry: enumOption(['duration', 'deadline'], {
    doc: 'How the holder knows when its lease expires: it counts the duration from its request, or uses the expiry time that the lock service gives.',
  }),
  renewMs: numberOption({
    min: 0,
    default: 0,
    doc: 'How often the holder renews its lease while it works; 0 for never.',
  }),
  retryMs: numberOption({
    min: 0.001,
    default: 500,
    doc: 'How long the holder waits before it retries a request that the lock service or the store has not answered.',
  }),
  repeat: booleanOption({
    default: false,
    doc: "A holder that is refused or too late starts again with a new lease instead of failing its client's request.",
  }),
})

type LeaseHolderConfig = ConfigOf<typeof leaseHolderOptions>

/** A client's call, and the node to reply to. */
type Job = { readonly from: NodeId; readonly call: Call }
/** The progress of the one job that the holder is performing under a lock. */
type Work = {
  readonly job: Job
  phase: 'acquiring' | 'reading' | 'working' | 'writing'
  /** The number of the request whose reply the holder is waiting for. */
  n: number
  /** When the lease was requested. */
  requestedUs: number
  // The lease's fencing token; null until the lease is granted.
  token: number | null
  /** When the lease expires, by the holder's clock; null for never. */
  untilUs: number | null
  /** The value that was read, later replaced by the value to write. */
  value: Json
  /** The write whose value was read; null before the read, or if the key had never been written. */
  base: RequestId | null
  /** The renewal request in flight. */
  renewal: { readonly n: number; readonly requestedUs: number } | null
}

/**
 * `n` is the number of the last request to the lock service or the store. `attempts` records the clients' calls that
 * were accepted, so that network duplicates are ignored.
 */
export type LeaseHolderDisk = { n: number; attempts: AttemptHistory }
export type LeaseHolderMemory = {
  readonly self: NodeId
  config: LeaseHolderConfig
  // The jobs that wait for the current one, `work`, to finish.
  waiting: Job[]
  work: Work | null
  /** Lock-free reads in flight, by request number. */
  reads: { [n: string]: Job }
  /** The keys of the locks whose release has not been acknowledged yet, by token. */
  releasing: { [token: string]: string }
}
/**
 * `again` resends an unanswered request, `work` ends the work between read and write, `renew` renews the lease, and
 * `release:<token>` resends a release.
 */
export type LeaseHolderTimer = 'again' | 'work' | 'renew' | `release:${string}`
type LeaseHolderState = ProtocolState<LeaseHolderDisk, LeaseHolderMemory>
type Out = Outbox<LeaseMessage, LeaseHolderTimer>
type Grant = Extract<LeaseMessage, { t: 'grant' }>

const nextRequestNumber = ({ disk }: LeaseHolderState, out: Out): number => {
  disk.n += 1
  out.sync()
  return disk.n
}

const reply = ({ memory }: LeaseHolderState, { from, call }: Job, result: CallReply['result'], out: Out): void =>
  replyToCall(memory.self, out, from, call, result)

const receiveCall = (state: LeaseHolderState, job: Job, now: number, out: Out): void => {
  const { disk, memory } = state
  const { call } = job
  if (wasAccepted(disk.attempts, call)) {
    out.note('copy ignored', { op: call.op })
    return
  }
  disk.attempts = withAccepted(disk.attempts, call)
  out.sync()
  if (isRead(call)) {
    const n = nextRequestNumber(state, out)
    memory.reads[n] = job
    out.send(memory.config.store, { t: 'get', key: call.key, op: call.op, n, token: null })
  } else if (call.kind === 'add' || call.kind === 'write' || call.kind === 'put') {
    memory.waiting.push(job)
    startNext(state, now, out)
  } else reply(state, job, { outcome: 'fail', reason: `a holder does no ${call.kind}` }, out)
}

const startNext = (state: LeaseHolderState, now: number, out: Out): void => {
  const { memory } = state
  const job = memory.work === null ? memory.waiting.shift() : undefined
  if (job !== undefined) acquire(state, job, now, out)
}

/** Requests the lock, and starts the job from the beginning. */
const acquire = (state: LeaseHolderState, job: Job, now: number, out: Out): void => {
  const { memory } = state
  const { key } = job.call
  const n = nextRequestNumber(state, out)
  memory.work = {
    job,
    phase: 'acquiring',
    n,
    requestedUs: now,
    token: null,
    untilUs: null,
    value: null,
    base: null,
    renewal: null,
  }
  out.cancelTimer('renew')
  out.send(memory.config.locks, { t: 'acquire', key, n, token: null })
  out.setTimer('again', afterMs(memory.config.retryMs))
}

/** When a lease that was requested at `requestedUs` expires, by this node's clock; null for never. */
const leaseExpiryUs = (
  { config }: LeaseHolderMemory,
  requestedUs: number,
  { termUs, untilUs }: Grant,
): number | null => {
  if (config.expiry === 'deadline') return untilUs
  return termUs === null ? null : requestedUs + termUs
}

const isExpired = ({ untilUs }: Work, now: number): boolean => untilUs !== null && now >= untilUs

const receiveGrant = (state: LeaseHolderState, m: Grant, now: number, out: Out): void => {
  const { memory } = state
  const { work, config } = memory
  if (work === null) return
  if (work.renewal?.n === m.n) {
    work.untilUs = leaseExpiryUs(memory, work.renewal.requestedUs, m)
    work.renewal = null
    return
  }
  if (work.phase !== 'acquiring' || work.n !== m.n) return
  const untilUs = leaseExpiryUs(memory, work.requestedUs, m)
  if (untilUs !== null && now >= untilUs) {
    // By the holder's clock, the lease expired before it arrived. The retry timer will request it again.
    out.note('lease over on arrival', { token: m.token })
    return
  }
  work.token = m.token
  work.untilUs = untilUs
  if (config.renewMs > 0) out.setTimer('renew', afterMs(config.renewMs))
  if (work.job.call.kind === 'add') startStoreRequest(state, work, 'reading', out)
  else startWork(state, work, out)
}

const startWork = ({ memory }: LeaseHolderState, work: Work, out: Out): void => {
  work.phase = 'working'
  out.cancelTimer('again')
  out.setTimer('work', afterMs(memory.config.workMs))
}

/** Enters the phase, and sends its request to the store under a new request number. */
const startStoreRequest = (state: LeaseHolderState, work: Work, phase: 'reading' | 'writing', out: Out): void => {
  work.phase = phase
  work.n = nextRequestNumber(state, out)
  sendStoreRequest(state, work, out)
}

const sendStoreRequest = (
  { memory }: LeaseHolderState,
  { job, phase, n, token, value, base }: Work,
  out: Out,
): void => {
  const { store, retryMs } = memory.config
  const { key, op, kind } = job.call
  if (phase === 'reading') out.send(store, { t: 'get', key, op, n, token })
  else out.send(store, { t: 'put', key, op, n, token: token ?? 0, value, ...(kind === 'add' ? { base } : {}) })
  out.setTimer('again', afterMs(retryMs))
}

/** The value to write: for `add`, the value read plus the increment; otherwise the call's input. */
const valueToWrite = (call: Call, read: Json): Json => {
  if (call.kind !== 'add') return call.input
  return (typeof read === 'number' ? read : 0) + (typeof call.input === 'number' ? call.input : 1)
}

const onWorkDone = (state: LeaseHolderState, work: Work, now: number, out: Out): void => {
  if (state.memory.config.check === 'before-write' && isExpired(work, now)) {
    out.note('lease over', { op: work.job.call.op, token: work.token })
    retryOrFail(state, work, 'its lease was over', now, out)
    return
  }
  work.value = valueToWrite(work.job.call, work.value)
  startStoreRequest(state, work, 'writing', out)
}

/**
 * Starts the job again under a new lease if the `repeat` option is on, and otherwise fails the call. Both are safe,
 * because the write was either never sent or refused by the store.
 */
const retryOrFail = (state: LeaseHolderState, work: Work, reason: string, now: number, out: Out): void => {
  if (state.memory.config.repeat) acquire(state, work.job, now, out)
  else finish(state, work, { outcome: 'fail', reason }, now, out)
}

const release = ({ memory }: LeaseHolderState, key: string, token: number, out: Out): void => {
  memory.releasing[token] = key
  out.send(memory.config.locks, { t: 'release', key, token })
  out.setTimer(`release:${token}`, afterMs(memory.config.retryMs))
}

const finish = (state: LeaseHolderState, work: Work, result: CallReply['result'], now: number, out: Out): void => {
  reply(state, work.job, result, out)
  out.cancelTimer('again')
  out.cancelTimer('renew')
  if (work.token !== null) release(state, work.job.call.key, work.token, out)
  state.memory.work = null
  startNext(state, now, out)
}

type StoreReply = Extract<LeaseMessage, { t: 'value' | 'stored' | 'refused' }>

const receiveStoreReply = (state: LeaseHolderState, m: StoreReply, now: number, out: Out): void => {
  const { work, reads } = state.memory
  const read = reads[m.n]
  if (read !== undefined && m.t === 'value') {
    delete reads[m.n]
    reply(state, read, { outcome: 'ok', output: m.value }, out)
  }
  if (work === null || work.n !== m.n) return
  if (m.t === 'refused' && (work.phase === 'reading' || work.phase === 'writing'))
    retryOrFail(state, work, `token ${work.token} is old`, now, out)
  else if (m.t === 'value' && work.phase === 'reading') {
    work.value = m.value
    work.base = m.from
    out.note('reads', { value: m.value ?? 0 })
    startWork(state, work, out)
  } else if (m.t === 'stored' && work.phase === 'writing')
    finish(state, work, { outcome: 'ok', output: null }, now, out)
}

const receive = (state: LeaseHolderState, from: NodeId, m: LeaseMessage, now: number, out: Out): void => {
  const { memory } = state
  const { work } = memory
  switch (m.t) {
    case 'call':
      receiveCall(state, { from, call: m }, now, out)
      break
    case 'grant':
      receiveGrant(state, m, now, out)
      break
    case 'free':
      if (work?.phase === 'acquiring' && work.job.call.key === m.key) acquire(state, work.job, now, out)
      break
    case 'lost':
      if (work?.renewal?.n === m.n) work.untilUs = now
      break
    case 'released':
      delete memory.releasing[m.token]
      out.cancelTimer(`release:${m.token}`)
      break
    case 'value':
    case 'stored':
    case 'refused':
      receiveStoreReply(state, m, now, out)
      break
    default:
      // After `held`, the holder just waits to be told that the lock is free. The other messages are not meant for
      // holders.
      break
  }
}

const onTimer = (state: LeaseHolderState, timer: LeaseHolderTimer, now: number, out: Out): void => {
  const { work, releasing, config } = state.memory
  if (timer.startsWith('release:')) {
    const token = timerSuffix(timer)
    const key = releasing[token]
    if (key !== undefined) release(state, key, Number(token), out)
  } else if (work === null) return
  else if (timer === 'work') onWorkDone(state, work, now, out)
  else if (timer === 'renew') {
    work.renewal = { n: nextRequestNumber(state, out), requestedUs: now }
    out.send(config.locks, { t: 'acquire', key: work.job.call.key, n: work.renewal.n, token: work.token })
    out.setTimer('renew', afterMs(config.renewMs))
  } else if (work.phase === 'acquiring') acquire(state, work.job, now, out)
  else if (work.phase !== 'working') sendStoreRequest(state, work, out)
}

const on = (
  state: LeaseHolderState,
  event: NodeEvent<LeaseMessage, LeaseHolderTimer, Partial<LeaseHolderConfig>>,
  out: Out,
): void => {
  switch (event.type) {
    case 'request':
      receiveCall(state, { from: state.memory.self, call: callOf(event.request) }, event.now, out)
      break
    case 'message':
      receive(state, event.from, event.message, event.now, out)
      break
    case 'timer':
      onTimer(state, event.timer, event.now, out)
      break
    case 'configured':
      state.memory.config = leaseHolderOptions.withDefaults(event.config)
      break
    case 'started':
    case 'synced':
      break
    default:
      assertNever(event)
  }
}

const view = ({ memory }: LeaseHolderState): NodeView => {
  const { work, waiting } = memory
  const facts: Fact[] = [
    { label: 'at', value: work === null ? 'rest' : `${work.phase} ${work.job.call.op}` },
    ...(work?.token == null ? [] : [numberFact('token', work.token)]),
    ...(waiting.length === 0 ? [] : [numberFact('waiting', waiting.length)]),
  ]
  // The holder acts as the lock's owner from the grant until it finishes, even if the lease has expired. `term` here is
  // the fencing token, which orders owners as a Raft term does, and not the lease's duration.
  const authority = work?.token == null ? {} : { authority: { over: work.job.call.key, term: work.token } }
  return { role: 'holder', values: {}, facts, ...authority }
}

/** A client that takes a lease from the lock service, and reads and writes the store under it. */
export const leaseHolder: Protocol<
  LeaseHolderDisk,
  LeaseHolderMemory,
  LeaseMessage,
  LeaseHolderTimer,
  Partial<LeaseHolderConfig>
> = {
  name: 'lease-holder',
  revision: 2,
  boot: (self, _peers, disk, config) => ({
    disk: disk ?? { n: 0, attempts: emptyAttemptHistory },
    memory: {
      self,
      config: leaseHolderOptions.withDefaults(config),
      waiting: [],
      work: null,
      reads: {},
      releasing: {},
    },
  }),
  on,
  view,
  describe: describeLeaseMessage,
  noteSentences: { reads: '{node} has the lock and reads {value}' },
}
