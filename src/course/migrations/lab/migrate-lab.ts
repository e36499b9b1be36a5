import { parseYamlWithSchema, type YamlFile } from '../../loading/yaml-file.ts'
import { mapValues } from '../map-values.ts'
import { MigrationLog, type MigrationNotice } from '../migration-log.ts'
import { type LegacyLabDefinition, legacyLabSchema } from './lab-schema.ts'
import { migrateCondition, migrateScript, parseLegacyScriptOrEmpty } from './language.ts'
import {
  expandNodePatterns,
  legacyNodesOf,
  migratedRoleName,
  migrateNodesKnobsAndKeys,
} from './nodes-knobs-and-keys.ts'
import { type DropReasons, migratePredictionsGoalsAndClaims } from './predictions-goals-and-claims.ts'
import type { DroppedKnobValuesAndKeys } from './unsupported-inputs.ts'

/**
 * What was lost or changed when a legacy lab was migrated. The legacy labs in `lessons/first-labs/` are stored with
 * this report, so renaming a field means changing those files.
 */
export interface LabMigrationReport {
  /** The knob values and key bindings that were dropped. */
  readonly unsupportedInputs: DroppedKnobValuesAndKeys
  /** Tells the lab's author what was dropped or changed. Unrelated to a trace's notes. */
  readonly notes: readonly MigrationNotice[]
}

/** The YAML of a lab in the current format, after any migration. */
export interface UnvalidatedLab {
  /** The lab's YAML. Even after a migration, `locate` returns lines of the file as its author wrote it. */
  readonly yaml: YamlFile
  /** Absent if the lab was already in the current format. */
  readonly migration?: LabMigrationReport
}

/**
 * A migrated lab. It also holds the original lab (`legacyLab`), whose goals and predictions are needed to migrate the
 * lesson's pages.
 */
export interface MigratedLab extends UnvalidatedLab {
  readonly migration: LabMigrationReport
  readonly legacyLab: LegacyLabDefinition
  /** The goals, predictions and claims that were dropped because they need a removed feature. */
  readonly dropReasons: DropReasons
}

/**
 * Migrates the `network` section of a legacy lab file. Its `places` (named sets of nodes) become `groups`. Each
 * `between` entry, which links two places, becomes a `links` entry that lists the nodes of both.
 */
const migrateNetwork = (lab: LegacyLabDefinition, log: MigrationLog): object => {
  const { places, between = {}, links = {}, ...network } = lab.network ?? {}
  if (places === undefined) return {}
  const nodesByPlace = mapValues(places, expandNodePatterns)
  const placed = Object.values(nodesByPlace).flat()
  const clientsNextTo = (nodeIds: readonly string[]): readonly string[] =>
    legacyNodesOf(lab).flatMap(({ id, at = '' }) => (nodeIds.includes(at) ? id : []))
  // The nodes that replace each place's name in the new `links`. If `eu` has n1, n2 and alice (`at: n1`), alice is left
  // out. She inherits n1's links anyway, and a link from `eu` to `eu` would override her fast `local` link to n1.
  const endpoints = new Map(
    Object.entries(nodesByPlace).map(([place, ids]) => [place, ids.filter(id => !clientsNextTo(ids).includes(id))]),
  )
  const mergedLinks = new Map<string, object>()
  for (const [pair, link] of Object.entries(between)) {
    const name = pair.replace(/[\w-]+/g, place => endpoints.get(place)?.join(',') ?? place)
    log.recordMove(['network', 'between', pair], ['network', 'links', name])
    mergedLinks.set(name, link)
  }
  for (const [name, link] of Object.entries(links)) mergedLinks.set(name, { ...mergedLinks.get(name), ...link })
  const groups = mapValues(nodesByPlace, (nodeIds, place) => {
    log.recordMove(['network', 'places', place], ['groups', place])
    return [...nodeIds, ...clientsNextTo(nodeIds).filter(id => !placed.includes(id))]
  })
  return { network: { ...network, links: Object.fromEntries(mergedLinks) }, groups: { ...groups, ...lab.groups } }
}

/**
 * Builds the `cards` templates that reproduce the legacy cards. A card gets a line for each data key that the lab uses,
 * and a line for each fact that `show` lists for the node's role.
 *
 * A current card prints "no x" if the key or fact x is missing, where a legacy card hid the line. So the lab's text
 * replacements (`words`) turn "no x" into ''.
 */
