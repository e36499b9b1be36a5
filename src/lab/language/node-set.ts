import type { NodeId } from '../../kernel/ids.ts'
import { lookup } from '../../kernel/lookup.ts'
import { formatSuggestion } from '../../kernel/suggestion.ts'
import type { NodeStatus } from '../../kernel/trace.ts'
import { type NodeView, SELECTABLE_ROLES_AND_STATES } from '../../kernel/view.ts'
import type { NodeNames } from './lab-names.ts'
import type { Scanner } from './scanner.ts'

/**
 * A set of nodes as a script writes it, before it is resolved to node ids. Each entry is one of:
 * - the name of a node or a group. The parser expands a range such as `n1..n3` into names.
 * - `servers`, `clients` or `all`.
 * - `others`: the remaining servers. In `cut(n1|others)`, that is every server but n1.
 * - a role, such as `leader`: the node in that role with the highest term. A tie goes to the node that the lab lists
 *   first.
 * - a plural role, such as `followers`: all nodes in that role.
 *
 * A role never selects a node that is down.
 */
export type NodeSetExpression = readonly string[]

const SET_KEYWORDS: readonly string[] = ['servers', 'clients', 'all', 'others']
const ROLE_ENTRIES: readonly string[] = [
  ...SELECTABLE_ROLES_AND_STATES,
  ...SELECTABLE_ROLES_AND_STATES.map(role => `${role}s`),
]

/** Expands `n1..n3` into node names. Null unless the text is an ascending range of at most 1000 names. */
export const expandNodeRange = (text: string): readonly string[] | null => {
  const [, stem, from, stem2, to] =
    /^([A-Za-z][A-Za-z0-9-]*?)([0-9]+)\.\.([A-Za-z][A-Za-z0-9-]*?)([0-9]+)$/.exec(text) ?? []
  const count = Number(to) - Number(from) + 1
  if (stem !== stem2 || !(count >= 1 && count <= 1000)) return null
  return Array.from({ length: count }, (_, k) => `${stem}${Number(from) + k}`)
}

/**
 * Checks that each entry is a known node, group, role or keyword. Otherwise throws ScriptError at the text offset
 * `start`. A scanner that parses without a lab has no `names` to check against, so every entry passes.
 */
export const validateNodeSet = (scanner: Scanner, entries: readonly string[], start: number): void => {
  if (scanner.names === null) return
  const { servers, clients, groups } = scanner.names
  const declared = [...servers, ...clients, ...Object.keys(groups)]
  const known = new Set<string>([...declared, ...SET_KEYWORDS, ...ROLE_ENTRIES])
  const unknown = entries.find(entry => !known.has(entry))
  if (unknown !== undefined)
    scanner.fail(`there is no node "${unknown}"; ${formatSuggestion(unknown, declared)}`, start)
}

/** Scans a node set such as `n1,n2`, `n1..n3` or `leader`. `what` describes the expected set, for the error message. */
export const scanNodeSet = (scanner: Scanner, what: string): NodeSetExpression => {
  const set: string[] = []
  do {
    scanner.skipSpace()
    const start = scanner.at
    const first = scanner.word(what)
    const range = scanner.eat('..') ? `${first}..${scanner.word('the end of the range')}` : null
    const entries = range === null ? [first] : expandNodeRange(range)
    if (entries === null) return scanner.fail(`"${range}" is not a range; write it like n1..n5.`, start)
    validateNodeSet(scanner, entries, start)
    set.push(...entries)
  } while (scanner.eat(','))
  return set
}

/**
 * Returns `set`, or throws ScriptError at the text offset `start` if the set names a server. A scanner that parses
 * without a lab knows no servers, so every set passes.
 */
export const requireOnlyClients = (scanner: Scanner, set: NodeSetExpression, start: number): NodeSetExpression => {
  const server = scanner.names?.servers.find(node => set.includes(node))
  if (server !== undefined)
    scanner.fail(
      `${server} is a server and cannot make requests; name a client, or give its role "kind: client".`,
      start,
    )
  return set
}

/** Parses the set of clients at the cursor, such as `alice` or `c1..c3`. */
export const scanClients = (scanner: Scanner): NodeSetExpression => {
  const start = scanner.at
  return requireOnlyClients(scanner, scanNodeSet(scanner, 'a client'), start)
}

export const formatNodeSet = (set: NodeSetExpression): string => set.join(',')

/** The lab's node and group names, plus the nodes' current state, which is needed to resolve a role like `leader`. */
export interface NodeSetContext extends NodeNames {
  /** What the node's protocol reports about it, including its role and term. */
  view(node: NodeId): NodeView
  status(node: NodeId): NodeStatus
}

/**
 * Resolves a node set's entry, such as `n1` or `servers`, without a run. Returns null for a changing role such as
 * `leader`, or an unknown name.
 *
 * The entry `others` selects all servers except `excludedFromOthers` (n1 in `cut(n1|others)`), and resolves to null if
 * `excludedFromOthers` is omitted.
 */
