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
 * The disk of a sender, an archive or a monitor. The three roles share one protocol, and each uses only its own fields.
 */
export type LogShippingDisk = {
  /** For a sender: how many records it has sent, not counting retransmissions. */
  sentCount: number
  // For a sender: the records that the archive has not acknowledged.
  unacknowledged: { [seq: string]: LogRecord }
  // For a sender: its latest records, in case the archive asks for them again.
  recentRecords: LogRecord[]
  /** For an archive: the records that it has stored, by the name of their log. */
  logs: { [key: string]: Pick<LogRecord, 'op' | 'body'>[] }
  // For an archive: how many records it has dropped because of a wrong checksum.
  damaged: number
  // For an archive: how many records it has dropped as duplicates.
  duplicates: number
  // For an archive: the sequence numbers that it has received from each sender.
  senders: { [sender: string]: ReceivedSeqs }
}
export type LogShippingMemory = {
  config: LogShippingConfig
  /** Used only by an archive: the senders that it is about to ask for missing records. */
  resendScheduled: { [sender: string]: true }
  /** Used only by the monitor: whether each archive has sent a heartbeat recently. */
  liveness: { [node: string]: 'up' | 'silent' }
  // Used only by the monitor: how many records the sender has sent and the archive has stored, as each last reported.
  reportedCounts: { sent: number; kept: number }
}
/**
 * `again:<seq>` retransmits a record, `ask:<sender>` requests missing records, `silent:<archive>` makes the monitor
 * suspect an archive, and `count` reports how many records have been sent.
 */
export type LogShippingTimer = `again:${string}` | `ask:${string}` | `silent:${string}` | 'heartbeat' | 'count'
export type LogShippingState = ProtocolState<LogShippingDisk, LogShippingMemory>
export type LogShippingOutbox = Outbox<LogShippingMessage, LogShippingTimer>

export const roleOf = ({ to, reportTo }: LogShippingConfig): 'sender' | 'archive' | 'monitor' =>
  to !== '' ? 'sender' : reportTo !== '' ? 'archive' : 'monitor'
