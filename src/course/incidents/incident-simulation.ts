import type { NodeId } from '../../kernel/ids.ts'
import { parseScript } from '../../lab/language/script-text.ts'
import { scheduleCommand } from '../../lab/run/run-commands.ts'
import { copyRun, type RunState } from '../../lab/run/run-state.ts'
import { RunView } from '../../lab/run/run-view.ts'
import { advanceClockAndEndIfDue, advanceRunByOneEvent } from '../../lab/run/scheduler.ts'
import { startRun } from '../../lab/run/start-run.ts'
import { resolveLabWithBuiltIns } from '../loading/lab-evaluator.ts'
import type { Incident } from './incident.ts'
import {
  createShopLabDefinition,
  fillDbPlaceholders,
  fillDbPlaceholdersInAction,
  type OperatorAction,
  REMEDIES,
  type RemedyName,
} from './shop.ts'
import {
  type CompletedCustomerRequest,
  completedRequestsOf,
  TelemetryCollector,
  type TelemetryEntry,
} from './telemetry.ts'

/**
 * The length of a round, the stretch of time that is simulated at once. One round is simulated before the learner is
 * alerted, and another after each of the learner's actions.
 */
export const INCIDENT_ROUND_MS = 14_000
/** The length of the sliding window over which metrics are computed and recovery is judged. */
export const METRICS_WINDOW_MS = 6000

/**
 * An incident that is being played: the run of the simulated online shop so far, what can be observed of it, and what
 * the learner has changed.
 */
export interface IncidentSimulation {
  readonly incident: Incident
  readonly run: RunState
  readonly nowMs: number
  /** Everything that the machines have logged so far. */
  readonly telemetry: readonly TelemetryEntry[]
  readonly requests: readonly CompletedCustomerRequest[]
  /** The entries of the table "Recent changes": the actions of colleagues, and those of the learner. */
  readonly changeLog: readonly { readonly atMs: number; readonly description: string }[]
  /**
   * The remedies (fixes for a root cause) that are in force and can be undone. Choosing such a remedy again undoes it.
   */
  readonly activeRemedies: readonly RemedyName[]
  /** The db that is out of rotation, so that `web` sends it no requests; null if there is none. */
  readonly drainedDb: string | null
}

/** Schedules every command of a script for `ms`: `crash(db1)` becomes `crash(db1)@500`. */
const scheduleAt = (commands: string, ms: number): string => commands.replaceAll(')', `)@${ms}`)

/**
 * Builds commands that recur every `everyMs`, for the `INCIDENT_ROUND_MS` that follow `fromMs`. `commands` is called
 * for each multiple `ms` of `everyMs` in that span, with `count` equal to `ms / everyMs`.
 */
const periodicCommands = (
  fromMs: number,
  everyMs: number,
  commands: (ms: number, count: number) => string,
): string[] => {
  const first = Math.floor(fromMs / everyMs) + 1
  const length = Math.floor((fromMs + INCIDENT_ROUND_MS) / everyMs) + 1 - first
  return Array.from({ length }, (_, index) => commands((first + index) * everyMs, first + index))
}

/**
 * The cart requests, which repeat in this order and go to the dbs round-robin. There are five, which is coprime with
 * the number of dbs (three or four). So every db gets each of the five in turn, and no fault goes unnoticed by luck.
 */
const CART_REQUESTS = [
  'write(shopper ann)',
  'read(shopper ann)',
  'write(shopper ben)',
  'read(shopper ben)',
  'read(shopper ann)',
]

const INTERMITTENT_FAULT_PERIOD_MS = 2000
const INTERMITTENT_FAULT_DURATION_MS = 550

const recurringCommands = (
  { cartIntervalMs, paymentIntervalMs, cause, faultStartMs, affectedDb, dbs }: Incident,
  fromMs: number,
): readonly string[] => [
  ...periodicCommands(fromMs, cartIntervalMs, (ms, count) =>
    scheduleAt(CART_REQUESTS[count % CART_REQUESTS.length] ?? '', ms),
  ),
  ...periodicCommands(fromMs, paymentIntervalMs, ms => scheduleAt('add(buyer paid 30)', ms)),
  ...periodicCommands(fromMs, INTERMITTENT_FAULT_PERIOD_MS, ms =>
    cause.intermittentEndScript === undefined || ms < faultStartMs
      ? ''
      : `${scheduleAt(cause.faultScript, ms)} ${scheduleAt(cause.intermittentEndScript, ms + INTERMITTENT_FAULT_DURATION_MS)}`,
  ).map(script => fillDbPlaceholders(script, affectedDb, dbs)),
]

/** Adds the commands to the run, and simulates the next `INCIDENT_ROUND_MS`. */
const simulateRound = (simulation: IncidentSimulation, commands: readonly string[]): IncidentSimulation => {
  const run = copyRun(simulation.run)
  const nowMs = simulation.nowMs + INCIDENT_ROUND_MS
  const script = [...commands, ...recurringCommands(simulation.incident, simulation.nowMs)].join(' ')
  for (const command of parseScript(script, run.constants.lab.names)) scheduleCommand(run, command)
  const collector = new TelemetryCollector()
  for (
    let event = advanceRunByOneEvent(run, nowMs * 1000);
    event !== undefined;
    event = advanceRunByOneEvent(run, nowMs * 1000)
  )
    collector.record(event, run.world)
  advanceClockAndEndIfDue(run, nowMs * 1000)
  const telemetry = [...simulation.telemetry, ...collector.entries]
  return { ...simulation, run, nowMs, telemetry, requests: completedRequestsOf(new RunView(run).history, telemetry) }
}

/**
 * Simulates an incident up to the moment at which the learner is alerted. By then some harmless changes have been made,
 * as false leads, and the fault has struck.
 */
