import type { NodeId } from '../../kernel/ids.ts'
import { formatSuggestion } from '../../kernel/suggestion.ts'
import type { NodeStatus } from '../../kernel/trace.ts'
import { type NodeView, ROLES } from '../../kernel/view.ts'
import type { NodeNames } from './lab-names.ts'
import type { Scanner } from './scanner.ts'

/**
 * A set of nodes as a script writes it, before it is resolved to node ids. Each word is one of:
 * - the name of a node or a group. The parser expands a range such as `n1..n3` into names.
 * - `servers`, `clients` or `all`.
 * - `others`: the remaining servers. In `cut(n1|others)`, that is every server but n1.
 * - a role, such as `leader`: the node in that role with the highest term, or on a tie the first in the lab.
 * - a plural role, such as `followers`: all nodes in that role.
 *
 * A role never selects a node that is down.
 */
export type NodeSet = readonly string[]

const SET_KEYWORDS: readonly string[] = ['servers', 'clients', 'all', 'others']

/**
 * Expands a range such as `n1..n3` into node names. Returns null for any other text, and for a range that runs
 * backwards or has more than 1000 names.
 */
export const expandNodeRange = (text: string): readonly string[] | null => {
  const [, stem, from, stem2, to] =
    /^([A-Za-z][A-Za-z0-9-]*?)([0-9]+)\.\.([A-Za-z][A-Za-z0-9-]*?)([0-9]+)$/.exec(text) ?? []
  const count = Number(to) - Number(from) + 1
  if (stem !== stem2 || !(count >= 1 && count <= 1000)) return null
  return Array.from({ length: count }, (_, k) => `${stem}${Number(from) + k}`)
}

/**
 * Throws ScriptError, at the offset `start`, for a word that is not a node, a group, a role or a keyword such as
 * `servers`. Checks nothing if the scanner was created without a lab's names.
 */
export const checkNodeWords = (scanner: Scanner, words: readonly string[], start: number): void => {
  if (scanner.names === null) return
  const { servers, clients, groups } = scanner.names
  const declared = [...servers, ...clients, ...Object.keys(groups)]
  const known = new Set<string>([...declared, ...SET_KEYWORDS, ...ROLES, ...ROLES.map(role => `${role}s`)])
  const unknown = words.find(word => !known.has(word))
  if (unknown !== undefined)
    scanner.fail(`there is no node "${unknown}"; ${formatSuggestion(unknown, declared)}`, start)
}

/** Scans a node set such as `n1,n2`, `n1..n3` or `leader`. `what` names it in the error message if it is missing. */
export const scanNodeSet = (scanner: Scanner, what: string): NodeSet => {
  const set: string[] = []
  do {
    scanner.skipSpace()
    const start = scanner.at
    const first = scanner.word(what)
    const range = scanner.eat('..') ? `${first}..${scanner.word('the end of the range')}` : null
    const words = range === null ? [first] : expandNodeRange(range)
    if (words === null) return scanner.fail(`"${range}" is not a range; write it like n1..n5.`, start)
    checkNodeWords(scanner, words, start)
    set.push(...words)
  } while (scanner.eat(','))
  return set
}

/**
 * Returns the set, or throws ScriptError at the offset `start` if it names a server, because only clients make
 * requests.
 */
export const rejectServers = (scanner: Scanner, set: NodeSet, start: number): NodeSet => {
  const server = scanner.names?.servers.find(node => set.includes(node))
  if (server !== undefined) scanner.fail(`${server} is a server and cannot make requests; name a client.`, start)
  return set
}

/** Scans a set of clients, such as `alice` or `c1..c3`. */
export const scanClients = (scanner: Scanner): NodeSet => {
  const start = scanner.at
  return rejectServers(scanner, scanNodeSet(scanner, 'a client'), start)
}

export const printNodeSet = (set: NodeSet): string => set.join(',')

/**
 * What it takes to resolve a node set at one moment of a run: the lab's names and, for words such as `leader`, each
 * node's current view and status.
 */
export interface NodeSetContext extends NodeNames {
  view(node: NodeId): NodeView
  status(node: NodeId): NodeStatus
}

