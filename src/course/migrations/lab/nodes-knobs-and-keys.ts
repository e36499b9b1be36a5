import type { Json } from '../../../kernel/json.ts'
import type { ProtocolConfig } from '../../../lab/definition/lab.ts'
import { expandNodeRange } from '../../../lab/language/node-set.ts'
import { mapValues } from '../map-values.ts'
import type { MigrationLog, YamlKeyPath } from '../migration-log.ts'
import type { LegacyKnobOverrides, LegacyLabDefinition } from './lab-schema.ts'
import { migrateScript, parseLegacyScriptOrEmpty } from './language.ts'
import { migrateApiProtocolFieldLists, migrateOption, REMOVED_PROTOCOLS } from './options.ts'
import { type DroppedKnobValuesAndKeys, removedFeatureMessage } from './unsupported-inputs.ts'

/**
 * The stand-in for a removed protocol. A node that ran a removed protocol has to stay in the lab, because commands may
 * still name it. The node runs a name registry instead, which does nothing because nobody queries it.
 */
const IDLE_PROTOCOL = 'name-registry'

interface Context {
  readonly lab: LegacyLabDefinition
  readonly log: MigrationLog
  /**
   * Called when the YAML at `path` needs a removed feature. It throws if the lab cannot start without the feature. If
   * only a knob value other than the initial value needs the feature, it drops that knob value instead.
   */
  readonly onRemovedFeature: (path: YamlKeyPath, feature: string) => void
}

/** Expands a lab file's lists and ranges of nodes, such as `alice, n1..n3`, into single node ids. */
export const expandNodePatterns = (patterns: readonly string[]): readonly string[] =>
  patterns.flatMap(pattern => pattern.split(/\s*,\s*/)).flatMap(name => expandNodeRange(name) ?? name)

/** The nodes of a legacy lab, with ranges such as `n1..n3` expanded. */
export const legacyNodesOf = (
  lab: LegacyLabDefinition,
): readonly (LegacyLabDefinition['nodes'][string] & { readonly id: string })[] =>
  Object.entries(lab.nodes).flatMap(([pattern, node]) => expandNodePatterns([pattern]).map(id => ({ ...node, id })))

/**
 * The name that an entry of `roles` (a configuration shared by several nodes) gets in the migrated lab. A role with the
 * same name as a node gets the suffix `-role`. Otherwise `NAME.option` under a knob's `set` could mean either the role
 * or the node.
 */
export const migratedRoleName = (lab: LegacyLabDefinition, role: string): string =>
  Object.hasOwn(lab.roles, role) && legacyNodesOf(lab).some(({ id }) => id === role) ? `${role}-role` : role

const knobOverridesOf = (lab: LegacyLabDefinition): readonly LegacyKnobOverrides[] =>
  Object.values(lab.knobs).flatMap(knob => Object.values(knob.values))

const protocolsOf = (lab: LegacyLabDefinition, role: string): readonly string[] =>
  [lab, ...knobOverridesOf(lab)].flatMap(({ roles }) => roles?.[role]?.protocol ?? [])

const migrateConfig = (
  { lab, log, onRemovedFeature }: Context,
  role: string,
  { protocol, config }: { readonly protocol?: string | undefined; readonly config?: ProtocolConfig | undefined },
  path: YamlKeyPath,
): ProtocolConfig | undefined => {
  if (config === undefined) return undefined
  const names = protocol === undefined ? protocolsOf(lab, role) : [protocol]
  const base = lab.roles[role]?.config ?? {}
  const directory = legacyNodesOf(lab).find(({ id }) => id === (config.directory ?? base.directory))
  if ((config.finds ?? base.finds) === 'asks' && lab.roles[directory?.role ?? '']?.protocol === 'resolver')
    onRemovedFeature(path, 'the protocol resolver')
  const options = Object.entries(names.includes('api') ? migrateApiProtocolFieldLists(config, base) : config)
  return Object.fromEntries(
    options.flatMap(([option, value]) => {
      const { entry, missingFeature, behaviourChange } = migrateOption(names, option, value)
      if (missingFeature) onRemovedFeature([...path, 'config', option], missingFeature)
      if (behaviourChange) log.addNotice('behaviour-changed', [...path, 'config', option], behaviourChange)
      return entry ? [entry] : []
    }),
  )
}