const migrateCards = (lab: LegacyLabDefinition): object => {
  const scripts = [
    lab.script ?? '',
    ...Object.values(lab.keys ?? {}).map(key => (typeof key === 'string' ? key : key.do)),
  ]
  const keys = new Set([
    ...scripts
      .flatMap(parseLegacyScriptOrEmpty)
      .flatMap(({ do: command }) => (command.verb === 'request' ? command.key : [])),
    ...Object.values(lab.workloads ?? {}).flatMap(load => load.keys),
  ])
  const values = [...keys].map(key => `${key} = {${key}}`)
  const factsByRole = Object.entries(lab.show).filter(
    ([role]) => Object.hasOwn(lab.roles, role) && (lab.roles[role]?.kind ?? role) !== 'client',
  )
  const cards = factsByRole.map(([role, facts]) => [
    migratedRoleName(lab, role),
    [...values, ...facts.map(fact => `${fact} {${fact}}`), '{role}'],
  ])
  const optional = factsByRole.flatMap(([, facts]) => [...keys, ...facts])
  return { cards: Object.fromEntries(cards), words: Object.fromEntries(optional.map(name => [`no ${name}`, ''])) }
}

const meterBars = (measure: string, max: unknown): readonly object[] => [
  { say: 'now', measure },
  { say: 'full scale', value: max },
]

/** Migrates the charts of a legacy lab file. Its `meter`, `gauges` and `series` charts all become bar charts. */
const migrateCharts = (lab: LegacyLabDefinition, log: MigrationLog): readonly object[] =>
  log.migrateList(['charts'], lab.charts, ({ scale, meter, most, series, gauges, ...chart }, path): object[] => {
    if (scale === 'log' || series)
      log.addNotice('display-changed', path, `the chart "${chart.title}" is drawn as plain bars`)
    if (gauges)
      return gauges.map(gauge => ({
        title: `${chart.title}: ${gauge.say}`,
        unit: gauge.unit,
        bars: meterBars(gauge.measure, gauge.most),
      }))
    if (meter) return [{ ...chart, bars: meterBars(meter, most) }]
    return [series ? { ...chart, bars: [{ say: 'so far', measure: series }] } : chart]
  })

const migratePrices = ({ prices }: LegacyLabDefinition, log: MigrationLog): object | undefined => {
  if (prices === undefined) return undefined
  log.recordMove(['prices', 'of'], ['prices'])
  const list = Object.values(prices.of).map(({ say, usd, per }) => `${say}, USD ${usd} per ${per}`)
  log.addNotice('display-changed', ['prices'], `prices as of ${prices.asOf} (${prices.source}): ${list.join('; ')}`)
  return mapValues(prices.of, ({ say: _, ...price }) => price)
}

/** Migrates a lab file from the legacy format. Throws ContentError if it is not a valid legacy file. */
export const migrateLab = (original: YamlFile): MigratedLab => {
  const lab = parseYamlWithSchema(original, legacyLabSchema)
  const log = new MigrationLog(original)
  const { id: _id, views: _views, factsFirst: _factsFirst, show: _show, lamps, ...rest } = lab
  for (const [at, { say, out }] of lamps.entries())
    log.addNotice(
      'display-changed',
      ['lamps', at],
      `the lamp "${say}" is not drawn; it goes out on: ${migrateCondition(out)}`,
    )
  if (lab.cards.length > 0)
    log.addNotice('display-changed', ['cards'], `clients (${lab.cards.join(', ')}) are drawn without cards`)
  const { fields, unsupportedInputs } = migrateNodesKnobsAndKeys(lab, log)
  const tasks = migratePredictionsGoalsAndClaims(lab, log, unsupportedInputs)
  const yaml = log.toMigratedFile({
    ...rest,
    ...fields,
    ...tasks.fields,
    ...migrateNetwork(lab, log),
    ...migrateCards(lab),
    // The current format does not allow 0, so use the simulator's shortest time, one microsecond.
    settlingMs: lab.settlingMs === 0 ? 0.001 : lab.settlingMs,
    script: lab.script && migrateScript(lab.script),
    charts: migrateCharts(lab, log),
    prices: migratePrices(lab, log),
  })
  return {
    yaml,
    migration: { unsupportedInputs, notes: log.notices },
    legacyLab: lab,
    dropReasons: tasks.dropReasons,
  }
}
