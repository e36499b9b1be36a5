/** The sender of `log-shipping.ts`: it numbers its records, sends them, and resends them if need be. */

import type { NodeId } from '../../kernel/ids.ts'
import type { ClientRequest } from '../../kernel/operation.ts'
import { msToDelay } from '../shared/timer.ts'
import type { LogShippingMemory, LogShippingOutbox, LogShippingState } from './log-shipping-state.ts'
import { checksumOfRecord, intactRecordBody, type LogRecord } from './records.ts'

/** How many recent records a sender keeps for resend requests, in addition to any that await an acknowledgement. */
const MAX_RECENT_RECORDS = 64
/** How often a sender tells the archive and the monitor how many records it has sent. */
export const SENT_COUNT_REPORT_INTERVAL_MS = 250

/** Sends a record to the archive. If the `retransmitMs` option is set, also starts the timer for sending it again. */
export const shipRecord = (
  { config }: LogShippingMemory,
  record: LogRecord,
  isRetransmission: boolean,
  out: LogShippingOutbox,
): void => {
  if (config.to === '') return
  out.send(config.to, { t: 'record', record, again: isRetransmission })
  if (config.retransmitMs > 0) out.setTimer(`again:${record.seq}`, msToDelay(config.retransmitMs))
}

/**
 * Handles a client's write at a sender: creates the next log record, keeps a copy for retransmission, and sends the
 * record to the archive.
 */
export const createAndShipRecord = (
  { disk, memory }: LogShippingState,
  { id: op, key }: ClientRequest,
  out: LogShippingOutbox,
): void => {
  const { to, confirm, retransmitMs } = memory.config
  if (to === '') {
    out.complete(op, { outcome: 'fail', reason: 'it has no archive' })
    return
  }
  const seq = ++disk.sentCount
  const body = intactRecordBody(seq)
  const record: LogRecord = { seq, op, key, body, sum: checksumOfRecord({ seq, body }) }
  disk.recentRecords = [...disk.recentRecords, record].slice(-MAX_RECENT_RECORDS)
  if (confirm === 'acknowledged' || retransmitMs > 0) disk.unacknowledged[seq] = record
  out.sync()
  shipRecord(memory, record, false, out)
  // Report success although the record has only been handed to the network and may never arrive.
  if (confirm === 'sent') out.complete(op, { outcome: 'ok', output: null })
}

export const receiveAck = ({ disk }: LogShippingState, from: NodeId, seq: number, out: LogShippingOutbox): void => {
  const record = disk.unacknowledged[seq]
  if (record === undefined) return
  delete disk.unacknowledged[seq]
  out.sync()
  out.cancelTimer(`again:${seq}`)
  out.complete(record.op, { outcome: 'ok', output: null, servedBy: from })
}

/** Answers the archive's request for missing records. Skips those that the sender no longer keeps. */
export const resendRecords = (
  { disk, memory }: LogShippingState,
  seqs: readonly number[],
  out: LogShippingOutbox,
): void => {
  for (const seq of seqs) {
    const record = disk.unacknowledged[seq] ?? disk.recentRecords.find(recent => recent.seq === seq)
    if (record !== undefined) shipRecord(memory, record, true, out)
  }
}

/**
 * Tells the archive and the monitor how many records this sender has sent, so that they can notice lost ones. Also
 * schedules the next report. Does nothing unless both `to` and `reportTo` are set.
 */
export const reportSentCount = ({ disk, memory }: LogShippingState, out: LogShippingOutbox): void => {
  const { to, reportTo } = memory.config
  if (to === '' || reportTo === '') return
  for (const node of [to, reportTo]) out.send(node, { t: 'sent', count: disk.sentCount })
  out.setTimer('count', msToDelay(SENT_COUNT_REPORT_INTERVAL_MS))
}
