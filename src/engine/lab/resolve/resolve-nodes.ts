import { type NodeId, nodeId } from '#/engine/kernel/ids.ts'
import { lookup } from '#/engine/kernel/lookup.ts'
import { formatSuggestion } from '#/engine/kernel/suggestion.ts'
import { nodeDefaults } from '../definition/defaults.ts'
import type { LabNode, LabRole, ProtocolConfig, ProtocolRegistry } from '../definition/lab.ts'
import { type DefinitionPath, LabError, withLabErrorPath } from '../definition/lab-error.ts'
import type { LabDefinition, NodeDefinition } from '../definition/lab-schema.ts'
import type { NodeNames } from '../language/lab-names.ts'
import { describeNodeLimit, MAX_NODES, scanAndResolveStaticNodeSet, scanNodeSet } from '../language/node-set.ts'
import { Scanner } from '../language/scanner.ts'
import { protocolsOfLabRole, resolveProtocolConfig } from './resolve-roles.ts'

/** Keywords of commands and conditions, which cannot name a node or a group. */
const RESERVED_WORDS =
  'servers clients all others none and or not from to like see measure did faulty calm ended knob sent delivered lost'

const validateName = (name: string, path: DefinitionPath): void => {
  if (!/^[A-Za-z][A-Za-z0-9-]*$/.test(name))
    throw new LabError(path, `"${name}" cannot name a node; use a letter, then letters, digits and dashes.`)
  if (RESERVED_WORDS.split(' ').includes(name))
    throw new LabError(path, `"${name}" is a reserved word; choose another name.`)
}

export const requireNode = (name: string, nodes: readonly Pick<LabNode, 'id'>[], path: DefinitionPath): NodeId => {
  const ids = nodes.map(({ id }) => id)
  const found = ids.find(id => id === name)
  if (found === undefined) throw new LabError(path, `there is no node "${name}"; ${formatSuggestion(name, ids)}`)
  return found
}

/** A node set is static if its members are known before the run: `n1..n3,gate` is static, and `leader` is not. */
export const parseStaticNodeSet = (text: string, names: NodeNames, path: DefinitionPath): readonly NodeId[] =>
  withLabErrorPath(path, () => {
    const scanner = new Scanner(text)
    const nodes = scanAndResolveStaticNodeSet(scanner, names)
    scanner.expectEnd('the nodes end here; separate them with commas.')
    return nodes
  })

export const parseStaticNodeSets = (
  texts: readonly string[],
  names: NodeNames,
  path: DefinitionPath,
): readonly NodeId[] => texts.flatMap((text, index) => parseStaticNodeSet(text, names, [...path, index]))

const createNode = (
  name: string,
  nodeDefinition: NodeDefinition,
  { kind }: LabRole,
  config: ProtocolConfig,
): LabNode => ({
  id: nodeId(name),
  role: nodeDefinition.role,
  kind,
  homeServer: null,
  config,
  clock: {
    offsetUs: Math.round((nodeDefinition.clock?.offsetMs ?? 0) * 1000),
    ratePpm: nodeDefinition.clock?.ratePpm ?? 0,
  },
  syncMs: nodeDefinition.syncMs ?? nodeDefaults.syncMs,
  inboxLimit: nodeDefinition.inboxLimit ?? nodeDefaults.inboxLimit,
})

export const resolveNodes = (
  definition: LabDefinition,
  roles: { readonly [role: string]: LabRole },
  registry: ProtocolRegistry,
): readonly LabNode[] => {
  const seen = new Set<string>()
  const counts = { server: 0, client: 0 }
  const entries = Object.entries(definition.nodes).flatMap(([pattern, nodeDefinition]) => {
    const path = ['nodes', pattern]
    const role = lookup(roles, nodeDefinition.role)
    if (role === undefined)
      throw new LabError(
        [...path, 'role'],
        `there is no role "${nodeDefinition.role}"; ${formatSuggestion(nodeDefinition.role, Object.keys(roles))}`,
      )
    const config = resolveProtocolConfig(
      nodeDefinition.config,
      protocolsOfLabRole(nodeDefinition.role, definition, registry),
      [...path, 'config'],
    )
    return withLabErrorPath(path, () => scanNodeSet(new Scanner(pattern), 'a node')).map(name => {
      validateName(name, path)
      if (seen.has(name)) throw new LabError(path, `the node ${name} appears twice; remove one.`)
      seen.add(name)
      const node = createNode(name, nodeDefinition, role, config)
      if (++counts[node.kind] > MAX_NODES)
        throw new LabError(path, `${name} is one too many, because ${describeNodeLimit()}`)
      return { node, homeName: nodeDefinition.at, path }
    })
  })
  if (entries.length === 0) throw new LabError(['nodes'], 'a lab needs at least one node, like n1: {role: store}.')
  const nodes = entries.map(({ node }) => node)
  return entries.map(
    ({ node, homeName, path }): LabNode =>
      homeName === undefined ? node : { ...node, homeServer: requireNode(homeName, nodes, [...path, 'at']) },
  )
}

/** A group may include groups that are defined before it. */
export const resolveNodeNames = (definition: LabDefinition, nodes: readonly LabNode[]): NodeNames => {
  const idsOfKind = (kind: LabNode['kind']): readonly NodeId[] =>
    nodes.filter(node => node.kind === kind).map(node => node.id)
  let names: NodeNames = { servers: idsOfKind('server'), clients: idsOfKind('client'), groups: {} }
  for (const [group, texts] of Object.entries(definition.groups ?? {})) {
    const path = ['groups', group]
    validateName(group, path)
    if (nodes.some(node => node.id === group))
      throw new LabError(path, `"${group}" is a node already; give the group another name.`)
    names = { ...names, groups: { ...names.groups, [group]: parseStaticNodeSets(texts, names, path) } }
  }
  return names
}
