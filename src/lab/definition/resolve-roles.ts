import type { Json } from '../../kernel/json.ts'
import { formatSuggestion } from '../../kernel/suggestion.ts'
import type { ProtocolWithOptions } from '../../protocols/options.ts'
import { expandNodeRange } from '../language/node-set.ts'
import type { LabRole, ProtocolConfig, ProtocolRegistry } from './lab.ts'
import { type DefinitionPath, LabError } from './lab-error.ts'
import type { LabDefinition } from './lab-schema.ts'

/** Looks up a protocol by name. Throws a LabError with a suggestion if there is none. */
export const requireProtocolByName = (
  name: string,
  registry: ProtocolRegistry,
  path: DefinitionPath,
): ProtocolWithOptions => {
  const entry = registry.get(name)
  if (entry !== undefined) return entry
  throw new LabError(path, `there is no protocol "${name}"; ${formatSuggestion(name, [...registry.keys()])}`)
}

/** Every protocol that a role can run: its own, and any that a knob substitutes. */
export const protocolsOfLabRole = (
  role: string,
  { roles, knobs }: LabDefinition,
  registry: ProtocolRegistry,
): readonly ProtocolWithOptions[] => {
  const values = Object.values(knobs ?? {}).flatMap(knob => Object.values(knob.values))
  const names = [roles[role], ...values.map(value => value.roles?.[role])].map(variant => variant?.protocol)
  return [...new Set(names)].flatMap(name => registry.get(name ?? '') ?? [])
}

/** Expands node ranges in a list option, such as `servers: [n1..n3]`. */
const expandRanges = (value: Json): Json =>
  Array.isArray(value)
    ? value.flatMap(item => (typeof item === 'string' ? (expandNodeRange(item) ?? item) : item))
    : value

/**
 * Validates the value of a protocol option, and returns the value with node ranges such as `n1..n3` expanded. A knob
 * can make a node run different protocols, so there may be several `protocols`. At least one of them must declare the
 * option. Each protocol that declares the option must accept the value. Throws LabError.
 */
export const resolveProtocolOption = (
  option: string,
  rawValue: Json,
  protocols: readonly ProtocolWithOptions[],
  path: DefinitionPath,
): Json => {
  const value = expandRanges(rawValue)
  const declaring = protocols.filter(({ options }) => Object.hasOwn(options.declared, option))
  if (declaring.length === 0) {
    const names = protocols.map(({ protocol }) => protocol.name).join(' and ')
    const known = protocols.flatMap(({ options }) => Object.keys(options.declared))
    throw new LabError(path, `${names} has no option "${option}"; ${formatSuggestion(option, known)}`)
  }
  for (const { options } of declaring) {
    const problem = options.validate({ [option]: value })
    if (problem !== null) throw new LabError(path, problem.message)
  }
  return value
}

/**
 * Validates the protocol options in `config`, and returns a copy with node ranges such as `n1..n3` expanded. Throws
 * LabError.
 *
 * `protocols` is a list because a knob can switch a node to another protocol. Each option must be declared by at least
 * one of the protocols, and its value must be valid for every protocol that declares the option.
 */
export const resolveProtocolConfig = (
  config: ProtocolConfig | undefined,
  protocols: readonly ProtocolWithOptions[],
  path: DefinitionPath,
): ProtocolConfig =>
  Object.fromEntries(
    Object.entries(config ?? {}).map(([option, value]) => [
      option,
      resolveProtocolOption(option, value, protocols, [...path, option]),
    ]),
  )

/**
 * Resolves a lab's roles, which are the templates for its nodes. Looks up each role's protocol and validates its
 * options. If a role has no `kind`, the role named `client` is a client and any other is a server. Throws LabError.
 */
export const resolveRoles = (
  definition: LabDefinition,
  registry: ProtocolRegistry,
): { readonly [role: string]: LabRole } =>
  Object.fromEntries(
    Object.entries(definition.roles).map(([name, role]): [string, LabRole] => {
      const entry = requireProtocolByName(role.protocol, registry, ['roles', name, 'protocol'])
      const config = resolveProtocolConfig(role.config, [entry], ['roles', name, 'config'])
      const kind = role.kind ?? (name === 'client' ? 'client' : 'server')
      return [name, { kind, protocol: entry.protocol, options: entry.options, config }]
    }),
  )