/**
 * The result omits nodes that run `resolver`. That protocol was removed too, but matters only if another node queries
 * it, which `migrateConfig` reports.
 */
const nodesWithRemovedProtocol = (lab: LegacyLabDefinition): readonly { id: string; role: string; feature: string }[] =>
  legacyNodesOf(lab).flatMap(({ id, role }) => {
    const protocol = lab.roles[role]?.protocol ?? ''
    const isRemoved = REMOVED_PROTOCOLS.includes(protocol) && protocol !== 'resolver'
    return isRemoved ? { id, role, feature: `the protocol ${protocol}` } : []
  })

const leavesOut = (overrides: LegacyKnobOverrides | undefined, id: string): boolean =>
  expandNodePatterns(overrides?.without ?? []).includes(id)

const initialOf = (knob: LegacyLabDefinition['knobs'][string]): string =>
  knob.initial ?? Object.keys(knob.values)[0] ?? ''

const migrateKnobOverrides = (
  context: Context,
  { roles = {}, nodes = {}, ...rest }: LegacyKnobOverrides,
  path: YamlKeyPath,
): object => {
  const { lab, log, onRemovedFeature } = context
  const set: [string, Json][] = []
  const replaced: [string, object][] = []
  const setAll = (target: string, config: ProtocolConfig | undefined, from: YamlKeyPath): void => {
    for (const [option, value] of Object.entries(config ?? {})) {
      set.push([`${target}.${option}`, value])
      log.recordMove([...from, 'config', option], [...path, 'set', `${target}.${option}`])
    }
  }
  for (const [role, change] of Object.entries(roles)) {
    const from = [...path, 'roles', role]
    const config = migrateConfig(context, role, change, from)
    if (change.protocol === undefined) setAll(migratedRoleName(lab, role), config, from)
    else if (REMOVED_PROTOCOLS.includes(change.protocol)) onRemovedFeature(from, `the protocol ${change.protocol}`)
    else replaced.push([migratedRoleName(lab, role), { ...change, config }])
  }
  for (const [pattern, change] of Object.entries(nodes)) {
    const from = [...path, 'nodes', pattern]
    const role = legacyNodesOf(lab).find(({ id }) => expandNodePatterns([pattern]).includes(id))?.role ?? ''
    setAll(pattern, migrateConfig(context, role, change, from), from)
  }
  return {
    ...rest,
    ...(set.length > 0 && { set: Object.fromEntries(set) }),
    ...(replaced.length > 0 && { roles: Object.fromEntries(replaced) }),
  }
}

/**
 * Migrates the knobs, and drops each knob value that needs a removed feature. The feature is recorded in
 * `removedFeatureByInput` under `knob=value`. Throws ContentError if a knob's initial value would have to be dropped.
 */
const migrateKnobs = (context: Context, removedFeatureByInput: Record<string, string>): object =>
  mapValues(context.lab.knobs, (knob, name) => ({
    ...knob,
    values: mapValues(knob.values, (overrides, value) => {
      const path = ['knobs', name, 'values', value]
      const setting = `${name}=${value}`
      const onRemovedFeature: Context['onRemovedFeature'] = (at, feature) => {
        if (value === initialOf(knob)) context.onRemovedFeature(at, feature)
        if (!removedFeatureByInput[setting])
          context.log.addNotice('dropped', at, removedFeatureMessage(`the switch ${setting}`, feature))
        removedFeatureByInput[setting] ??= feature
      }
      for (const { id, feature } of nodesWithRemovedProtocol(context.lab))
        if (leavesOut(knob.values[initialOf(knob)], id) && !leavesOut(overrides, id)) onRemovedFeature(path, feature)
      const migrated = migrateKnobOverrides({ ...context, onRemovedFeature }, overrides, path)
      return removedFeatureByInput[setting] ? undefined : migrated
    }),
  }))

