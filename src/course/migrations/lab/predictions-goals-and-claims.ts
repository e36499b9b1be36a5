import type { Json } from '../../../kernel/json.ts'
import { migrateMisconceptions } from '../lesson/misconceptions.ts'
import { mapValues } from '../map-values.ts'
import type { MigrationLog, YamlKeyPath } from '../migration-log.ts'
import type { LegacyLabDefinition, LegacyRunDefinition } from './lab-schema.ts'
import { migrateCondition, migrateScript, parseLegacyScriptOrEmpty } from './language.ts'
import { type DroppedKnobValuesAndKeys, whyLegacyRunIsUnsupported } from './unsupported-inputs.ts'

/** Why the migration dropped each goal, prediction or claim, keyed by kind and id, as in `prediction who-wins`. */
export type DropReasons = Map<string, string>

const migrateRun = (run: LegacyRunDefinition): LegacyRunDefinition => ({ ...run, do: run.do && migrateScript(run.do) })

const optionalCondition = (condition: Json | undefined): string | undefined =>
  condition === undefined ? undefined : migrateCondition(condition)

/**
 * Returns the `fields` of the new lab file. A prediction, goal or claim that uses an unsupported knob value or key
 * binding is dropped, and listed in `dropReasons`.
 */
export const migratePredictionsGoalsAndClaims = (
  lab: LegacyLabDefinition,
  log: MigrationLog,
  unsupportedInputs: DroppedKnobValuesAndKeys,
): { fields: object; dropReasons: DropReasons } => {
  const dropReasons: DropReasons = new Map()
  const dropIfUnsupported = (
    what: string,
    path: YamlKeyPath,
    run: LegacyRunDefinition,
    ...conditions: (string | undefined)[]
  ): boolean => {
    const impliedCommands = [...conditions.join(' ').matchAll(/\bknob ([\w-]+=[\w-]+)/g)].map(
      ([, setting]) => `set(${setting})`,
    )
    const why =
      whyLegacyRunIsUnsupported(unsupportedInputs, run.knobs ?? {}, parseLegacyScriptOrEmpty(run.do ?? '')) ??
      whyLegacyRunIsUnsupported(unsupportedInputs, {}, parseLegacyScriptOrEmpty(impliedCommands.join(' ')))
    if (why === undefined) return false
    dropReasons.set(what, why)
    log.addNotice('dropped', path, `the ${what} cannot be run: ${why}`)
    return true
  }
  const variant = (run: LegacyRunDefinition, name: string, value: string): LegacyRunDefinition =>
    Object.hasOwn(lab.knobs, name)
      ? { knobs: { [name]: value } }
      : { ...run, do: run.do?.replaceAll(`$${name}`, value) }

  const predictions = log.migrateList(['predictions'], lab.predictions, ({ watch: _, ...prediction }, path) => {
    const options = prediction.options.map(option => ({
      ...option,
      truth: optionalCondition(option.truth),
      misconceptions: migrateMisconceptions(option.misconceptions ?? [], log, path),
    }))
    if (dropIfUnsupported(`prediction ${prediction.id}`, path, prediction.run, ...options.map(({ truth }) => truth)))
      return []
    return [{ ...prediction, run: migrateRun(prediction.run), options }]
  })

  const goals = log.migrateList(['goals'], lab.goals, (goal, path, to) => {
    const when = migrateCondition(goal.when)
    const run = typeof goal.solution === 'string' ? { do: goal.solution } : goal.solution
    if (dropIfUnsupported(`goal ${goal.id}`, path, { ...run, knobs: { ...goal.knobs, ...run.knobs } }, when)) return []
    const wrong = log.migrateList(
      [...path, 'wrong'],
      goal.wrong ?? [],
      (attempt, at) =>
        dropIfUnsupported(`wrong attempt at the goal ${goal.id}`, at, attempt) ? [] : [migrateRun(attempt)],
      [...to, 'wrong'],
    )
    return [{ ...goal, when, solution: migrateRun(run), wrong }]
  })

  const claims = log.migrateList(['claims'], lab.claims, ({ run, ...claim }, path) => {
    const expect = optionalCondition(claim.expect)
    if (dropIfUnsupported(`claim ${claim.id}`, path, run, expect)) return []
    const over = mapValues(run.over ?? {}, (values, name) =>
      values.filter(
        value => !dropIfUnsupported(`claim ${claim.id} with ${name}=${value}`, path, variant(run, name, value)),
      ),
    )
    if (Object.values(over).some(values => values.length === 0)) return []
    return [{ ...claim, expect, run: { ...migrateRun(run), over: mapValues(over, texts => texts.map(migrateScript)) } }]
  })

  return { fields: { predictions, goals, claims }, dropReasons }
}
