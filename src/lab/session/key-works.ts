import type { NodeId } from '../../kernel/ids.ts'
import { lookup } from '../../kernel/lookup.ts'
import type { Lab, LabKey } from '../definition/lab.ts'
import type { Command } from '../language/command.ts'
import type { NodeSet } from '../language/node-set.ts'

/** The nodes that a command names. It is refused where one of the words means nobody. */
const namedNodes = (command: Command): readonly NodeSet[] => {
  switch (command.verb) {
    case 'cut':
    case 'heal':
    case 'link':
      return command.sides
    case 'request':
      return [command.clients]
    case 'message':
      return 'id' in command.pick ? [] : [command.pick.from ?? [], command.pick.to ?? []]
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
 * Whether a key of the lab can do anything in a run in which these nodes take part: one at least of its commands names nobody who
 * takes no part. Words for roles (`leader`) may always come to mean somebody.
 */
export const keyWorks = ({ commands }: LabKey, lab: Lab, present: readonly NodeId[]): boolean => {
  const takesPart = (word: string): boolean => {
    const group = lookup(lab.groups, word)
    if (group !== undefined) return group.some(node => present.includes(node))
    return !lab.nodes.some(({ id }) => id === word) || present.some(node => node === word)
  }
  return commands.some(command => namedNodes(command.do).flat().every(takesPart))
}
