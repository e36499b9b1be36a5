/**
 * A bulk transfer, such as a backup or the copy of a shard, which sends as much as the link will take. The sender keeps
 * up to `windowBytes` in flight, in pieces, and sends more as acknowledgements arrive (the sliding window of RFC 9293).
 * What the link cannot carry at once waits in its queue, and everybody else's messages wait behind it (Gettys and
 * Nichols, "Bufferbloat: Dark Buffers in the Internet", ACM Queue 9(11), 2011).
 *
 * With `adaptsTo`, congestion control picks a window up to that size, starting from two pieces. One that adapts to loss
 * grows until a queue overflows. One that adapts to delay keeps the queue short, which is the aim of LEDBAT (RFC 6817).
 * Both rules are simpler than TCP's or LEDBAT's.
 *
 * With `rateBytesPerS`, a token bucket throttles the sender. The bucket fills at that rate, up to the size of one piece
 * (Turner, "New Directions in Communications", 1986). `ratio` divides the size of the transfer, to model compression.
 *
 * A piece that is not acknowledged within two seconds is retransmitted. A write starts a transfer, and succeeds when
 * all of it has arrived.
 */

import { assertNever } from '#/engine/kernel/assert-never.ts'
import type { Manual } from '#/engine/kernel/choice.ts'
import { numberFact } from '#/engine/kernel/facts.ts'
import type { NodeId, RequestId } from '#/engine/kernel/ids.ts'
import { type ClientRequest, isRead } from '#/engine/kernel/operation.ts'
import type { MessageInfo, NodeEvent, Outbox, Protocol, ProtocolState } from '#/engine/kernel/protocol.ts'
import { sum } from '#/engine/kernel/sum.ts'
import { timerSubject } from '#/engine/kernel/timer-meaning.ts'
import type { NodeView } from '#/engine/kernel/view.ts'
import { type ConfigOf, defineOptions, enumOption, nodeOption, numberOption } from '../options.ts'
import { createMessageInfo } from '../shared/call-message.ts'
import { msToTimerRange, usToTimerRange } from '../shared/timer.ts'
import { bytesFact, formatBytes } from './messages.ts'

export const bulkTransferOptions = defineOptions({
  to: nodeOption({ default: '', doc: "The receiver of this node's transfers; empty for a node that only receives." }),
  totalBytes: numberOption({
    min: 1,
    default: 10_000_000,
    doc: 'The size of a transfer, in bytes.',
    whatIf: { label: 'transfer size', unit: 'bytes', isMain: true },
  }),
  windowBytes: numberOption({
    min: 1,
    default: 1_000_000,
    doc: 'How many bytes may be in flight without an acknowledgement.',
    whatIf: { label: 'window', unit: 'bytes', isMain: true },
  }),
  adaptsTo: enumOption(['nothing', 'delay', 'loss'], {
    doc: 'Congestion control: the window starts small, and grows up to windowBytes. It shrinks when a round trip takes 25 ms longer than the shortest (`delay`), or when a piece is lost (`loss`).',
  }),
  pieceBytes: numberOption({
    min: 1000,
    default: 64_000,
    doc: 'The size of the pieces in which a transfer is sent, in bytes.',
  }),
  rateBytesPerS: numberOption({
    min: 0,
    default: 0,
    doc: "The sender's maximum sending rate, in bytes per second; 0 for no limit.",
    whatIf: { label: 'rate limit', unit: 'bytesPerS', zero: 'no limit', isMain: true },
  }),
  ratio: numberOption({
    min: 1,
    default: 1,
    doc: 'The compression ratio: with 4, a quarter of `totalBytes` is sent.',
    whatIf: { label: 'compression ratio', unit: 'count' },
  }),
})

type BulkConfig = ConfigOf<typeof bulkTransferOptions>

const RETRANSMIT_MS = 2000
/** How long a window that adapts to delay lets its pieces queue. */
const TARGET_DELAY_US = 25_000

type Piece = { readonly t: 'piece'; readonly op: RequestId; readonly n: number; readonly bytes: number }
type Ack = { readonly t: 'ack'; readonly op: RequestId; readonly n: number }
type BulkMessage = Piece | Ack

type Congestion = {
  windowBytes: number
  /** The shortest round trip so far, which is taken for that of an empty queue. */
  baseRoundTripUs: number | null
  /** By the number of each unacknowledged piece. A resent one has no entry, because its round trip is ambiguous. */
  atSending: { [n: string]: { readonly us: number; readonly unackedBytes: number } }
}

/** `total`, `sent` and `acked` are in bytes. */
type Transfer = {
  readonly total: number
  sent: number
  acked: number
  lastPieceNumber: number
  /** The size of each unacknowledged piece, by its number. */
  inFlight: { [n: string]: number }
  /** Only with `adaptsTo`. */
  congestion?: Congestion
}

