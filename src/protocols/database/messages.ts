import { assertNever } from '../../kernel/assert-never.ts'
import type { NodeId, RequestId } from '../../kernel/ids.ts'
import type { MessageInfo } from '../../kernel/protocol.ts'
import { messageInfo } from '../shared/call-message.ts'

/** For each replica, how many of the transactions committed there are known to the vector's owner. */
export type VersionVector = { readonly [database: string]: number }

/**
 * The `n`th transaction that a replica has committed, as sent to the other replicas. It carries deltas, which can be
 * applied in any order. If it is a compensation, `takesBack` identifies the transaction that it undoes.
 */
export type TransactionEntry = {
  /**
   * The id of the replica that committed the transaction. It is the node's name, with a suffix if the node has lost its
   * disk.
   */
  readonly database: string
  /** The transaction's sequence number at the replica that committed it, from 1. */
  readonly n: number
  readonly op: RequestId
  readonly client: NodeId
  /** The commit time, by the committing replica's clock. */
  readonly atUs: number
  /** The amount added to each key; negative for a withdrawal. */
  readonly changes: { readonly [key: string]: number }
  /** The id of the transaction that this one undoes, as `<database>/<n>`. */
  readonly takesBack?: string
}

/** Identifies one attempt at a transaction. A retry has the same `op` and the next `attempt`. */
type TransactionRef = { readonly op: RequestId; readonly attempt: number }

export type DatabaseMessage =
  /**
   * `at` identifies the transaction's snapshot by the number of the last commit in it. The first `read` has `at: null`,
   * and its reply supplies the number for all later messages. So `at` is null in a `commit` only if nothing was read.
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
  /**
   * Tells the client to retry its transaction. In reply to `commit`, data that the transaction depends on has changed.
   * In reply to `read`, the version that its snapshot needs is no longer kept.
   */
  | (TransactionRef & { readonly t: 'conflict' })
  | { readonly t: 'lock'; readonly op: RequestId; readonly keys: readonly string[] }
  | { readonly t: 'locked' | 'unlock'; readonly op: RequestId }
  /**
   * Tells a client that its committed transaction has been undone. The transaction subtracted from a value, such as a
   * balance, and concurrent subtractions at other replicas left that value negative.
   */
  | { readonly t: 'sorry'; readonly op: RequestId }
  /** Replicates the transactions that the receiver lacks, as far as the sender knows. */
  | { readonly t: 'entries'; readonly entries: readonly TransactionEntry[] }
  /** Says how many of each replica's transactions the sender has. Sent in reply to `entries` and after a restart. */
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
