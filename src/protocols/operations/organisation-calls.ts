/**
 * This file is where an organisation's service (`organisation.ts`) accepts, executes and forwards calls. Each call
 * between two organisations has a TLS handshake of its own.
 */

import { assertNever } from '../../kernel/assert-never.ts'
import type { NodeId } from '../../kernel/ids.ts'
import { isRead } from '../../kernel/operation.ts'
import type { Signed } from '../../kernel/signature.ts'
import type { CallReply } from '../shared/call.ts'
import { executeCommand } from '../shared/kv-machine.ts'
import { replyToCall } from '../shared/reply-to-call.ts'
import { afterMs } from '../shared/timer.ts'
import { type PresentedCertificate, type TlsAlert, validateCertificate } from './certificate.ts'
import { caRotationPhases, recordNeighbourRoots } from './certificate-rotation.ts'
import { COMPRESSED_HOUR_US, hoursSinceStart } from './local-time.ts'
import type { OrganisationMessage, OrganisationMessageOf } from './messages.ts'
import type { OrganisationCall, OrganisationOutbox, OrganisationState } from './organisation-state.ts'

/** How long to wait for the downstream organisation's reply, counted from the start of the handshake. */
const DOWNSTREAM_TIMEOUT_MS = 500
/** How many unfinished handshakes one neighbour may have. Beyond that, the oldest is dropped. */
const MAX_PENDING_HANDSHAKES = 20

const reply = (
  { memory }: OrganisationState,
  { from, handshake, call }: OrganisationCall,
  result: CallReply['result'],
  out: OrganisationOutbox,
): void => {
  const { op, attempt } = call
  if (handshake === null) replyToCall(memory.self, out, from, call, result)
  else out.send(from, { t: 'response', n: handshake, answer: { t: 'answer', op, attempt, result } })
}

/** Replies to a call, and records its outcome for the organisation's error dashboard. */
const finish = (
  state: OrganisationState,
  pendingCall: OrganisationCall,
  result: CallReply['result'],
  now: number,
  out: OrganisationOutbox,
): void => {
  state.memory.results.push({ atUs: now, ok: result.outcome === 'ok' })
  reply(state, pendingCall, result, out)
}

const executeCall = (
  state: OrganisationState,
  pendingCall: OrganisationCall,
  now: number,
  out: OrganisationOutbox,
): void => {
  const { disk } = state
  if (!isRead(pendingCall.call)) disk.applied += 1
  const position = { term: 0, index: disk.applied }
  const output = executeCommand({ values: disk.values, sessions: {} }, pendingCall.call, position, (key, op, over) =>
    out.note('applied', { key, op, over }),
  )
  out.sync()
  finish(state, pendingCall, { outcome: 'ok', output }, now, out)
}

/**
 * Whether the call is a write that is refused because the organisation has changed a default setting, at the hour
 * `newDefaultH`.
 */
const isRefusedByChangedSetting = ({ memory }: OrganisationState, { call }: OrganisationCall, now: number): boolean => {
  const { newDefaultH } = memory.config
  return newDefaultH !== null && !memory.isWriteRefusalLifted && !isRead(call) && hoursSinceStart(now) >= newDefaultH
}

/** Rejects a call, executes it, or opens a connection to the downstream organisation to forward it. */
export const handleCall = (
  state: OrganisationState,
  pendingCall: OrganisationCall,
  now: number,
  out: OrganisationOutbox,
): void => {
  const { disk, memory } = state
  const { next } = memory.config
  const { op } = pendingCall.call
  if (isRefusedByChangedSetting(state, pendingCall, now)) {
    // Use `reply`, not `finish`: the organisation does not count a deliberate refusal as an error, so its dashboard
    // must not show one.
    out.note('refused by default', { op })
    reply(state, pendingCall, { outcome: 'fail', reason: `refused by a default of ${memory.self}` }, out)
  } else if (next === '') executeCall(state, pendingCall, now, out)
  else {
    const n = ++disk.handshakes
    out.sync()
    memory.pendingCalls[n] = pendingCall
    out.send(next, { t: 'client-hello', n, op, accepts: caRotationPhases[disk.rotation.phase].accepts })
    out.setTimer(`wait:${n}`, afterMs(DOWNSTREAM_TIMEOUT_MS))
  }
}

/**
 * Removes and returns the call that belongs to handshake `n` with the downstream organisation, and cancels its timeout.
 * Returns undefined if `from` is not that organisation, or the call has already ended.
 */
const removePendingCall = (
  { memory }: OrganisationState,
  from: NodeId,
  n: number,
  out: OrganisationOutbox,
): OrganisationCall | undefined => {
  const pendingCall = from === memory.config.next ? memory.pendingCalls[n] : undefined
  if (pendingCall === undefined) return undefined
  delete memory.pendingCalls[n]
  out.cancelTimer(`wait:${n}`)
  return pendingCall
}

const certificateFor = (
  { disk, memory }: OrganisationState,
  to: NodeId,
  n: number,
  out: OrganisationOutbox,
): Signed<PresentedCertificate> => {
  const root = caRotationPhases[disk.rotation.phase].presents
  const notAfterUs = root === 'old' ? memory.config.oldEndsH * COMPRESSED_HOUR_US : Number.MAX_SAFE_INTEGER
  return out.sign({ subject: memory.self, root, notAfterUs, to, n })
}

