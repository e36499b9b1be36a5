/** The archive of `log-shipping.ts`: it stores records, and detects those that are damaged, missing or duplicated. */

import { numberFact, textFact } from '../../kernel/facts.ts'
import type { NodeId } from '../../kernel/ids.ts'
import type { Fact, KeyCopy, NodeView } from '../../kernel/view.ts'
import type { Call } from '../shared/call.ts'
import { afterMs } from '../shared/timer.ts'
import {
  type LogShippingConfig,
  type LogShippingDisk,
  type LogShippingOutbox,
  type LogShippingState,
  roleOf,
} from './log-shipping-state.ts'
import {
  applyAndDetectGap,
  checksumOfRecord,
  formatSeqs,
  hasReceived,
  type LogRecord,
  MAX_LISTED_SEQS,
  markReceived,
  missingSeqs,
  type ReceivedSeqs,
} from './records.ts'

/** How long the archive waits before it requests a missing record. */
const RESEND_REQUEST_DELAY_MS = 100
export const HEARTBEAT_INTERVAL_MS = 100

const receivedFrom = ({ senders }: LogShippingDisk, sender: NodeId): ReceivedSeqs => {
  senders[sender] ??= { nextExpected: 1, outOfOrder: [], highestKnown: 0 }
  return senders[sender]
}

/**
 * With `sequence: ask`, schedules a request for the sender's missing records, or cancels it if none is missing any
 * more.
 */
export const watchGaps = ({ disk, memory }: LogShippingState, sender: NodeId, out: LogShippingOutbox): void => {
  if (memory.config.sequence !== 'ask') return
  if (missingSeqs(receivedFrom(disk, sender)).length === 0) {
    delete memory.resendScheduled[sender]
    out.cancelTimer(`ask:${sender}`)
  } else if (memory.resendScheduled[sender] === undefined) {
    memory.resendScheduled[sender] = true
    out.setTimer(`ask:${sender}`, afterMs(RESEND_REQUEST_DELAY_MS))
  }
}

const MAX_SEQS_PER_RESEND_REQUEST = 8

export const requestMissing = (state: LogShippingState, sender: NodeId, out: LogShippingOutbox): void => {
  const seqs = missingSeqs(receivedFrom(state.disk, sender)).slice(0, MAX_SEQS_PER_RESEND_REQUEST)
  delete state.memory.resendScheduled[sender]
  if (seqs.length === 0 || state.memory.config.sequence !== 'ask') return
  out.send(sender, { t: 'resend', seqs })
  watchGaps(state, sender, out)
}

export const receiveRecord = (
  state: LogShippingState,
  from: NodeId,
  record: LogRecord,
  out: LogShippingOutbox,
): void => {
  const { disk, memory } = state
  const { checksums, deduplicate, acknowledge } = memory.config
  const { seq, op, key, body } = record
  if (checksums && checksumOfRecord(record) !== record.sum) {
    // The record is corrupt, and the damage may be in its sequence number, so that number is not marked as received.
    disk.damaged += 1
    out.sync()
    out.note('checksum does not fit', { op })
    return
  }
  const received = receivedFrom(disk, from)
  const log = Object.hasOwn(disk.logs, key) ? (disk.logs[key] ?? []) : []
  if (deduplicate && hasReceived(received, seq)) {
    disk.duplicates += 1
    out.note('duplicate recognised', { op })
  } else {
    disk.logs[key] = [...log, { op, body }]
    out.note('applied', { key, op, over: log.at(-1)?.op ?? null, index: log.length + 1, keeps: true })
  }
  const isGap = applyAndDetectGap(received, () => markReceived(received, seq))
  if (isGap && memory.config.sequence !== 'ignore') out.note('misses')
  out.sync()
  if (acknowledge) out.send(from, { t: 'ack', seq, op })
  watchGaps(state, from, out)
}

/**
 * Handles the sender's report of how many records it has sent. An archive learns from it of records missing at the very
 * end.
 */