export const resolveStaticEntry = (
  entry: string,
  names: NodeNames,
  excludedFromOthers?: readonly NodeId[],
): readonly NodeId[] | null => {
  const isNode = (node: NodeId): boolean => names.servers.includes(node) || names.clients.includes(node)
  if (isNode(entry as NodeId)) return [entry as NodeId]
  const group = lookup(names.groups, entry)
  if (group !== undefined) return group.filter(isNode)
  if (entry === 'servers') return names.servers
  if (entry === 'clients') return names.clients
  if (entry === 'all') return [...names.servers, ...names.clients]
  return entry === 'others' && excludedFromOthers
    ? names.servers.filter(node => !excludedFromOthers.includes(node))
    : null
}

/**
 * Whether the set is sure to select the same nodes throughout a run. A role such as `leader` can move, and `others`
 * depends on the command's other sets, which may name a role. An omitted set is static.
 */
export const isStaticNodeSet = (set: NodeSetExpression | undefined, names: NodeNames): boolean =>
  set === undefined || set.every(entry => resolveStaticEntry(entry, names) !== null)

const nodesInRole = (role: string, context: NodeSetContext): readonly NodeId[] =>
  [...context.servers, ...context.clients]
    .filter(node => context.status(node) !== 'down' && context.view(node).role === role)
    .map(node => ({ node, term: context.view(node).authority?.term ?? context.view(node).term ?? 0 }))
    .sort((a, b) => b.term - a.term)
    .map(({ node }) => node)

const resolveEntry = (
  entry: string,
  context: NodeSetContext,
  excludedFromOthers: readonly NodeId[] = [],
): readonly NodeId[] => {
  const staticNodes = resolveStaticEntry(entry, context, excludedFromOthers)
  if (staticNodes !== null) return staticNodes
  // A node that a switch has left out.
  if (!ROLE_ENTRIES.includes(entry)) return []
  const inRole = nodesInRole(entry, context)
  if (inRole.length > 0) return inRole.slice(0, 1)
  return entry.endsWith('s') ? nodesInRole(entry.slice(0, -1), context) : []
}

/**
 * Resolves a set to the distinct nodes that it selects now. If an entry selects no node, as `leader` does during an
 * election, returns `{ missing: entry }` instead.
 *
 * The entry `others` selects all servers except `excludedFromOthers`, and may be empty. In `cut(n1|others)`, the caller
 * excludes n1.
 */
export const resolveNodeSet = (
  set: NodeSetExpression,
  context: NodeSetContext,
  excludedFromOthers: readonly NodeId[] = [],
): { readonly nodes: readonly NodeId[] } | { readonly missing: string } => {
  const nodes = new Set<NodeId>()
  for (const entry of set) {
    const found = resolveEntry(entry, context, excludedFromOthers)
    if (found.length === 0 && entry !== 'others') return { missing: entry }
    for (const node of found) nodes.add(node)
  }
  return { nodes: [...nodes] }
}

/**
 * The nodes that a set selects now. Unlike `resolveNodeSet`, it never fails: an entry that selects no node, such as
 * `leader` during an election, adds nothing. A node that two entries select is listed twice.
 */
export const resolveNodeSetLeniently = (set: NodeSetExpression, context: NodeSetContext): readonly NodeId[] =>
  set.flatMap(entry => resolveEntry(entry, context))

/** Whether the set names a role that no node has now, such as `leader` during an election. */
export const hasVacantProtocolRole = (set: NodeSetExpression, context: NodeSetContext): boolean =>
  set.some(entry => ROLE_ENTRIES.includes(entry) && resolveEntry(entry, context).length === 0)

/** Whether the set selects this node now. */
export const isInNodeSet = (node: NodeId, set: NodeSetExpression, context: NodeSetContext): boolean =>
  set.some(entry => entry === node || resolveEntry(entry, context).includes(node))

/**
 * Scans a set whose members are fixed before a run starts, and returns their ids without duplicates. It accepts names,
 * ranges, groups, `servers`, `clients` and `all`. It rejects a role such as `leader`, which can move during a run. It
 * also rejects the keyword `others`, which has a meaning only within a command such as `cut(n1|others)`.
 */
export const scanAndResolveStaticNodeSet = (scanner: Scanner, names: NodeNames): readonly NodeId[] => {
  const start = scanner.at
  const nodes = scanNodeSet(scanner, 'a node').flatMap(entry => {
    const known = [...names.servers, ...names.clients, ...Object.keys(names.groups)]
    return (
      resolveStaticEntry(entry, names) ??
      scanner.fail(`there is no node "${entry}"; ${formatSuggestion(entry, known)}`, start)
    )
  })
  return [...new Set(nodes)]
}
