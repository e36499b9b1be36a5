/** How a domain (`domain.ts`) accepts, executes and forwards calls, each after a handshake of its own. */

import { assertNever } from '../../kernel/assert-never.ts'
import type { NodeId } from '../../kernel/ids.ts'
import { isRead } from '../../kernel/operation.ts'
import type { Signed } from '../../kernel/signature.ts'
import type { CallReply } from '../shared/call.ts'
import { executeCommand } from '../shared/kv-machine.ts'
import { replyToCall } from '../shared/reply-to-call.ts'
import { afterMs } from '../shared/timer.ts'
import { type DomainCertificate, type TlsAlert, validateCertificate } from './certificate.ts'
import { recordNeighbourRoots, rotationStages } from './certificate-rotation.ts'
import type { DomainCall, DomainOutbox, DomainState } from './domain-state.ts'
import type { DomainMessage, DomainMessageOf } from './messages.ts'
import { SCENARIO_HOUR_US, universalHour } from './office-clock.ts'

/** How long a domain waits for the downstream domain's reply, counted from the start of the handshake. */
const DOWNSTREAM_TIMEOUT_MS = 500
/** How many unfinished handshakes one neighbour may have. Beyond that, the oldest is dropped. */
const MAX_PENDING_HANDSHAKES = 20

// Calls.

const reply = (
  { memory }: DomainState,
  { from, handshake, call }: DomainCall,
  result: CallReply['result'],
  out: DomainOutbox,
): void => {
  const { op, attempt } = call
  if (handshake === null) replyToCall(memory.self, out, from, call, result)
  else out.send(from, { t: 'response', n: handshake, answer: { t: 'answer', op, attempt, result } })
}

/** Replies to a call, and records its outcome for the dashboard. */
const finish = (
  state: DomainState,
  task: DomainCall,
  result: CallReply['result'],
  now: number,
  out: DomainOutbox,
): void => {
  state.memory.results.push({ atUs: now, ok: result.outcome === 'ok' })
  reply(state, task, result, out)
}

const executeCall = (state: DomainState, task: DomainCall, now: number, out: DomainOutbox): void => {
  const { disk } = state
  if (!isRead(task.call)) disk.applied += 1
  const position = { term: 0, index: disk.applied }
  const output = executeCommand({ values: disk.values, sessions: {} }, task.call, position, (key, op, over) =>
    out.note('applied', { key, op, over }),
  )
  out.sync()
  finish(state, task, { outcome: 'ok', output }, now, out)
}

/** Whether the call is a write that the owner's changed default (`newDefaultH`) rejects. */
const isRefused = ({ memory }: DomainState, { call }: DomainCall, now: number): boolean => {
  const { newDefaultH } = memory.config
  return newDefaultH !== null && !memory.exempt && !isRead(call) && universalHour(now) >= newDefaultH
}

/** Rejects a call, executes it, or opens a connection to the downstream domain to forward it. */
export const handleCall = (state: DomainState, task: DomainCall, now: number, out: DomainOutbox): void => {
  const { disk, memory } = state
  const { next } = memory.config
  const { op } = task.call
  if (isRefused(state, task, now)) {
    // Use `reply`, not `finish`: the owner does not count this as an error, so the dashboard must not see it.
    out.note('refused by default', { op })
    reply(state, task, { outcome: 'fail', reason: `refused by a default of ${memory.self}` }, out)
  } else if (next === '') executeCall(state, task, now, out)
  else {
    const n = ++disk.handshakes
    out.sync()
    memory.tasks[n] = task
    out.send(next, { t: 'client-hello', n, op, accepts: rotationStages[disk.rotation.stage].accepts })
    out.setTimer(`wait:${n}`, afterMs(DOWNSTREAM_TIMEOUT_MS))
  }
}

/**
 * Removes and returns the call that belongs to handshake `n` with the downstream domain, and cancels its timeout.
 * Undefined if `from` is not the downstream domain, or the call has already ended.
 */
const removePendingCall = (
  { memory }: DomainState,
  from: NodeId,
  n: number,
  out: DomainOutbox,
): DomainCall | undefined => {
  const task = from === memory.config.next ? memory.tasks[n] : undefined
  if (task === undefined) return undefined
  delete memory.tasks[n]
  out.cancelTimer(`wait:${n}`)
  return task
}

// Handshakes.

const certificateFor = (
  { disk, memory }: DomainState,
  to: NodeId,
  n: number,
  out: DomainOutbox,
): Signed<DomainCertificate> => {
  const root = rotationStages[disk.rotation.stage].shows
  const notAfterUs = root === 'old' ? memory.config.oldEndsH * SCENARIO_HOUR_US : Number.MAX_SAFE_INTEGER
  return out.sign({ subject: memory.self, root, notAfterUs, to, n })
}

/**
 * Validates the peer's certificate, and records its root unless it is a `bad_certificate`, which proves nothing about
 * the peer. Returns the alert to send, or null if the certificate is valid.
 */
