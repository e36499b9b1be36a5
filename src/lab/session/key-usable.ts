import type { NodeId } from '../../kernel/ids.ts'
import { lookup } from '../../kernel/lookup.ts'
import type { Lab, LabKeyBinding } from '../definition/lab.ts'
import type { Command } from '../language/command.ts'
import type { NodeSetExpression } from '../language/node-set.ts'

/** The node sets that a command names, such as the two sides of a cut. */
const namedNodes = (command: Command): readonly NodeSetExpression[] => {
  switch (command.verb) {
    case 'cut':
    case 'heal':
    case 'link':
      return command.sides
    case 'request':
      return [command.clients]
    case 'message':
      return 'id' in command.selector ? [] : [command.selector.from ?? [], command.selector.to ?? []]
    case 'address':
      return command.node === null ? [] : [[command.node]]
    case 'key':
    case 'set':
      return []
    default:
      return [command.nodes]
  }
}

/**
 * Knobs can remove nodes, and `present` lists those that remain. A key is usable if one of its commands names only
 * present nodes. A group is present if any of its members is, and a role such as `leader` always is.
 */
export const isLabKeyUsable = ({ commands }: LabKeyBinding, lab: Lab, present: readonly NodeId[]): boolean => {
  const isPresent = (name: string): boolean => {
    const group = lookup(lab.groups, name)
    if (group !== undefined) return group.some(node => present.includes(node))
    return !lab.nodes.some(({ id }) => id === name) || present.some(node => node === name)
  }
  return commands.some(command => namedNodes(command.do).flat().every(isPresent))
}
