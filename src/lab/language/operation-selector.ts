import { nodeId } from '../../kernel/ids.ts'
import type { OperationKind } from '../../kernel/operation.ts'
import { OPERATION_KINDS } from '../../kernel/operation.ts'
import { isInNodeSet, type NodeSet, type NodeSetContext, printNodeSet, scanClients } from './node-set.ts'
import { type Scanner, withoutUndefined } from './scanner.ts'

/**
 * Selects client requests: all those of some clients (`alice`), those of one kind (`c1..c3.write`), or the n-th,
 * counted from 1 (`alice.write#2`).
 */
export interface OperationSelector {
  readonly clients: NodeSet
  readonly kind?: OperationKind
  /** The position among each client's operations or, with `kind`, among those of that kind. */
  readonly nth?: number
}

/** Parses a selector such as `alice.write#2` at the cursor. Pass `clients` if that part is already consumed. */
export const scanOperationSelector = (scanner: Scanner, clients: NodeSet = scanClients(scanner)): OperationSelector => {
  const start = scanner.at
  const word = scanner.eat('.') ? scanner.word('the kind of operation') : undefined
  const kind = OPERATION_KINDS.find(candidate => candidate === word)
  if (word !== undefined && kind === undefined) {
    scanner.fail(`"${word}" is not a kind of operation; use one of ${OPERATION_KINDS.join(', ')}.`, start + 1)
  }
  const nth = scanner.eat('#') ? scanner.number('the number of the operation') : undefined
  if (nth !== undefined && (!Number.isInteger(nth) || nth < 1)) {
    scanner.fail('operations are counted 1, 2, 3, ...', start)
  }
  return { clients, ...withoutUndefined({ kind, nth }) }
}

export const printOperationSelector = ({ clients, kind, nth }: OperationSelector): string =>
  `${printNodeSet(clients)}${kind === undefined ? '' : `.${kind}`}${nth === undefined ? '' : `#${nth}`}`

/**
 * Given an operation's id, such as `alice#3`, returns its kind and its position from 1 among its client's operations of
 * that kind. A selector such as `alice.write#1` needs both, and the id tells neither.
 */
export type OperationKindLookup = (
  id: string,
) => { readonly kind: OperationKind; readonly nthOfKind: number } | undefined

/** Whether the operation with this id, such as `alice#3`, matches the selector. */
export const matchesOperation = (
  selector: OperationSelector,
  id: string,
  context: NodeSetContext,
  lookUpKind: OperationKindLookup,
): boolean => {
  const hash = id.lastIndexOf('#')
  if (!isInNodeSet(nodeId(id.slice(0, hash)), selector.clients, context)) return false
  if (selector.kind === undefined) return selector.nth === undefined || Number(id.slice(hash + 1)) === selector.nth
  const known = lookUpKind(id)
  return known?.kind === selector.kind && (selector.nth === undefined || known.nthOfKind === selector.nth)
}
