import type { Outbox, ProtocolState } from '../../kernel/protocol.ts'
import { booleanOption, type ConfigOf, defineOptions, enumOption, nodeOption, numberOption } from '../options.ts'
import type { LogShippingMessage } from './messages.ts'
import type { LogRecord, ReceivedSeqs } from './records.ts'

export const logShippingOptions = defineOptions({
  to: nodeOption({ default: '', doc: 'Makes it a sender: the archive that its records go to.' }),
  reportTo: nodeOption({
    default: '',
    doc: 'The monitor. An archive sends it heartbeats; a sender tells it and the archive how many records it has sent.',
  }),
  checksums: booleanOption({ default: false, doc: 'The archive drops records whose checksum does not match.' }),
  sequence: enumOption(['ignore', 'watch', 'ask'], {
    doc: 'What the archive does with sequence numbers: nothing, show gaps, or ask the sender for what is missing.',
  }),
  acknowledge: booleanOption({ default: false, doc: 'The archive acknowledges each record that it has.' }),
  confirm: enumOption(['sent', 'acknowledged'], {
    doc: 'When the sender considers a record done: when it has sent it, or when the archive has acknowledged it.',
  }),
  retransmitMs: numberOption({
    min: 0,
    default: 0,
    doc: 'How long the sender waits before it resends an unacknowledged record; 0 for never.',
  }),
  deduplicate: booleanOption({ default: false, doc: 'The archive drops records with a duplicate sequence number.' }),
})

export type LogShippingConfig = ConfigOf<typeof logShippingOptions>
/**
 * The disk of a node in any role: a sender ships log records to an archive, which stores them, and a monitor watches
 * both. Each role uses only its own fields.
 */
export type LogShippingDisk = {
  /** For a sender: how many records it has sent, not counting retransmissions. */
  sentCount: number
  // For a sender: the records that the receiver has not acknowledged.
  unacknowledged: { [seq: string]: LogRecord }
  // For a sender: its latest records, in case the receiver asks for them again.
  recentRecords: LogRecord[]
  /** For an archive (the receiver): the stored records, by the name of their log. */
  logs: { [key: string]: Pick<LogRecord, 'op' | 'body'>[] }
  badChecksumCount: number
  duplicateCount: number
  // For an archive: the sequence numbers that it has received from each sender.
  senders: { [sender: string]: ReceivedSeqs }
}
export type LogShippingMemory = {
  config: LogShippingConfig
  /** For an archive (the receiver): the senders that it is about to ask for missing records. */
  resendRequestScheduled: { [sender: string]: true }
  /** For the monitoring node: whether each archive has sent a heartbeat recently. */
  liveness: { [node: string]: 'up' | 'silent' }
  // For the monitoring node: the latest reported counts of records sent by the sender and kept by the archive.
  reportedCounts: { sent: number; kept: number }
}
/**
 * `again:<seq>` retransmits a record, and `ask:<sender>` requests missing ones. `silent:<archive>` is the monitoring
 * node's heartbeat timeout. `count` makes a sender tell the archive and the monitor how many records it has sent.
 */
export type LogShippingTimer = `again:${string}` | `ask:${string}` | `silent:${string}` | 'heartbeat' | 'count'
export type LogShippingState = ProtocolState<LogShippingDisk, LogShippingMemory>
export type LogShippingOutbox = Outbox<LogShippingMessage, LogShippingTimer>

/** A sender ships records `to` an archive, which stores them and sends heartbeats to the monitor (`reportTo`). */
export const roleOf = ({ to, reportTo }: LogShippingConfig): 'sender' | 'archive' | 'monitor' =>
  to !== '' ? 'sender' : reportTo !== '' ? 'archive' : 'monitor'
