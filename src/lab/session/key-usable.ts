import type { NodeId } from '../../kernel/ids.ts'
import { lookup } from '../../kernel/lookup.ts'
import type { Lab, LabKey } from '../definition/lab.ts'
import type { Command } from '../language/command.ts'
import type { NodeSet } from '../language/node-set.ts'

/** The node sets that a command names, such as the two sides of a cut. */
const namedNodes = (command: Command): readonly NodeSet[] => {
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
 * Whether a keyboard key of the lab can have an effect, given that the knob settings may leave only the nodes in
 * `present`. At least one of the key's commands must name no absent node. A group is absent only if all its members
 * are. A role such as `leader` is never absent.
 */
export const isLabKeyUsable = ({ commands }: LabKey, lab: Lab, present: readonly NodeId[]): boolean => {
  const isPresent = (name: string): boolean => {
    const group = lookup(lab.groups, name)
    if (group !== undefined) return group.some(node => present.includes(node))
    return !lab.nodes.some(({ id }) => id === name) || present.some(node => node === name)
  }
  return commands.some(command => namedNodes(command.do).flat().every(isPresent))
}
