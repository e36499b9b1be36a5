import { findPathToPrototypeKey, reservedNameMessage } from '../language/reserved-name.ts'
import { type DefinitionPath, LabError } from './lab-error.ts'
import type { LabDefinition } from './lab-schema.ts'

const check = (name: string, path: DefinitionPath): void => {
  if (name in Object.prototype) throw new LabError(path, reservedNameMessage(name))
}

/**
 * Rejects a key `__proto__` anywhere, and a node, role, knob or goal with a name such as `constructor`. Plain objects
 * can therefore be indexed directly by those four kinds of name. Any other name needs `lookup`.
 */
export const rejectReservedNames = (definition: LabDefinition): void => {
  const path = findPathToPrototypeKey(definition)
  if (path !== null) throw new LabError(path, reservedNameMessage())
  for (const list of Object.keys(definition.nodes))
    for (const name of list.split(',')) check(name.trim(), ['nodes', list])
  for (const part of ['roles', 'knobs'] as const)
    for (const name of Object.keys(definition[part] ?? {})) check(name, [part, name])
  for (const [index, { id }] of (definition.goals ?? []).entries()) check(id, ['goals', index, 'id'])
}