type BulkMemory = {
  config: BulkConfig
  /** The transfers in progress, by the id of the write that started them. */
  open: { [op: string]: Transfer }
  /** The tokens in the rate limiter's bucket, in bytes, as of `bucketAtUs`. */
  bucket: number
  bucketAtUs: number
  /** In bytes, including duplicates from retransmissions. */
  received: number
}
/** `more:<op>` fires when the rate limit lets the transfer go on, and `again:<op>/<n>` retransmits piece `n`. */
type BulkTimer = `more:${string}` | `again:${string}`
type BulkState = ProtocolState<null, BulkMemory>
type Out = Outbox<BulkMessage, BulkTimer>

/** Returns 0 on success. If there are too few tokens, it takes none and returns the microseconds to wait for them. */
const takeTokens = (memory: BulkMemory, bytes: number, now: number): number => {
  const { rateBytesPerS, pieceBytes } = memory.config
  if (rateBytesPerS === 0) return 0
  memory.bucket = Math.min(pieceBytes, memory.bucket + (Math.max(0, now - memory.bucketAtUs) * rateBytesPerS) / 1e6)
  memory.bucketAtUs = now
  if (memory.bucket < bytes - 1e-6) return Math.ceil(((bytes - memory.bucket) * 1e6) / rateBytesPerS)
  memory.bucket -= bytes
  return 0
}

const bytesInFlight = ({ inFlight }: Transfer): number => sum(Object.values(inFlight))

const sendPiece = (memory: BulkMemory, op: string, n: number, bytes: number, out: Out): void => {
  const { to } = memory.config
  if (to === '') return
  out.send(to, { t: 'piece', op: op as RequestId, n, bytes })
  out.setTimer(`again:${op}/${n}`, msToTimerRange(RETRANSMIT_MS))
}

const nextPieceBytes = ({ config }: BulkMemory, { total, sent }: Transfer): number =>
  Math.min(config.pieceBytes, total - sent)

const sendNextPiece = (memory: BulkMemory, op: string, transfer: Transfer, out: Out): void => {
  const bytes = nextPieceBytes(memory, transfer)
  transfer.lastPieceNumber += 1
  transfer.sent += bytes
  transfer.inFlight[transfer.lastPieceNumber] = bytes
  sendPiece(memory, op, transfer.lastPieceNumber, bytes, out)
}

const sendPieces = (memory: BulkMemory, op: string, now: number, out: Out): void => {
  const transfer = memory.open[op]
  if (transfer === undefined || out.isByHand('send')) return
  const { adaptsTo, pieceBytes, windowBytes: maxWindowBytes } = memory.config
  if (adaptsTo === 'nothing') delete transfer.congestion
  else transfer.congestion ??= { windowBytes: 2 * pieceBytes, baseRoundTripUs: null, atSending: {} }
  const { congestion } = transfer
  const windowBytes = Math.min(maxWindowBytes, congestion?.windowBytes ?? maxWindowBytes)
  let unackedBytes = bytesInFlight(transfer)
  while (transfer.sent < transfer.total) {
    const bytes = nextPieceBytes(memory, transfer)
    // One piece may always be in flight, even if it is larger than the window.
    if (unackedBytes > 0 && unackedBytes + bytes > windowBytes) return
    const waitUs = takeTokens(memory, bytes, now)
    if (waitUs > 0) {
      out.setTimer(`more:${op}`, usToTimerRange(waitUs))
      return
    }
    unackedBytes += bytes
    sendNextPiece(memory, op, transfer, out)
    if (congestion) congestion.atSending[transfer.lastPieceNumber] = { us: now, unackedBytes }
  }
}

const adaptToAck = ({ adaptsTo, pieceBytes }: BulkConfig, congestion: Congestion, n: number, now: number): void => {
  const sent = congestion.atSending[n]
  if (sent === undefined) return
  delete congestion.atSending[n]
  const roundTripUs = Math.max(1, now - sent.us)
  congestion.baseRoundTripUs = Math.min(roundTripUs, congestion.baseRoundTripUs ?? roundTripUs)
  // The link has carried those unacknowledged bytes in this round trip. A window that lasts for the base round trip
  // plus the target keeps that rate with a queue of the target's length, or raises it if the queue was shorter.
  const factor = adaptsTo === 'delay' ? (congestion.baseRoundTripUs + TARGET_DELAY_US) / roundTripUs : 2
  congestion.windowBytes = Math.ceil((sent.unackedBytes * Math.min(2, factor)) / pieceBytes) * pieceBytes
}

/** Pieces that are still on their way must not restore the window, so they are no longer timed. */
const adaptToLoss = (congestion: Congestion, n: number): void => {
  const sent = congestion.atSending[n]
  if (sent === undefined) return
  congestion.windowBytes = Math.round(sent.unackedBytes / 2)
  congestion.atSending = {}
}

