import type { NodeId } from '../../kernel/ids.ts'

/** A lab file can repeat a row of a panel for several nodes, with `*` for the node. Without a node, `*` stays. */
export const fillWildcard = (text: string, node: NodeId | undefined): string =>
  node === undefined ? text : text.replaceAll('*', node)