/**
 * Migrates the key bindings, and drops each binding whose script selects a dropped knob value.
 *
 * `removedFeatureByInput` says which removed feature each dropped input needed. An input is something that a learner
 * can choose: a knob value (`pool=kept`) or a key (`k`). This function reads the knob values and adds the keys.
 */
const migrateKeyBindings = ({ lab, log }: Context, removedFeatureByInput: Record<string, string>): object =>
  mapValues(lab.keys ?? {}, (key, letter) => {
    const text = migrateScript(typeof key === 'string' ? key : key.do)
    const [feature] = parseLegacyScriptOrEmpty(text).flatMap(({ do: command }) =>
      command.verb === 'set' ? (removedFeatureByInput[`${command.knob}=${command.value}`] ?? []) : [],
    )
    if (feature === undefined) return typeof key === 'string' ? text : { ...key, do: text }
    removedFeatureByInput[letter] = feature
    log.addNotice('dropped', ['keys', letter], removedFeatureMessage(`the key ${letter}`, feature))
    return undefined
  })

const migrateRoles = (context: Context): object =>
  Object.fromEntries(
    Object.entries(context.lab.roles).map(([role, definition]) => {
      const name = migratedRoleName(context.lab, role)
      context.log.recordMove(['roles', role], ['roles', name])
      const kind = definition.kind ?? (role === 'client' && name !== role ? 'client' : undefined)
      const protocol = REMOVED_PROTOCOLS.includes(definition.protocol) ? IDLE_PROTOCOL : definition.protocol
      return [name, { protocol, kind, config: migrateConfig(context, role, definition, ['roles', role]) }]
    }),
  )

/**
 * Migrates a lab's nodes, roles, knobs and keyboard bindings, and returns them as `fields` of the new lab file. Knob
 * values and bindings that rely on a removed feature are dropped, and listed in `unsupportedInputs`. Throws
 * ContentError if the lab cannot even start without a removed feature.
 */
export const migrateNodesKnobsAndKeys = (
  lab: LegacyLabDefinition,
  log: MigrationLog,
): { fields: object; unsupportedInputs: DroppedKnobValuesAndKeys } => {
  const onRemovedFeature: Context['onRemovedFeature'] = (path, feature) => {
    throw log.error(
      path,
      `${removedFeatureMessage('this lab', feature)}; remove it, or see docs/protocols.md for what is available`,
    )
  }
  const context = { lab, log, onRemovedFeature }
  for (const { id, role, feature } of nodesWithRemovedProtocol(lab))
    if (!Object.values(lab.knobs).some(knob => leavesOut(knob.values[initialOf(knob)], id)))
      onRemovedFeature(['roles', role, 'protocol'], feature)
  const removedFeatureByInput: Record<string, string> = {}
  const fields = {
    nodes: mapValues(lab.nodes, (node, pattern) => ({
      ...node,
      role: migratedRoleName(lab, node.role),
      config: migrateConfig(context, node.role, node, ['nodes', pattern]),
    })),
    roles: migrateRoles(context),
    knobs: migrateKnobs(context, removedFeatureByInput),
    keys: migrateKeyBindings(context, removedFeatureByInput),
  }
  const originalKnobs = Object.entries(lab.knobs)
    .map(([name, knob]) => ({ name, key: knob.key, initial: initialOf(knob), values: Object.keys(knob.values) }))
    .filter(({ name, values }) => values.some(value => removedFeatureByInput[`${name}=${value}`]))
  return { fields, unsupportedInputs: { removedFeatureByInput, originalKnobs } }
}
