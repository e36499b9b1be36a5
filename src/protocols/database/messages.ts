import { assertNever } from '../../kernel/assert-never.ts'
import type { NodeId, RequestId } from '../../kernel/ids.ts'
import type { MessageInfo } from '../../kernel/protocol.ts'
import { messageInfo } from '../shared/call-message.ts'

/** How many transactions a database has from each originating database. */
export type VersionVector = { readonly [database: string]: number }

/**
 * A committed transaction as it is replicated between databases. It carries deltas instead of new values, so that
 * transactions can be applied in any order.
 */
export type TransactionEntry = {
  /** The database that committed it: its node's name, with a suffix once that node has lost its disk. */
  readonly database: string
  /** The transaction's number at `database`, from 1. */
  readonly n: number
  readonly op: RequestId
  readonly client: NodeId
  /** The commit time, by the clock of `database`. */
  readonly atUs: number
  /** The amount added to each key; negative for a withdrawal. */
  readonly changes: { readonly [key: string]: number }
  /**
   * Set on a compensating transaction: the id of the transaction that it reverts, as `<database>/<n>`, such as `n1/3`.
   */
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
  /**
   * An apology to a client: its committed transaction has been reverted, because together with withdrawals at other
   * databases it made a value negative.
   */
  | { readonly t: 'sorry'; readonly op: RequestId }
  /** Replicates the transactions that the receiving database is not known to have. */
  | { readonly t: 'entries'; readonly entries: readonly TransactionEntry[] }
  /**
   * Tells a peer which transactions the sender has. It is the reply to an `entries` message, and is also sent after a
   * restart.
   */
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
