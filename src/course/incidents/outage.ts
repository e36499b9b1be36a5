import type { NodeId } from '../../kernel/ids.ts'
import { parseScript } from '../../lab/language/script-text.ts'
import { addCommand } from '../../lab/run/run-commands.ts'
import { copyRun, type RunState } from '../../lab/run/run-state.ts'
import { RunView } from '../../lab/run/run-view.ts'
import { advanceRun, idleRunUntil } from '../../lab/run/scheduler.ts'
import { startRun } from '../../lab/run/start-run.ts'
import { labOf } from '../loading/lab-runner.ts'
import type { Incident } from './incident.ts'
import { REMEDIES, type RemedyName, type ShopChange, shopLab, substituteDb } from './shop.ts'
import { type CustomerRequest, completedRequestsOf, type TelemetryEntry, telemetryOf } from './telemetry.ts'

/**
 * The length of a round, in simulated time. The shop runs for one round before the alert, and for another after each
 * remedy or mitigation.
 */
export const OUTAGE_ROUND_MS = 14_000
/** The window at the end of a round (`OUTAGE_ROUND_MS`) over which metrics are computed and recovery is judged. */
export const METRICS_WINDOW_MS = 6000

/**
 * The state of an incident that is being played: the shop's run so far, what can be observed of it, and what the
 * learner has changed.
 */
export interface Outage {
  readonly incident: Incident
  readonly run: RunState
  readonly nowMs: number
  /** Everything that the machines have logged so far. */
  readonly entries: readonly TelemetryEntry[]
  /** The customer requests that have completed so far. */
  readonly requests: readonly CustomerRequest[]
  /** The known changes to the shop, including the learner's. */
  readonly changes: readonly { readonly atMs: number; readonly say: string }[]
  /** The remedies in force, of those that have an `undo`. Choosing one of them again undoes it. */
  readonly activeRemedies: readonly RemedyName[]
  /** The db that is out of rotation, so that `web` sends it no requests; null if there is none. */
  readonly drained: string | null
}

/** Schedules every command of a script for `ms`: `crash(db1)` becomes `crash(db1)@500`. */
const scheduleAt = (commands: string, ms: number): string => commands.replaceAll(')', `)@${ms}`)

/** The commands that repeat every `everyMs` during the round that starts at `fromMs`. */
const periodicCommands = (
  fromMs: number,
  everyMs: number,
  commands: (ms: number, count: number) => string,
): string[] => {
  const first = Math.floor(fromMs / everyMs) + 1
  const length = Math.floor((fromMs + OUTAGE_ROUND_MS) / everyMs) + 1 - first
  return Array.from({ length }, (_, index) => commands((first + index) * everyMs, first + index))
}

/**
 * The cart requests, which repeat in this order. The cycle has five steps so that, with three or four dbs, every db
 * gets every step in turn and no fault goes unnoticed by luck.
 */
const VISITS = [
  'write(shopper ann)',
  'read(shopper ann)',
  'write(shopper ben)',
  'read(shopper ben)',
  'read(shopper ann)',
]

const roundCommands = (
  { cartIntervalMs, paymentIntervalMs, cause, faultStartMs }: Incident,
  fromMs: number,
): readonly string[] => [
  ...periodicCommands(fromMs, cartIntervalMs, (ms, count) => scheduleAt(VISITS[count % VISITS.length] ?? '', ms)),
  ...periodicCommands(fromMs, paymentIntervalMs, ms => scheduleAt('add(buyer paid 30)', ms)),
  // An intermittent fault strikes for 550 ms every two seconds.
  ...periodicCommands(fromMs, 2000, ms =>
    cause.ends === undefined || ms < faultStartMs
      ? ''
      : `${scheduleAt(cause.do, ms)} ${scheduleAt(cause.ends, ms + 550)}`,
  ),
]

/** Runs the shop for one more round. */
const runRound = (outage: Outage, commands: readonly string[]): Outage => {
  const run = copyRun(outage.run)
  const nowMs = outage.nowMs + OUTAGE_ROUND_MS
  const script = [...commands, ...roundCommands(outage.incident, outage.nowMs)].join(' ')
  for (const command of parseScript(script, run.setup.lab.names)) addCommand(run, command)
  const entries = [...outage.entries]
  const inboxIds = new Set<string>()
  for (let event = advanceRun(run, nowMs * 1000); event !== undefined; event = advanceRun(run, nowMs * 1000))
    if (event !== null) entries.push(...telemetryOf(event, run.world, inboxIds))
  idleRunUntil(run, nowMs * 1000)
  return { ...outage, run, nowMs, entries, requests: completedRequestsOf(new RunView(run).history, entries) }
}

