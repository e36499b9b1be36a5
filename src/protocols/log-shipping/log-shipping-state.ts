import type { Outbox, ProtocolState } from '../../kernel/protocol.ts'
import { booleanOption, type ConfigOf, defineOptions, enumOption, nodeOption, numberOption } from '../options.ts'
import type { LogShippingMessage } from './messages.ts'
import type { LogRecord, ReceivedSeqs } from './records.ts'

/** The options of all three roles. `to` and `reportTo` also select the node's role: see `logShippingRoleOf`. */
export const logShippingOptions = defineOptions({
  to: nodeOption({
    default: '',
    doc: 'The archive to which this node sends its records. Setting it makes the node a sender.',
  }),
  reportTo: nodeOption({
    default: '',
    doc: 'The monitor. An archive sends it heartbeats; a sender tells the monitor and the archive how many records it has sent. A node with only `reportTo` is an archive, and one with neither `to` nor `reportTo` is the monitor.',
  }),
  checksums: booleanOption({ default: false, doc: 'The archive drops records whose checksum does not match.' }),
  sequence: enumOption(['ignore', 'watch', 'ask'], {
    doc: 'What the archive does with sequence numbers: `ignore` them, `watch` for gaps and show them, or also `ask` the sender for what is missing.',
  }),
  acknowledge: booleanOption({ default: false, doc: 'The archive acknowledges each record that it has.' }),
  confirm: enumOption(['sent', 'acknowledged'], {
    doc: 'When the sender reports a write as done: when it has sent the record, or when the archive has acknowledged it.',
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
 * The disk of a log-shipping node. A sender ships log records, an archive stores them, and a monitor watches both. All
 * three roles share this type, and each uses only its own fields.
 */
export type LogShippingDisk = {
  /** For a sender: how many records it has sent, not counting retransmissions. */
  sentCount: number
  // For a sender: the records that the archive has not acknowledged. They are kept only with `confirm: acknowledged` or
  // a `retransmitMs` above 0.
  unacknowledged: { [seq: string]: LogRecord }
  // For a sender: its latest records, in case the archive asks for them again.
  recentRecords: LogRecord[]
  /** For an archive: the stored records. The key is the name of their log. */
  logs: { [key: string]: Pick<LogRecord, 'op' | 'body'>[] }
  badChecksumCount: number
  duplicateCount: number
  // For an archive: the sequence numbers that it has received from each sender.
  senders: { [sender: string]: ReceivedSeqs }
}
export type LogShippingMemory = {
  config: LogShippingConfig
  /** For an archive: the senders that it is about to ask for missing records. */
  resendRequestScheduled: { [sender: string]: true }
  /** For a monitor: whether it has recently had a heartbeat from each archive. */
  liveness: { [node: string]: 'up' | 'silent' }
  // For a monitor: `sent` is how many records the sender says it has sent, and `kept` is how many the archive says it
  // has stored.
  reportedCounts: { sent: number; kept: number }
}
/**
 * The timers of a log-shipping node:
 * - `again:<seq>` makes a sender retransmit a record.
 * - `ask:<sender>` makes an archive request missing records.
 * - `silent:<archive>` fires at the monitor when an archive's heartbeat is overdue.
 * - `heartbeat` makes an archive send its next heartbeat.
 * - `count` makes a sender tell the archive and the monitor how many records it has sent.
 */
export type LogShippingTimer = `again:${string}` | `ask:${string}` | `silent:${string}` | 'heartbeat' | 'count'
export type LogShippingState = ProtocolState<LogShippingDisk, LogShippingMemory>
export type LogShippingOutbox = Outbox<LogShippingMessage, LogShippingTimer>

/**
 * Infers a node's role from its options. A sender of records has `to`. An archive, which stores the records, has only
 * `reportTo`. The monitor, which watches both, has neither.
 */
export const logShippingRoleOf = ({ to, reportTo }: LogShippingConfig): 'sender' | 'archive' | 'monitor' =>
  to !== '' ? 'sender' : reportTo !== '' ? 'archive' : 'monitor'
