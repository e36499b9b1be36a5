import { findPathToPrototypeKey, reservedNameMessage } from '../language/reserved-name.ts'
import { type DefinitionPath, LabError } from './lab-error.ts'
import type { LabDefinition } from './lab-schema.ts'

const check = (name: string, path: DefinitionPath): void => {
  if (name in Object.prototype) throw new LabError(path, reservedNameMessage(name))
}

/**
 * Rejects names that would clash with JavaScript's built-in properties. Throws a `LabError` if the definition has a key
 * `__proto__` anywhere, or if a node, role, knob or goal is named after a property of `Object.prototype`, such as
 * `constructor`.
 *
 * Plain objects can therefore be indexed directly by those four kinds of name. Any other name needs `lookup`, which
 * ignores inherited properties.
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