/**
 * Validates the peer's certificate, and records its root unless it is a `bad_certificate`, which proves nothing about
 * the peer. Returns the alert to send, or null if the certificate is valid.
 */
const checkPeerCertificate = (
  { disk, memory }: OrganisationState,
  from: NodeId,
  { n, certificate }: { readonly n: number; readonly certificate: Signed<PresentedCertificate> },
  now: number,
  out: OrganisationOutbox,
): TlsAlert | null => {
  const expected = { from, self: memory.self, n }
  const { accepts } = caRotationPhases[disk.rotation.phase]
  const alert = validateCertificate(certificate, out.verify(certificate), expected, accepts, now)
  const { root } = certificate.payload
  if (alert !== 'bad_certificate') recordNeighbourRoots(memory.neighbours, from, { presents: root }, now)
  if (alert !== null) out.note('refused a certificate', { of: from, root, alert })
  return alert
}

/** A caller opens a connection. Handshake numbers only increase, so a duplicated or delayed hello is ignored. */
const receiveClientHello = (
  state: OrganisationState,
  from: NodeId,
  { n, op, accepts }: OrganisationMessageOf<'client-hello'>,
  now: number,
  out: OrganisationOutbox,
): void => {
  const { disk, memory } = state
  const { last, waiting } = memory.inbound[from] ?? { last: 0, waiting: [] }
  if (n <= last) return
  memory.inbound[from] = { last: n, waiting: [...waiting, n].slice(-MAX_PENDING_HANDSHAKES) }
  recordNeighbourRoots(memory.neighbours, from, { accepts }, now)
  const certificate = certificateFor(state, from, n, out)
  out.send(from, { t: 'server-hello', n, op, accepts: caRotationPhases[disk.rotation.phase].accepts, certificate })
}

/**
 * Handles the downstream organisation's certificate: either rejects it, or presents this node's own and sends the call.
 */
const receiveServerHello = (
  state: OrganisationState,
  from: NodeId,
  hello: OrganisationMessageOf<'server-hello'>,
  now: number,
  out: OrganisationOutbox,
): void => {
  const { memory } = state
  const { n, op, accepts } = hello
  const pendingCall = memory.pendingCalls[n]
  if (from !== memory.config.next || pendingCall === undefined || pendingCall.isSentDownstream) return
  recordNeighbourRoots(memory.neighbours, from, { accepts }, now)
  const alert = checkPeerCertificate(state, from, hello, now, out)
  if (alert === null) {
    pendingCall.isSentDownstream = true
    out.send(from, { t: 'request', n, certificate: certificateFor(state, from, n, out), call: pendingCall.call })
  } else {
    out.send(from, { t: 'alert', n, op, alert })
    removePendingCall(state, from, n, out)
    finish(state, pendingCall, { outcome: 'fail', reason: `${memory.self} refuses ${from}: ${alert}` }, now, out)
  }
}

const receiveRequest = (
  state: OrganisationState,
  from: NodeId,
  m: OrganisationMessageOf<'request'>,
  now: number,
  out: OrganisationOutbox,
): void => {
  const { n, call } = m
  const handshakes = state.memory.inbound[from]
  if (handshakes === undefined || !handshakes.waiting.includes(n)) return
  handshakes.waiting = handshakes.waiting.filter(pending => pending !== n)
  const alert = checkPeerCertificate(state, from, m, now, out)
  if (alert === null) handleCall(state, { from, handshake: n, call, isSentDownstream: false }, now, out)
  else out.send(from, { t: 'alert', n, op: call.op, alert })
}

export const receiveOrganisationMessage = (
  state: OrganisationState,
  from: NodeId,
  m: OrganisationMessage,
  now: number,
  out: OrganisationOutbox,
): void => {
  const { memory } = state
  switch (m.t) {
    case 'call':
      handleCall(state, { from, handshake: null, call: m, isSentDownstream: false }, now, out)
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
      // If the peer opened the connection, this node has no pending call for it.
      const pendingCall = removePendingCall(state, from, m.n, out)
      const reason = `${from} refuses ${memory.self}: ${m.alert}`
      if (pendingCall !== undefined) finish(state, pendingCall, { outcome: 'fail', reason }, now, out)
      break
    }
    case 'response': {
      const pendingCall = removePendingCall(state, from, m.n, out)
      if (pendingCall !== undefined) finish(state, pendingCall, m.answer.result, now, out)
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

/**
 * Gives up on a forwarded call. The downstream organisation may have executed it, so the caller gets no reply either.
 */
export const onDownstreamTimeout = (
  { memory }: OrganisationState,
  n: string,
  now: number,
  out: OrganisationOutbox,
): void => {
  const pendingCall = memory.pendingCalls[n]
  if (pendingCall === undefined) return
  delete memory.pendingCalls[n]
  memory.results.push({ atUs: now, ok: false })
  out.note('no answer from behind', { op: pendingCall.call.op })
}