export const receiveCount = (state: LogShippingState, from: NodeId, count: number, out: LogShippingOutbox): void => {
  const { disk, memory } = state
  memory.reportedCounts.sent = Math.max(memory.reportedCounts.sent, count)
  if (roleOf(memory.config) !== 'archive') return
  const received = receivedFrom(disk, from)
  const isGap = applyAndDetectGap(received, () => {
    received.highestKnown = Math.max(received.highestKnown, count)
  })
  if (isGap && memory.config.sequence !== 'ignore') out.note('misses')
  out.sync()
  watchGaps(state, from, out)
}

/** Replies to a query with the number of records in the log `key`. */
export const replyToQuery = (
  { logs }: LogShippingDisk,
  from: NodeId,
  { op, attempt, key }: Call,
  out: LogShippingOutbox,
): void => {
  const output = Object.hasOwn(logs, key) ? (logs[key] ?? []).length : 0
  out.send(from, { t: 'answer', op, attempt, result: { outcome: 'ok', output } })
}

const countRecords = ({ logs }: LogShippingDisk): number =>
  Object.values(logs).reduce((sum, log) => sum + log.length, 0)

export const sendHeartbeat = ({ disk, memory }: LogShippingState, out: LogShippingOutbox): void => {
  const { reportTo } = memory.config
  if (reportTo === '') return
  out.send(reportTo, { t: 'alive', kept: countRecords(disk) })
  out.setTimer('heartbeat', afterMs(HEARTBEAT_INTERVAL_MS))
}

/** The facts about the missing, damaged and duplicate records that the archive has detected. */
const anomalyFacts = (
  disk: LogShippingDisk,
  { sequence, checksums, deduplicate }: LogShippingConfig,
): readonly Fact[] => {
  const missing = Object.values(disk.senders).flatMap(missingSeqs)
  return [
    ...(sequence === 'ignore' ? [] : [numberFact('missing', missing.length)]),
    ...(sequence === 'ignore' || missing.length === 0 ? [] : [textFact('gap', formatSeqs(missing))]),
    ...(checksums ? [numberFact('damaged', disk.damaged)] : []),
    ...(deduplicate ? [numberFact('repeated', disk.duplicates)] : []),
  ]
}

/**
 * Shows which of the first sender's records 1 to `MAX_LISTED_SEQS` have arrived or are missing, up to the highest
 * number that the archive has heard of. There are no such facts if it ignores sequence numbers.
 */
const firstRecordFacts = ({ senders }: LogShippingDisk, { sequence }: LogShippingConfig): readonly Fact[] => {
  const [received] = Object.values(senders)
  if (received === undefined || sequence === 'ignore') return []
  return Array.from({ length: Math.min(MAX_LISTED_SEQS, received.highestKnown) }, (_, index) => ({
    label: `record ${index + 1}`,
    value: hasReceived(received, index + 1) ? 'here' : 'missing',
  }))
}

export const viewArchive = (disk: LogShippingDisk, config: LogShippingConfig): NodeView => {
  const anomalies = anomalyFacts(disk, config)
  // A log has no version, so its `version` text summarises the anomalies instead, such as `missing 2  gap 5 7`.
  const version = anomalies.map(({ label, value }) => `${label} ${value}`).join('  ')
  const values: { [key: string]: KeyCopy } = {}
  for (const [key, log] of Object.entries(disk.logs))
    values[key] = { value: log.length, version, op: log.at(-1)?.op ?? null }
  const latest = Object.values(disk.logs).flat().slice(-MAX_LISTED_SEQS)
  const tail = latest.map(({ body }) => body.replace('line ', '')).join(' ') || 'empty'
  const facts = [
    numberFact('kept', countRecords(disk)),
    ...anomalies,
    textFact('ends', tail),
    ...firstRecordFacts(disk, config),
  ]
  return { role: 'archive', values, facts }
}
