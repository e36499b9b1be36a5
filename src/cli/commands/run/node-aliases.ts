import { groupBy } from '../../../kernel/group-by.ts'
import type { Lab } from '../../../lab/definition/lab.ts'
import type { SimSpec } from '../../../sim/spec.ts'

type Alias = readonly [name: string, id: string]

/** Every kind of panel ties a box to its machine with the same two fields. */
const boxNamesIn = (value: unknown): readonly Alias[] => {
  if (typeof value !== 'object' || value === null) return []
  if ('name' in value && 'node' in value && typeof value.name === 'string' && typeof value.node === 'string')
    return [[value.name, value.node]]
  return Object.values(value).flatMap(boxNamesIn)
}

/** The ids that each name on the screen can mean. The names are in lower case and have no article. */
export const nodeAliasesOf = (lab: Lab, spec: SimSpec): ReadonlyMap<string, readonly string[]> => {
  const shown = [
    ...Object.entries(lab.displayNames).map(([id, name]): Alias => [name, id]),
    ...boxNamesIn(lab.definition.panels),
  ].filter(([, id]) => spec.nodes.some(node => node.id === id))
  const declared = [...lab.nodes.map(({ id }) => id), ...Object.keys(lab.names.groups)].map((id): Alias => [id, id])
  return new Map(
    [shown, declared]
      .flatMap(aliases => [...groupBy(aliases, ([name]) => name.toLowerCase().replace(/^(the|an?) /, ''))])
      .map(([name, aliases]) => [name, [...new Set(aliases.map(([, id]) => id))]]),
  )
}
