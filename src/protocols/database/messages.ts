import { assertNever } from '../../kernel/assert-never.ts'
import type { NodeId, RequestId } from '../../kernel/ids.ts'
import type { MessageInfo } from '../../kernel/protocol.ts'
import { messageInfo } from '../shared/call-message.ts'

/** How many transactions a replica of the database has from each originating replica. */
export type VersionVector = { readonly [database: string]: number }

/** A committed transaction as sent between replicas. It carries deltas, which can be applied in any order. */
export type TransactionEntry = {
  /** The replica that committed the transaction: its node's name, plus an incarnation suffix after a disk loss. */
  readonly database: string
  /** The transaction's sequence number at the replica that committed it, from 1. */
  readonly n: number
  readonly op: RequestId
  readonly client: NodeId
  /** The commit time, by the committing replica's clock. */
  readonly atUs: number
  /** The amount added to each key; negative for a withdrawal. */
  readonly changes: { readonly [key: string]: number }
  /** Set only on a compensating transaction: the id (`<database>/<n>`) of the transaction that it reverts. */
  readonly takesBack?: string
}

/** Identifies one attempt at a transaction. A retry has the same `op` and the next `attempt`. */
type TransactionRef = { readonly op: RequestId; readonly attempt: number }

export type DatabaseMessage =
  /**
   * `at` identifies the transaction's snapshot by the number of the last commit in it. The first `read` has `at: null`,
   * and the reply supplies the number for all later messages. So `at` is null in a `commit` only if nothing was read.
   */
  | (TransactionRef & { readonly t: 'read'; readonly key: string; readonly at: number | null })
  | (TransactionRef & { readonly t: 'value'; readonly key: string; readonly value: number; readonly at: number })
  | (TransactionRef & {
      readonly t: 'commit'
      readonly at: number | null
      readonly reads: readonly string[]
      readonly writes: { readonly [key: string]: number }
    })
  | (TransactionRef & { readonly t: 'committed' })
  /** Data that the transaction depends on has changed, so it has to retry. */
  | (TransactionRef & { readonly t: 'conflict' })
  | { readonly t: 'lock'; readonly op: RequestId; readonly keys: readonly string[] }
  | { readonly t: 'locked' | 'unlock'; readonly op: RequestId }
  /** Tells a client that its commit was reverted: with other replicas' withdrawals, it made a value negative. */
  | { readonly t: 'sorry'; readonly op: RequestId }
  /** The transactions that the receiver lacks, according to the sender's copy of the receiver's version vector. */
  | { readonly t: 'entries'; readonly entries: readonly TransactionEntry[] }
  /** Announces the sender's version vector, in reply to `entries` and after a restart. */
  | { readonly t: 'known'; readonly known: VersionVector }

export const formatKeyValuePairs = (values: { readonly [key: string]: number }): readonly string[] =>
  Object.entries(values).map(([key, value]) => `${key}=${value}`)

const formatValues = (values: { readonly [key: string]: number }): string => formatKeyValuePairs(values).join(' ')

const formatDeltas = (changes: TransactionEntry['changes']): string =>
  Object.entries(changes)
    .map(([key, delta]) => `${key}${delta < 0 ? '' : '+'}${delta}`)
    .join(' ')

export const describeDatabaseMessage = (m: DatabaseMessage): MessageInfo => {
  switch (m.t) {
    case 'read':
      return messageInfo(`read ${m.key}`, 'request', m.key.length, m.op, 'read')
    case 'value':
      return messageInfo(`${m.key}=${m.value}`, 'reply', 16, m.op, String(m.value))
    case 'commit':
      return messageInfo(
        `commit ${formatValues(m.writes)}`,
        'request',
        formatValues(m.writes).length,
        m.op,
        formatValues(m.writes),
      )
    case 'committed':
      return messageInfo('committed', 'reply', 0, m.op, 'OK')
    case 'conflict':
      return messageInfo('conflict: begin again', 'reply', 0, m.op, 'again')
    case 'lock':
      return messageInfo(`lock ${m.keys.join(' ')}`, 'request', m.keys.join(' ').length, m.op, 'lock?')
    case 'locked':
      return messageInfo('locked', 'reply', 0, m.op, 'yours')
    case 'unlock':
      return messageInfo('unlock', 'control', 0, m.op, 'unlock')
    case 'sorry':
      return messageInfo('taken back', 'reply', 0, m.op, 'sorry')
    case 'entries': {
      const text = m.entries.map(({ changes }) => formatDeltas(changes)).join(', ')
      return messageInfo(`changes ${text}`, 'replicate', text.length, m.entries.at(-1)?.op, text)
    }
    case 'known':
      return messageInfo(`has ${formatValues(m.known)}`, 'acknowledge', formatValues(m.known).length)
    default:
      return assertNever(m)
  }
}