export const startIncidentSimulation = (incident: Incident): IncidentSimulation => {
  const { seed, cause, affectedDb, dbs, faultStartMs, falseLeads } = incident
  const run = startRun(
    resolveLabWithBuiltIns(createShopLabDefinition(dbs)),
    { seed, untilUs: null },
    { findings: [], tracksGoalsAndLinearizability: false },
  )
  const causeChanges =
    cause.changeLogEntry === undefined ? [] : [{ atMs: faultStartMs, description: cause.changeLogEntry }]
  const changeLog = [...falseLeads, ...causeChanges].sort((a, b) => a.atMs - b.atMs)
  return simulateRound(
    { incident, run, nowMs: 0, telemetry: [], requests: [], changeLog, activeRemedies: [], drainedDb: null },
    [
      ...falseLeads.map(lead => scheduleAt(lead.script, lead.atMs)),
      // A lasting fault is injected once, here. An intermittent fault is injected repeatedly, by `recurringCommands`.
      cause.intermittentEndScript === undefined
        ? scheduleAt(fillDbPlaceholders(cause.faultScript, affectedDb, dbs), faultStartMs)
        : '',
    ],
  )
}

const changeLogEntryOf = ({ description }: OperatorAction): string => `You: ${description}`

const applyActions = (simulation: IncidentSimulation, applied: readonly OperatorAction[]): IncidentSimulation => {
  const { nowMs } = simulation
  const changeLog = [
    ...simulation.changeLog,
    ...applied.map(action => ({ atMs: nowMs, description: changeLogEntryOf(action) })),
  ]
  return simulateRound(
    { ...simulation, changeLog },
    applied.map(change => scheduleAt(change.script, nowMs + 1)),
  )
}

const undrainActions = ({ drainedDb }: IncidentSimulation): readonly OperatorAction[] =>
  drainedDb === null ? [] : [{ description: `Put ${drainedDb} back into rotation`, script: 'set(drained=none)' }]

/**
 * The action to take when the learner chooses this remedy. It is the remedy itself, or the remedy's `undo` if the
 * remedy is already in force.
 */
export const actionForRemedy = ({ activeRemedies }: IncidentSimulation, name: RemedyName): OperatorAction => {
  const remedy: OperatorAction = REMEDIES[name]
  return (activeRemedies.includes(name) && remedy.undo) || remedy
}

/**
 * Applies a remedy, or undoes it if it is in force, and simulates another `INCIDENT_ROUND_MS`. A remedy is meant to fix
 * the root cause, whereas a mitigation (`applyMitigation`) only relieves symptoms.
 *
 * A drained db is first put back into rotation, because its absence could hide that the fault remains. `db` matters
 * only if `remedyTargetsOneDb`.
 */
export const applyOrUndoRemedy = (simulation: IncidentSimulation, name: RemedyName, db: string): IncidentSimulation => {
  const action = fillDbPlaceholdersInAction(actionForRemedy(simulation, name), db, simulation.incident.dbs)
  const clockBehindMs = -(simulation.run.world.nodes[db as NodeId]?.clock.offsetUs ?? 0) / 1000
  const canBeUndoneLater = action.undo !== undefined
  const activeRemedies = canBeUndoneLater
    ? [...simulation.activeRemedies, name]
    : simulation.activeRemedies.filter(active => active !== name)
  return applyActions({ ...simulation, activeRemedies, drainedDb: null }, [
    ...undrainActions(simulation),
    { ...action, script: action.script.replace('$behind', String(clockBehindMs)) },
  ])
}

/**
 * An operator's action that may relieve symptoms without a diagnosis. `drains` names the db that the action takes out
 * of rotation, if any.
 */
type Mitigation = OperatorAction & { readonly drains?: string }

/**
 * What the learner can try without knowing the cause: take a db out of rotation, or undo a false lead that is still in
 * effect.
 *
 * A missing undo does not give the cause away. The only change that can be the cause is the daily backup, and its
 * harmless twin in `FALSE_LEADS` has no undo either.
 */
export const availableMitigations = ({ incident, changeLog }: IncidentSimulation): readonly Mitigation[] => {
  const wasApplied = (action: OperatorAction): boolean =>
    changeLog.some(({ description }) => description === changeLogEntryOf(action))
  return [
    ...incident.dbs.map(db => ({
      description: `Take ${db} out of rotation`,
      script: `set(drained=${db})`,
      drains: db,
    })),
    ...incident.falseLeads.flatMap(({ undo }) => (undo === undefined || wasApplied(undo) ? [] : undo)),
  ]
}

/**
 * Applies a mitigation, which unlike a remedy needs no diagnosis, and simulates another `INCIDENT_ROUND_MS`. Only one
 * db can be out of rotation, so draining a second puts the first back.
 */
export const applyMitigation = (simulation: IncidentSimulation, mitigation: Mitigation): IncidentSimulation => {
  const drainedDb = mitigation.drains ?? simulation.drainedDb
  return applyActions(
    { ...simulation, drainedDb },
    drainedDb === simulation.drainedDb ? [mitigation] : [...undrainActions(simulation), mitigation],
  )
}

/** The items from the last `METRICS_WINDOW_MS` before `nowMs`. */
export const filterToMetricsWindow = <T extends { readonly atMs: number }>(
  list: readonly T[],
  nowMs: number,
): readonly T[] => list.filter(({ atMs }) => atMs > nowMs - METRICS_WINDOW_MS && atMs <= nowMs)

/** Whether no customer request that ended in the last `METRICS_WINDOW_MS` had a symptom. Also true if none ended. */
export const areRecentRequestsHealthy = ({ requests, nowMs }: IncidentSimulation): boolean =>
  filterToMetricsWindow(requests, nowMs).every(({ symptoms }) => symptoms.length === 0)
