import type { NodeId } from '../../kernel/ids.ts'

/** For a panel's row that a lab file repeats for several nodes. Returns `text` unchanged if `node` is undefined. */
export const replaceWildcardWithNode = (text: string, node: NodeId | undefined): string =>
  node === undefined ? text : text.replaceAll('*', node)
