import type { NodeId } from '../../kernel/ids.ts'
import { parseScript } from '../../lab/language/script-text.ts'
import { addCommand } from '../../lab/run/run-commands.ts'
import { copyRun, type RunState, startRun } from '../../lab/run/run-state.ts'
import { RunView } from '../../lab/run/run-view.ts'
import { advance, waitUntil } from '../../lab/run/scheduler.ts'
import { labOf } from '../loading/laboratory.ts'
import type { Incident } from './incident.ts'
import { about, type Change, REMEDIES, type RemedyName, shopLab } from './shop.ts'
import { type Entry, entriesOf, type Request, requestsOf } from './telemetry.ts'

/** How long the shop runs before the alert, and after each remedy. */
export const ROUND_MS = 14_000
/** Metrics are about the end of a round, and so is the question whether the shop has recovered. */
export const RECENT_MS = 6000

/** The run of an incident so far. */
export interface Outage {
  readonly incident: Incident
  readonly run: RunState
  readonly nowMs: number
  readonly entries: readonly Entry[]
  readonly requests: readonly Request[]
  /** What people are known to have done, the learner included. */
  readonly changes: readonly { readonly atMs: number; readonly say: string }[]
  /** The remedies that are in force and can be taken back. */
  readonly settings: readonly RemedyName[]
  /** The db that is out of rotation. */
  readonly drained: string | null
}

const at = (commands: string, ms: number): string => commands.replaceAll(')', `)@${ms}`)

/** The commands of a round that repeat every `everyMs`. */
const repeated = (fromMs: number, everyMs: number, commands: (ms: number, count: number) => string): string[] => {
  const first = Math.floor(fromMs / everyMs) + 1
  const length = Math.floor((fromMs + ROUND_MS) / everyMs) + 1 - first
  return Array.from({ length }, (_, index) => commands((first + index) * everyMs, first + index))
}

/** Five steps, so that each of three or four dbs gets each step in turn. No fault can hide by luck then. */
const VISITS = [
  'write(shopper ann)',
  'read(shopper ann)',
  'write(shopper ben)',
  'read(shopper ben)',
  'read(shopper ann)',
]

const routine = ({ cartMs, paymentMs, cause, beginsMs }: Incident, fromMs: number): readonly string[] => [
  ...repeated(fromMs, cartMs, (ms, count) => at(VISITS[count % VISITS.length] ?? '', ms)),
  ...repeated(fromMs, paymentMs, ms => at('add(buyer paid 30)', ms)),
  ...repeated(fromMs, 2000, ms =>
    cause.ends === undefined || ms < beginsMs ? '' : `${at(cause.do, ms)} ${at(cause.ends, ms + 550)}`,
  ),
]

/** Lets the shop run for one more round. */
const goOn = (outage: Outage, commands: readonly string[]): Outage => {
  const run = copyRun(outage.run)
  const nowMs = outage.nowMs + ROUND_MS
  const script = [...commands, ...routine(outage.incident, outage.nowMs)].join(' ')
  for (const command of parseScript(script, run.setup.lab.names)) addCommand(run, command)
  const entries = [...outage.entries]
  const waiting = new Set<string>()
  for (let event = advance(run, nowMs * 1000); event !== undefined; event = advance(run, nowMs * 1000))
    if (event !== null) entries.push(...entriesOf(event, run.world, waiting))
  waitUntil(run, nowMs * 1000)
  return { ...outage, run, nowMs, entries, requests: requestsOf(new RunView(run).history, entries) }
}

/** The run up to the alert. */
export const startOutage = (incident: Incident): Outage => {
  const { seed, cause, db, dbs, beginsMs, falseLeads } = incident
  const run = startRun(labOf(shopLab(dbs)), { seed, untilUs: null }, { phenomena: [], judging: false })
  const listed = cause.listed === undefined ? [] : [{ atMs: beginsMs, say: cause.listed }]
  const changes = [...falseLeads, ...listed].sort((a, b) => a.atMs - b.atMs)
  return goOn({ incident, run, nowMs: 0, entries: [], requests: [], changes, settings: [], drained: null }, [
    ...falseLeads.map(lead => at(lead.do, lead.atMs)),
    cause.ends === undefined ? at(about(cause.do, db, dbs), beginsMs) : '',
  ])
}

const withChanges = (outage: Outage, done: readonly Change[]): Outage => {
  const { nowMs } = outage
  const changes = [...outage.changes, ...done.map(({ say }) => ({ atMs: nowMs, say: `You: ${say}` }))]
  return goOn(
    { ...outage, changes },
    done.map(change => at(change.do, nowMs + 1)),
  )
}

const putBack = ({ drained }: Outage): readonly Change[] =>
  drained === null ? [] : [{ say: `Put ${drained} back into rotation`, do: 'set(drained=none)' }]

/** Choosing a setting again takes it back. */
export const remedyOf = ({ settings }: Outage, name: RemedyName): Change => {
  const remedy: Change = REMEDIES[name]
  return (settings.includes(name) && remedy.undo) || remedy
}

/** Applies a remedy, and lets the same run go on with all dbs, so that it shows whether the cause is gone. */
export const withRemedy = (outage: Outage, name: RemedyName, db: string): Outage => {
  const remedy = remedyOf(outage, name)
  const behindMs = -(outage.run.world.nodes[db as NodeId]?.clock.offsetUs ?? 0) / 1000
  const commands = about(remedy.do, db, outage.incident.dbs).replace('$behind', String(behindMs))
  const settings = remedy.undo ? [...outage.settings, name] : outage.settings.filter(other => other !== name)
  return withChanges({ ...outage, settings, drained: null }, [
    ...putBack(outage),
    { say: about(remedy.say, db), do: commands },
  ])
}

type FirstAid = Change & { readonly drains?: string }

/** What the learner can try without knowing the cause: do without one db, or undo a recent change. */
export const firstAidOf = ({ incident, changes }: Outage): readonly FirstAid[] => [
  ...incident.dbs.map(db => ({ say: `Take ${db} out of rotation`, do: `set(drained=${db})`, drains: db })),
  ...incident.falseLeads
    .flatMap(({ undo }) => undo ?? [])
    .filter(undo => !changes.some(({ say }) => say.endsWith(undo.say))),
]

export const withFirstAid = (outage: Outage, aid: FirstAid): Outage => {
  const drained = aid.drains ?? outage.drained
  return withChanges({ ...outage, drained }, drained === outage.drained ? [aid] : [...putBack(outage), aid])
}

export const recent = <T extends { readonly atMs: number }>(list: readonly T[], nowMs: number): readonly T[] =>
  list.filter(({ atMs }) => atMs > nowMs - RECENT_MS && atMs <= nowMs)

/** Only what customers get counts. */
export const hasRecovered = ({ requests, nowMs }: Outage): boolean =>
  recent(requests, nowMs).every(({ troubles }) => troubles.length === 0)
