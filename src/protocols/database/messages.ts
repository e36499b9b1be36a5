import { assertNever } from '../../kernel/assert-never.ts'
import type { NodeId, RequestId } from '../../kernel/ids.ts'
import type { MessageInfo } from '../../kernel/protocol.ts'
import { messageInfo } from '../shared/call-message.ts'

/**
 * Identifies the replica that committed a transaction. It is the node's name, with a new suffix after each loss of the
 * disk, because the replica's sequence numbers (`ReplicatedTransaction.n`) then start again at 1.
 */
export type OriginReplicaId = string

/**
 * A transaction's position among all those that one replica has applied, its peers' included. The initial data has
 * number 0.
 */
export type LocalCommitNumber = number

/** For each replica, how many of the transactions committed there are known to the vector's owner. */
export type VersionVector = { readonly [origin: OriginReplicaId]: number }

/** A committed transaction, as sent to the other replicas. It carries deltas, which can be applied in any order. */
export type ReplicatedTransaction = {
  /** The origin: the replica that committed the transaction. */
  readonly database: OriginReplicaId
  /** The transaction's sequence number at its origin, from 1. */
  readonly n: number
  readonly op: RequestId
  readonly client: NodeId
  /** The commit time, by the committing replica's clock. */
  readonly atUs: number
  /** The amount added to each key; negative for a withdrawal. */
  readonly changes: { readonly [key: string]: number }
  /** In a compensation, the id of the transaction that it undoes, as `<database>/<n>`. */
  readonly takesBack?: string
}

/** Identifies one attempt at a transaction. A retry has the same `op` and the next `attempt`. */
type TransactionRef = { readonly op: RequestId; readonly attempt: number }

/**
 * Tells a client that its committed withdrawal has been undone, because concurrent withdrawals at other replicas left
 * the value negative.
 */
type CompensationNotice = { readonly t: 'sorry'; readonly op: RequestId }
/** The transactions that the receiver lacks, as far as the sender knows. */
type Replication = { readonly t: 'entries'; readonly entries: readonly ReplicatedTransaction[] }
/** Sent in reply to `Replication`, and after a restart. */
type VersionVectorReport = { readonly t: 'known'; readonly known: VersionVector }

/** The messages of the transactional database (`database.ts`) and its client (`database-client.ts`). */
export type DatabaseMessage =
  /**
   * `at` identifies the transaction's snapshot by the number of the last commit in it. The first `read` has `at: null`,
   * and its reply supplies the number for all later messages. So `at` is null in a `commit` only if nothing was read.
   */
  | (TransactionRef & { readonly t: 'read'; readonly key: string; readonly at: LocalCommitNumber | null })
  | (TransactionRef & {
      readonly t: 'value'
      readonly key: string
      readonly value: number
      readonly at: LocalCommitNumber
    })
  | (TransactionRef & {
      readonly t: 'commit'
      readonly at: LocalCommitNumber | null
      readonly reads: readonly string[]
      readonly writes: { readonly [key: string]: number }
    })
  | (TransactionRef & { readonly t: 'committed' })
  /**
   * Tells the client to retry its transaction. In reply to `commit`, data that the transaction depends on has changed.
   * In reply to `read`, the version that its snapshot needs is no longer kept.
   */
  | (TransactionRef & { readonly t: 'conflict' })
  /**
   * A client with the option `locks` sends `lock` and waits for `locked` before its first read. It sends `unlock` when
   * it is done or gives up.
   */
  | { readonly t: 'lock'; readonly op: RequestId; readonly keys: readonly string[] }
  | { readonly t: 'locked' | 'unlock'; readonly op: RequestId }
  | CompensationNotice
  | Replication
  | VersionVectorReport

export const formatKeyValuePairs = (values: { readonly [key: string]: number }): readonly string[] =>
  Object.entries(values).map(([key, value]) => `${key}=${value}`)

const formatValues = (values: { readonly [key: string]: number }): string => formatKeyValuePairs(values).join(' ')

const formatDeltas = (changes: ReplicatedTransaction['changes']): string =>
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
