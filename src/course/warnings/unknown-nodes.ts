import type { Json } from '../../kernel/json.ts'
import { lookup } from '../../kernel/lookup.ts'
import { formatSuggestion } from '../../kernel/suggestion.ts'
import type { Lab, ProtocolConfig } from '../../lab/definition/lab.ts'
import { type DefinitionPath, LabError } from '../../lab/definition/lab-error.ts'
import type { KnobValueDefinition } from '../../lab/definition/lab-schema.ts'
import { parseStaticNodeSet } from '../../lab/definition/resolve-nodes.ts'
import { protocolsOfLabRole, resolveProtocolOption } from '../../lab/definition/resolve-roles.ts'
import type { ProtocolWithOptions } from '../../protocols/options.ts'
import { protocolsByName } from '../../protocols/registry.ts'
import { runsDeclaredIn } from './trial-runs.ts'

/** One place where a lab file sets a protocol option. */
interface OptionSetting {
  readonly roles: readonly string[]
  readonly option: string
  readonly value: Json
  readonly path: DefinitionPath
}

const configSettings = (role: string, config: ProtocolConfig | undefined, path: DefinitionPath): OptionSetting[] =>
  Object.entries(config ?? {}).map(([option, value]) => ({
    roles: [role],
    option,
    value,
    path: [...path, 'config', option],
  }))

const knobValueSettings = (lab: Lab, { roles, set }: KnobValueDefinition, path: DefinitionPath): OptionSetting[] => [
  ...Object.entries(roles ?? {}).flatMap(([role, { config }]) =>
    configSettings(role, config, [...path, 'roles', role]),
  ),
  ...Object.entries(set ?? {}).map(([text, value]) => {
    const dot = text.lastIndexOf('.')
    const target = text.slice(0, dot)
    const targetRoles = Object.hasOwn(lab.roles, target)
      ? [target]
      : parseStaticNodeSet(target, lab.names, path).flatMap(node => lab.nodes.find(({ id }) => id === node)?.role ?? [])
    return { roles: targetRoles, option: text.slice(dot + 1), value, path: [...path, 'set', text] }
  }),
]

const optionSettingsOf = (lab: Lab): readonly OptionSetting[] => {
  const { roles, nodes, knobs = {} } = lab.definition
  return [
    ...Object.entries(roles).flatMap(([role, { config }]) => configSettings(role, config, ['roles', role])),
    ...Object.entries(nodes).flatMap(([name, { role, config }]) => configSettings(role, config, ['nodes', name])),
    ...Object.entries(knobs).flatMap(([knob, { values }]) =>
      Object.entries(values).flatMap(([name, value]) => knobValueSettings(lab, value, ['knobs', knob, 'values', name])),
    ),
  ]
}

const nodesNamedBy = (
  { option, value, path }: OptionSetting,
  entries: readonly ProtocolWithOptions[],
): readonly string[] => {
  const expanded = resolveProtocolOption(option, value, entries, path)
  const texts = [expanded].flat().filter(text => typeof text === 'string')
  return entries.flatMap(({ options }) =>
    texts.flatMap(text => lookup(options.declared, option)?.extractNodeName?.(text) || []),
  )
}

/** Where messages can be sent: node ids, and the logical addresses (aliases) that the lab or its scripts define. */
const destinationsOf = (lab: Lab): readonly string[] => [
  ...new Set([
    ...lab.nodes.map(({ id }) => id),
    ...Object.keys(lab.addresses),
    ...[lab.script, ...[...lab.keys, ...runsDeclaredIn(lab)].map(({ commands = [] }) => commands)]
      .flat()
      .flatMap(({ do: command }) => (command.verb === 'address' ? command.address : [])),
  ]),
]

export const unknownNodeWarnings = (lab: Lab): readonly LabError[] => {
  const known = destinationsOf(lab)
  return optionSettingsOf(lab).flatMap(setting => {
    const entries = setting.roles.flatMap(role => protocolsOfLabRole(role, lab.definition, protocolsByName))
    return [...new Set(nodesNamedBy(setting, entries))]
      .filter(name => !known.includes(name))
      .map(
        name => new LabError(setting.path, `there is no node or address "${name}"; ${formatSuggestion(name, known)}`),
      )
  })
}
