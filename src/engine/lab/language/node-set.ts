import { formatWithCommas } from '#/engine/kernel/format-number.ts'
import type { NodeId } from '#/engine/kernel/ids.ts'
import { lookup } from '#/engine/kernel/lookup.ts'
import { memoizeWeakly } from '#/engine/kernel/memoize-last.ts'
import { formatSuggestion } from '#/engine/kernel/suggestion.ts'
import type { NodeStatus } from '#/engine/kernel/trace.ts'
import { type NodeView, SELECTABLE_ROLES_AND_STATES } from '#/engine/kernel/view.ts'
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

export const MAX_NODES = 1000

export const describeNodeLimit = (): string =>
  `a lab can have up to ${formatWithCommas(MAX_NODES)} nodes as servers, and as many as clients; use fewer.`

/** Null unless the text is an ascending range. */
const parseNodeRange = (text: string): { stem: string; from: number; count: number } | null => {
  const [, stem = '', from, stem2, to] =
    /^([A-Za-z][A-Za-z0-9-]*?)([0-9]+)\.\.([A-Za-z][A-Za-z0-9-]*?)([0-9]+)$/.exec(text) ?? []
  const count = Number(to) - Number(from) + 1
  return stem === stem2 && count >= 1 ? { stem, from: Number(from), count } : null
}

export const whyRangeIsTooLong = (text: string): string | null =>
  (parseNodeRange(text)?.count ?? 0) > MAX_NODES
    ? `the range ${text} is too long, because ${describeNodeLimit()}`
    : null

/** Expands `n1..n3` into node names. Null unless the text is an ascending range of at most `MAX_NODES` names. */
export const expandNodeRange = (text: string): readonly string[] | null => {
  const range = parseNodeRange(text)
  if (range === null || range.count > MAX_NODES) return null
  return Array.from({ length: range.count }, (_, k) => `${range.stem}${range.from + k}`)
}

const declaredNamesOf = ({ servers, clients, groups }: NodeNames): readonly string[] => [
  ...servers,
  ...clients,
  ...Object.keys(groups),
]

const knownEntriesOf = memoizeWeakly(
  (names: NodeNames): ReadonlySet<string> => new Set([...declaredNamesOf(names), ...SET_KEYWORDS, ...ROLE_ENTRIES]),
)

export const isKnownEntry = (entry: string, names: NodeNames): boolean => knownEntriesOf(names).has(entry)

/** Throws ScriptError for an unknown entry. If the scanner has no `names`, every entry passes. */
export const validateNodeSet = (scanner: Scanner, entries: readonly string[], start: number): void => {
  if (scanner.names === null) return
  const known = knownEntriesOf(scanner.names)
  const unknown = entries.find(entry => !known.has(entry))
  if (unknown !== undefined)
    scanner.fail(`there is no node "${unknown}"; ${formatSuggestion(unknown, declaredNamesOf(scanner.names))}`, start)
}

/** `what` describes the expected set, for the error message. */
export const scanNodeSet = (scanner: Scanner, what: string): NodeSetExpression => {
  const set: string[] = []
  do {
    scanner.skipSpace()
    const start = scanner.at
    const first = scanner.nodeName(what)
    const range = scanner.eat('..') ? `${first}..${scanner.nodeName('the end of the range')}` : null
    const entries = range === null ? [first] : expandNodeRange(range)
    if (entries === null)
      return scanner.fail(whyRangeIsTooLong(range!) ?? `"${range}" is not a range; write it like n1..n5.`, start)
    validateNodeSet(scanner, entries, start)
    set.push(...entries)
  } while (scanner.eat(','))
  return set
}

/** Throws ScriptError if the set names a server. If the scanner has no `names`, every set passes. */
export const requireOnlyClients = (scanner: Scanner, set: NodeSetExpression, start: number): NodeSetExpression => {
  const server = scanner.names?.servers.find(node => set.includes(node))
  if (server !== undefined)
    scanner.fail(
      `${server} is a server and cannot make requests; name a client, or give its role "kind: client".`,
      start,
    )
  return set
}

export const scanClients = (scanner: Scanner): NodeSetExpression => {
  const start = scanner.at
  return requireOnlyClients(scanner, scanNodeSet(scanner, 'a client'), start)
}

export const formatNodeSet = (set: NodeSetExpression): string => set.join(',')

/** The nodes' current state is needed to resolve a role such as `leader`. */
export interface NodeSetContext extends NodeNames {
  view(node: NodeId): NodeView
  status(node: NodeId): NodeStatus
}

/**
 * Resolves an entry without a run. Null for a role such as `leader`, for an unknown name, and for `others` if
 * `excludedFromOthers` (n1 in `cut(n1|others)`) is omitted.
 */
export const resolveStaticEntry = (
  entry: string,
  names: NodeNames,
  excludedFromOthers?: readonly NodeId[],
): readonly NodeId[] | null => {
  const { servers, clients } = names
  const isNode = (node: NodeId): boolean => servers.includes(node) || clients.includes(node)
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
 * The distinct nodes that a set selects now, or the entry that selects none, as `leader` does during an election. Only
 * `others`, which is all servers but `excludedFromOthers`, may be empty.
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

/** An entry that selects no node adds nothing, and a node that two entries select is listed twice. */
export const resolveNodeSetLeniently = (set: NodeSetExpression, context: NodeSetContext): readonly NodeId[] =>
  set.length === 1 ? resolveEntry(set[0]!, context) : set.flatMap(entry => resolveEntry(entry, context))

export const hasVacantProtocolRole = (set: NodeSetExpression, context: NodeSetContext): boolean =>
  set.some(entry => ROLE_ENTRIES.includes(entry) && resolveEntry(entry, context).length === 0)

export const isInNodeSet = (node: NodeId, set: NodeSetExpression, context: NodeSetContext): boolean =>
  set.some(entry => entry === node || resolveEntry(entry, context).includes(node))

/**
 * Rejects a role such as `leader`, which can move during a run, and `others`, which has a meaning only in a command.
 */
export const scanAndResolveStaticNodeSet = (scanner: Scanner, names: NodeNames): readonly NodeId[] => {
  const start = scanner.at
  const nodes = scanNodeSet(scanner, 'a node').flatMap(
    entry =>
      resolveStaticEntry(entry, names) ??
      scanner.fail(`there is no node "${entry}"; ${formatSuggestion(entry, declaredNamesOf(names))}`, start),
  )
  return [...new Set(nodes)]
}
