import type { MessageId } from '../../kernel/ids.ts'
import type { MessagePurpose } from '../../kernel/protocol.ts'
import type { MessageRecord } from '../../kernel/trace.ts'
import {
  checkNodeWords,
  isInNodeSet,
  type NodeSet,
  type NodeSetContext,
  printNodeSet,
  scanNodeSet,
} from './node-set.ts'
import {
  matchesOperation,
  type OperationKindLookup,
  type OperationSelector,
  printOperationSelector,
  scanOperationSelector,
} from './operation-selector.ts'
import { printValue, type Scanner, withoutUndefined } from './scanner.ts'

/**
 * Selects messages: either one by its id, such as `n1>n2#5` for the fifth from n1 to n2, or those that pass all the
 * given filters.
 */
export type MessageSelector =
  | { readonly id: MessageId }
  | {
      /** Which of the matching messages a command acts on. */
      readonly which: 'oldest' | 'newest' | 'all'
      readonly purpose?: MessagePurpose
      /** Only messages that belong to these client operations. */
      readonly op?: OperationSelector
      /** Only messages whose label starts with this text. A script writes it as `like TEXT`. */
      readonly like?: string
      readonly from?: NodeSet
      readonly to?: NodeSet
    }

/** The categories of message that all protocols share. A selector can filter by them, as in `reply to alice`. */
export const MESSAGE_PURPOSES: readonly MessagePurpose[] = [
  'request',
  'reply',
  'replicate',
  'acknowledge',
  'heartbeat',
  'election',
  'repair',
  'control',
]

const scanId = (scanner: Scanner): MessageId | null => {
  const [id, from, to] =
    /^([A-Za-z0-9-]+)>([A-Za-z0-9-]+)#[0-9]+(?:\+[0-9]+)?/.exec(scanner.text.slice(scanner.at)) ?? []
  if (id === undefined || from === undefined || to === undefined) return null
  checkNodeWords(scanner, [from, to], scanner.at)
  scanner.at += id.length
  return id as MessageId
}

const KEYWORDS = ['from', 'to', 'like', 'and', 'or']

/** Scans a selector such as `n1>n2#5`, `oldest to n3`, `reply alice#1` or `all heartbeat from leader`. */
export const scanMessageSelector = (scanner: Scanner): MessageSelector => {
  scanner.skipSpace()
  const id = scanId(scanner)
  if (id !== null) return { id }
  const start = scanner.at
  const which = scanner.eatOneOf(['oldest', 'newest', 'all'])
  const purpose = scanner.eatOneOf(MESSAGE_PURPOSES)
  const next = scanner.peekWord()
  const isClient = next !== undefined && /^[A-Za-z]/.test(next) && !KEYWORDS.includes(next)
  const filters = withoutUndefined({
    purpose,
    op: isClient ? scanOperationSelector(scanner) : undefined,
    like: scanner.after('like', () => String(scanner.value('the start of the label'))),
    from: scanner.after('from', () => scanNodeSet(scanner, 'the sender')),
    to: scanner.after('to', () => scanNodeSet(scanner, 'the receiver')),
  })
  if (which === undefined && Object.keys(filters).length === 0) {
    scanner.fail('a message is missing; write it like "reply alice#1", "oldest to n3" or "n1>n2#5".', start)
  }
  return { which: which ?? 'oldest', ...filters }
}

export const printMessageSelector = (selector: MessageSelector): string => {
  if ('id' in selector) return selector.id
  const parts = [
    selector.purpose,
    selector.op && printOperationSelector(selector.op),
    selector.like === undefined ? undefined : `like ${printValue(selector.like)}`,
    selector.from && `from ${printNodeSet(selector.from)}`,
    selector.to && `to ${printNodeSet(selector.to)}`,
  ].filter(part => part !== undefined)
  return (selector.which === 'oldest' && parts.length > 0 ? parts : [selector.which, ...parts]).join(' ')
}

/**
 * Whether a message passes the selector's filters. Choosing the oldest or newest match (`selector.which`) is left to
 * the caller.
 *
 * `context` resolves roles such as `leader`, and `kinds` resolves selectors such as `alice.write#2`.
 */
export const matchesMessage = (
  selector: MessageSelector,
  message: MessageRecord,
  context: NodeSetContext,
  kinds: OperationKindLookup,
): boolean => {
  if ('id' in selector) return message.id === selector.id
  const { purpose, label, op } = message.info
  return (
    (selector.purpose === undefined || purpose === selector.purpose) &&
    (selector.like === undefined || label.startsWith(selector.like)) &&
    (selector.from === undefined || isInNodeSet(message.from, selector.from, context)) &&
    (selector.to === undefined || isInNodeSet(message.to, selector.to, context)) &&
    (selector.op === undefined || (op !== undefined && matchesOperation(selector.op, op, context, kinds)))
  )
}