const checkPeerCertificate = (
  { disk, memory }: DomainState,
  from: NodeId,
  { n, certificate }: { readonly n: number; readonly certificate: Signed<DomainCertificate> },
  now: number,
  out: DomainOutbox,
): TlsAlert | null => {
  const expected = { from, self: memory.self, n }
  const { accepts } = rotationStages[disk.rotation.stage]
  const alert = validateCertificate(certificate, out.verify(certificate), expected, accepts, now)
  const { root } = certificate.payload
  if (alert !== 'bad_certificate') recordNeighbourRoots(memory.neighbours, from, { shows: root }, now)
  if (alert !== null) out.note('refused a certificate', { of: from, root, alert })
  return alert
}

/** A caller opens a connection. Handshake numbers only increase, so a duplicated or delayed hello is ignored. */
const receiveClientHello = (
  state: DomainState,
  from: NodeId,
  { n, op, accepts }: DomainMessageOf<'client-hello'>,
  now: number,
  out: DomainOutbox,
): void => {
  const { disk, memory } = state
  const { last, waiting } = memory.inbound[from] ?? { last: 0, waiting: [] }
  if (n <= last) return
  memory.inbound[from] = { last: n, waiting: [...waiting, n].slice(-MAX_PENDING_HANDSHAKES) }
  recordNeighbourRoots(memory.neighbours, from, { accepts }, now)
  const certificate = certificateFor(state, from, n, out)
  out.send(from, { t: 'server-hello', n, op, accepts: rotationStages[disk.rotation.stage].accepts, certificate })
}

/**
 * The downstream domain has presented its certificate. This domain either presents its own and sends the call, or
 * rejects the certificate.
 */
const receiveServerHello = (
  state: DomainState,
  from: NodeId,
  hello: DomainMessageOf<'server-hello'>,
  now: number,
  out: DomainOutbox,
): void => {
  const { memory } = state
  const { n, op, accepts } = hello
  const task = memory.tasks[n]
  if (from !== memory.config.next || task === undefined || task.sent) return
  recordNeighbourRoots(memory.neighbours, from, { accepts }, now)
  const alert = checkPeerCertificate(state, from, hello, now, out)
  if (alert === null) {
    task.sent = true
    out.send(from, { t: 'request', n, certificate: certificateFor(state, from, n, out), call: task.call })
  } else {
    out.send(from, { t: 'alert', n, op, alert })
    removePendingCall(state, from, n, out)
    finish(state, task, { outcome: 'fail', reason: `${memory.self} refuses ${from}: ${alert}` }, now, out)
  }
}

const receiveRequest = (
  state: DomainState,
  from: NodeId,
  m: DomainMessageOf<'request'>,
  now: number,
  out: DomainOutbox,
): void => {
  const { n, call } = m
  const handshakes = state.memory.inbound[from]
  if (handshakes === undefined || !handshakes.waiting.includes(n)) return
  handshakes.waiting = handshakes.waiting.filter(pending => pending !== n)
  const alert = checkPeerCertificate(state, from, m, now, out)
  if (alert === null) handleCall(state, { from, handshake: n, call, sent: false }, now, out)
  else out.send(from, { t: 'alert', n, op: call.op, alert })
}

export const receiveDomainMessage = (
  state: DomainState,
  from: NodeId,
  m: DomainMessage,
  now: number,
  out: DomainOutbox,
): void => {
  const { memory } = state
  switch (m.t) {
    case 'call':
      handleCall(state, { from, handshake: null, call: m, sent: false }, now, out)
      break
    case 'client-hello':
      receiveClientHello(state, from, m, now, out)
      break
    case 'server-hello':
      receiveServerHello(state, from, m, now, out)
      break
    case 'request':
      receiveRequest(state, from, m, now, out)
      break
    case 'alert': {
      // An alert on a connection that the peer opened has no task to remove here.
      const task = removePendingCall(state, from, m.n, out)
      const reason = `${from} refuses ${memory.self}: ${m.alert}`
      if (task !== undefined) finish(state, task, { outcome: 'fail', reason }, now, out)
      break
    }
    case 'response': {
      const task = removePendingCall(state, from, m.n, out)
      if (task !== undefined) finish(state, task, m.answer.result, now, out)
      break
    }
    case 'ticket':
      memory.tickets.push({ from, sinceUs: now, workedH: 0 })
      break
    case 'answer':
    case 'resolved':
      break
    default:
      assertNever(m)
  }
}

/** The downstream domain has not replied. It may have executed the call, so the caller gets no reply either. */
export const onDownstreamTimeout = ({ memory }: DomainState, n: string, now: number, out: DomainOutbox): void => {
  const task = memory.tasks[n]
  if (task === undefined) return
  delete memory.tasks[n]
  memory.results.push({ atUs: now, ok: false })
  out.note('no answer from behind', { op: task.call.op })
}