const onRequest = (memory: BulkMemory, { id: op, kind }: ClientRequest, now: number, out: Out): void => {
  const { to, totalBytes, ratio, pieceBytes } = memory.config
  if (to === '' || isRead({ kind })) {
    out.complete(op, { outcome: 'fail', reason: to === '' ? 'it has nobody to send to' : 'it only sends' })
    return
  }
  if (Object.keys(memory.open).length === 0) {
    memory.bucket = pieceBytes
    memory.bucketAtUs = now
  }
  memory.open[op] = { total: Math.ceil(totalBytes / ratio), sent: 0, acked: 0, lastPieceNumber: 0, inFlight: {} }
  sendPieces(memory, op, now, out)
}

const onAck = (memory: BulkMemory, from: NodeId, { op, n }: Ack, now: number, out: Out): void => {
  const transfer = memory.open[op]
  const bytes = transfer?.inFlight[n]
  if (transfer === undefined || bytes === undefined) return
  delete transfer.inFlight[n]
  transfer.acked += bytes
  if (transfer.congestion) adaptToAck(memory.config, transfer.congestion, n, now)
  out.cancelTimer(`again:${op}/${n}`)
  if (transfer.acked < transfer.total) {
    sendPieces(memory, op, now, out)
    return
  }
  delete memory.open[op]
  out.complete(op, { outcome: 'ok', output: null, servedBy: from })
}

const onTimer = (memory: BulkMemory, timer: BulkTimer, now: number, out: Out): void => {
  const name = timerSubject(timer)
  if (timer.startsWith('more:')) {
    sendPieces(memory, name, now, out)
    return
  }
  const at = name.lastIndexOf('/')
  const op = name.slice(0, at)
  const n = Number(name.slice(at + 1))
  const transfer = memory.open[op]
  const bytes = transfer?.inFlight[n]
  if (transfer === undefined || bytes === undefined) return
  if (transfer.congestion) adaptToLoss(transfer.congestion, n)
  sendPiece(memory, op, n, bytes, out)
}

const on = ({ memory }: BulkState, event: NodeEvent<BulkMessage, BulkTimer, BulkConfig>, out: Out): void => {
  switch (event.type) {
    case 'request':
      onRequest(memory, event.request, event.now, out)
      break
    case 'message':
      if (event.message.t === 'ack') onAck(memory, event.from, event.message, event.now, out)
      else {
        memory.received += event.message.bytes
        out.send(event.from, { t: 'ack', op: event.message.op, n: event.message.n })
      }
      break
    case 'timer':
      onTimer(memory, event.timer, event.now, out)
      break
    case 'configured':
      memory.config = event.config
      for (const op of Object.keys(memory.open)) sendPieces(memory, op, event.now, out)
      break
    case 'started':
    case 'synced':
      break
    default:
      assertNever(event)
  }
}

const view = ({ memory }: BulkState): NodeView => {
  const transfers = Object.values(memory.open)
  const [first] = transfers
  if (memory.config.to === '') return { role: 'receiver', values: {}, facts: [bytesFact('received', memory.received)] }
  const facts = first
    ? [
        numberFact('sent', Math.floor((first.acked * 100) / first.total), ' %'),
        bytesFact('on the way', sum(transfers.map(bytesInFlight))),
      ]
    : [{ label: 'sends', value: 'nothing' }]
  return { role: 'sender', values: {}, facts }
}

const describe = (m: BulkMessage): MessageInfo =>
  m.t === 'piece'
    ? createMessageInfo(`piece ${m.n} ${formatBytes(m.bytes)}`, 'replicate', { payloadBytes: m.bytes, op: m.op })
    : createMessageInfo(`ack ${m.n}`, 'acknowledge', { op: m.op })

const oldestUnsent = ({ open }: BulkMemory): [string, Transfer] | undefined =>
  Object.entries(open).find(([, { sent, total }]) => sent < total)

const manual: Manual<BulkState, Out> = {
  choices: {
    send: {
      label: 'send the next piece',
      isPossible: ({ memory }) => oldestUnsent(memory) !== undefined,
      take: ({ memory }, out) => sendNextPiece(memory, ...oldestUnsent(memory)!, out),
    },
  },
  facts: { unacked: 'how many pieces have been sent and not yet acknowledged' },
  knows: ({ memory }) => [
    numberFact('unacked', sum(Object.values(memory.open).map(({ inFlight }) => Object.keys(inFlight).length))),
  ],
}

export const bulkTransfer: Protocol<null, BulkMemory, BulkMessage, BulkTimer, BulkConfig> = {
  name: 'bulk',
  revision: 1,
  boot: (_self, _peers, _disk, config) => ({
    disk: null,
    memory: { config, open: {}, bucket: 0, bucketAtUs: 0, received: 0 },
  }),
  on,
  view,
  manual,
  describe,
  timerPurposes: { again: 'resend' },
}
