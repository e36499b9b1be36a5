import type { Answer, Call } from '../shared/call.ts'
import type { LogRecord } from './records.ts'

export type LogShippingMessage =
  | Call
  | Answer
  | { readonly t: 'record'; readonly record: LogRecord; readonly again: boolean }
  | { readonly t: 'ack'; readonly seq: number; readonly op: LogRecord['op'] }
  /** The archive asks for what it misses. */
  | { readonly t: 'resend'; readonly seqs: readonly number[] }
  /** How many records the sender has sent. */
  | { readonly t: 'sent'; readonly count: number }
  /** The archive is up, and has so many records. */
  | { readonly t: 'alive'; readonly kept: number }