/**
 * Runs an incident's first round, in which the false leads happen and the fault strikes. The alert comes at its end.
 */
export const startOutage = (incident: Incident): Outage => {
  const { seed, cause, db, dbs, faultStartMs, falseLeads } = incident
  const run = startRun(labOf(shopLab(dbs)), { seed, untilUs: null }, { findings: [], judging: false })
  const causeChanges = cause.changeLogEntry === undefined ? [] : [{ atMs: faultStartMs, say: cause.changeLogEntry }]
  const changes = [...falseLeads, ...causeChanges].sort((a, b) => a.atMs - b.atMs)
  return runRound({ incident, run, nowMs: 0, entries: [], requests: [], changes, activeRemedies: [], drained: null }, [
    ...falseLeads.map(lead => scheduleAt(lead.do, lead.atMs)),
    // An intermittent fault is scheduled by `roundCommands` instead.
    cause.ends === undefined ? scheduleAt(substituteDb(cause.do, db, dbs), faultStartMs) : '',
  ])
}

const applyChanges = (outage: Outage, applied: readonly ShopChange[]): Outage => {
  const { nowMs } = outage
  const changes = [...outage.changes, ...applied.map(({ say }) => ({ atMs: nowMs, say: `You: ${say}` }))]
  return runRound(
    { ...outage, changes },
    applied.map(change => scheduleAt(change.do, nowMs + 1)),
  )
}

const undrainChanges = ({ drained }: Outage): readonly ShopChange[] =>
  drained === null ? [] : [{ say: `Put ${drained} back into rotation`, do: 'set(drained=none)' }]

/** The change that choosing this remedy makes. Choosing an active remedy again undoes it. */
export const changeForRemedy = ({ activeRemedies }: Outage, name: RemedyName): ShopChange => {
  const remedy: ShopChange = REMEDIES[name]
  return (activeRemedies.includes(name) && remedy.undo) || remedy
}

/**
 * Applies a remedy, or undoes it if it is active, and runs another round with every db in rotation, which shows whether
 * the cause is gone. `db` is the db to apply it to, if it needs one.
 */
export const applyRemedy = (outage: Outage, name: RemedyName, db: string): Outage => {
  const remedy = changeForRemedy(outage, name)
  const behindMs = -(outage.run.world.nodes[db as NodeId]?.clock.offsetUs ?? 0) / 1000
  const commands = substituteDb(remedy.do, db, outage.incident.dbs).replace('$behind', String(behindMs))
  const activeRemedies = remedy.undo
    ? [...outage.activeRemedies, name]
    : outage.activeRemedies.filter(active => active !== name)
  return applyChanges({ ...outage, activeRemedies, drained: null }, [
    ...undrainChanges(outage),
    { say: substituteDb(remedy.say, db), do: commands },
  ])
}

/**
 * A mitigation: a change that may relieve the symptoms, and needs no diagnosis. `drains` is the db that it takes out of
 * rotation.
 */
type FirstAid = ShopChange & { readonly drains?: string }

/**
 * The mitigations that the learner can try without knowing the cause: take a db out of rotation, or roll back a recent
 * change.
 */
export const firstAidOptions = ({ incident, changes }: Outage): readonly FirstAid[] => [
  ...incident.dbs.map(db => ({ say: `Take ${db} out of rotation`, do: `set(drained=${db})`, drains: db })),
  ...incident.falseLeads
    .flatMap(({ undo }) => undo ?? [])
    .filter(undo => !changes.some(({ say }) => say.endsWith(undo.say))),
]

/**
 * Applies a mitigation and runs another round. At most one db is out of rotation, so draining another puts the previous
 * one back.
 */
export const applyFirstAid = (outage: Outage, aid: FirstAid): Outage => {
  const drained = aid.drains ?? outage.drained
  return applyChanges({ ...outage, drained }, drained === outage.drained ? [aid] : [...undrainChanges(outage), aid])
}

/** The items from the last `METRICS_WINDOW_MS` before `nowMs`. */
export const inMetricsWindow = <T extends { readonly atMs: number }>(list: readonly T[], nowMs: number): readonly T[] =>
  list.filter(({ atMs }) => atMs > nowMs - METRICS_WINDOW_MS && atMs <= nowMs)

/**
 * Whether no customer request that completed in the last `METRICS_WINDOW_MS` went wrong. The machines' own metrics do
 * not count.
 */
export const hasRecovered = ({ requests, nowMs }: Outage): boolean =>
  inMetricsWindow(requests, nowMs).every(({ symptoms }) => symptoms.length === 0)