/**
 * Resolves one word of a node set, such as `n1` or `servers`, without looking at a run. Returns null for a role or an
 * unknown word.
 *
 * `others` selects the servers that are not in `namedNodes`, and gives null if that argument is omitted.
 */
const resolveStaticWord = (
  word: string,
  names: NodeNames,
  namedNodes?: readonly NodeId[],
): readonly NodeId[] | null => {
  const isNode = (node: NodeId): boolean => names.servers.includes(node) || names.clients.includes(node)
  if (isNode(word as NodeId)) return [word as NodeId]
  const group = Object.hasOwn(names.groups, word) ? names.groups[word] : undefined
  if (group !== undefined) return group.filter(isNode)
  if (word === 'servers') return names.servers
  if (word === 'clients') return names.clients
  if (word === 'all') return [...names.servers, ...names.clients]
  return word === 'others' && namedNodes ? names.servers.filter(node => !namedNodes.includes(node)) : null
}

/**
 * Whether the set selects the same nodes throughout a run. A role such as `leader` does not, and neither may `others`
 * (the servers that a command does not name). An omitted set counts as fixed.
 */
export const isFixedNodeSet = (set: NodeSet | undefined, names: NodeNames): boolean =>
  set === undefined || set.every(word => resolveStaticWord(word, names) !== null)

const nodesInRole = (role: string, context: NodeSetContext): readonly NodeId[] =>
  [...context.servers, ...context.clients]
    .filter(node => context.status(node) !== 'down' && context.view(node).role === role)
    .map(node => ({ node, term: context.view(node).authority?.term ?? context.view(node).term ?? 0 }))
    .sort((a, b) => b.term - a.term)
    .map(({ node }) => node)

const resolveWord = (word: string, context: NodeSetContext, namedNodes: readonly NodeId[]): readonly NodeId[] => {
  const fixed = resolveStaticWord(word, context, namedNodes)
  if (fixed !== null) return fixed
  const inRole = nodesInRole(word, context)
  if (inRole.length > 0) return inRole.slice(0, 1)
  return word.endsWith('s') ? nodesInRole(word.slice(0, -1), context) : []
}

/**
 * Resolves a node set at this moment, without duplicates. If a word selects no node, such as `leader` during an
 * election, returns that word as `missing`.
 *
 * `others` selects the servers that are not in `namedNodes`, and is never reported as missing.
 */
export const resolveNodeSet = (
  set: NodeSet,
  context: NodeSetContext,
  namedNodes: readonly NodeId[] = [],
): { readonly nodes: readonly NodeId[] } | { readonly missing: string } => {
  const nodes = new Set<NodeId>()
  for (const word of set) {
    const found = resolveWord(word, context, namedNodes)
    if (found.length === 0 && word !== 'others') return { missing: word }
    for (const node of found) nodes.add(node)
  }
  return { nodes: [...nodes] }
}

/**
 * The nodes that the set selects at this moment. Unlike `resolveNodeSet`, it skips words that select no node, and keeps
 * duplicates.
 */
export const matchingNodes = (set: NodeSet, context: NodeSetContext): readonly NodeId[] =>
  set.flatMap(word => resolveWord(word, context, []))

/** Whether the set selects this node at this moment. */
export const isInNodeSet = (node: NodeId, set: NodeSet, context: NodeSetContext): boolean =>
  set.some(word => word === node || resolveWord(word, context, []).includes(node))

/**
 * Scans a node set in a lab file and resolves it to node ids, without duplicates. It accepts names, ranges, groups,
 * `servers`, `clients` and `all`, but not `others` or roles such as `leader`, because there is no run yet.
 */
export const scanFixedNodes = (scanner: Scanner, names: NodeNames): readonly NodeId[] => {
  const start = scanner.at
  const nodes = scanNodeSet(scanner, 'a node').flatMap(word => {
    const known = [...names.servers, ...names.clients, ...Object.keys(names.groups)]
    return (
      resolveStaticWord(word, names) ??
      scanner.fail(`there is no node "${word}"; ${formatSuggestion(word, known)}`, start)
    )
  })
  return [...new Set(nodes)]
}
