import { fnv1a32 } from '../../kernel/fnv32.ts'

/**
 * The nodes in ring order, starting at the key's position (DeCandia et al., "Dynamo", SOSP 2007, section 4.2). The
 * position is simply the key's hash modulo the number of nodes, so this is not consistent hashing.
 */
export const ringOrderForKey = <Node>(nodes: readonly Node[], key: string): readonly Node[] => {
  const start = nodes.length === 0 ? 0 : fnv1a32(key) % nodes.length
  return [...nodes.slice(start), ...nodes.slice(0, start)]
}
