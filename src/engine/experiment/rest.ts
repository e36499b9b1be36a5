// An experiment is at rest once its requests have ended, no machine does anything new, the leaders, stored values
// and findings have stopped changing, and the last messages have arrived. Heartbeats and retries may go on for ever, so
// there is no fixed point to wait for. The run is simulated well past its rest, which is then found by looking back.

import { type Flight, indexTraffic, type NodeNote, type Traffic } from '../faults/reasons/traffic.ts'
import { leadersOf } from '../faults/scene/cast.ts'
import { groupBy } from '../kernel/group-by.ts'
import { isProbe, type NodeId, parseRequestId } from '../kernel/ids.ts'
import { canonicalJson } from '../kernel/json.ts'
import { isAwaitingReply } from '../kernel/operation.ts'
import type { Sliced } from '../kernel/sliced.ts'
import { hasNote, type TraceEffect } from '../kernel/trace.ts'
import { LEADERSHIP_NOTES, NOTE_TEXTS, TAKEOVER_NOTES } from '../kernel/trace-texts.ts'
import { hasWorkload } from '../lab/definition/has-workload.ts'
import { earliestUsOf } from '../lab/language/command.ts'
import { templateIn } from '../lab/run/narrate-run.ts'
import type { RunView } from '../lab/run/run-view.ts'
import type { LabSession } from '../player/session/session.ts'
import { type ExperimentPlan, type ExperimentScene, logEntryOf } from './plan.ts'

/** An experiment keeps every event, so this limit bounds its memory. */
const MAX_EVENTS = 100_000
/** The share of the lab's length that one press of space waits, and that a working crowd plays after an action. */
const WAIT_SHARE = 0.25
/** The most that a crowd plays after one action in the sandbox, whose labs are long enough for many actions. */
export const SANDBOX_STEP_US = 2_500_000
/** How many times the look-ahead is extended while a request is open, a command is due or a leader is new. */
const MAX_EXTENSIONS = 16
const BISECTIONS = 12
/** The longest chain of messages that is allowed to finish before the run counts as at rest. */
const MAX_HOPS = 6

/** A stop at which the learner can get ahead of the machines, as between a cut and the failover. */
export interface EarlyStop {
  readonly us: number
  readonly before: 'a failover' | 'a thaw' | 'replication' | 'other news'
}

/** What becomes of an experiment if the learner does nothing more. */
export interface Outlook {
  /** The run, some time after it has come to rest. */
  readonly ahead: LabSession
  readonly traffic: Traffic
  readonly restUs: number
  /** A stop before the replicas repair each other in the background. */
  readonly pauseUs: number | null
  readonly earlyStop: EarlyStop | null
  /** A stop where an attack reaches its goal. */
  readonly winUs: number | null
  readonly isCutOff: boolean
}

export const stopsUsOf = ({ pauseUs, earlyStop, winUs, restUs }: Outlook): readonly number[] =>
  [...new Set([pauseUs ?? earlyStop?.us ?? restUs, winUs ?? restUs, restUs])].sort((a, b) => a - b)

const latest = (times: readonly number[]): number => times.reduce((a, b) => Math.max(a, b), 0)

export const advanceWithinLimit = (session: LabSession, us: number): Sliced<LabSession> =>
  session.advanceInSlices(us, { events: Math.max(0, MAX_EVENTS - session.eventCount) })

const lastPlannedUsOf = ({ commandLog }: RunView): number =>
  latest(commandLog.map(({ command }) => earliestUsOf(command) ?? 0))

const isElectionWon = (effect: TraceEffect): boolean =>
  effect.type === 'note' && effect.text === NOTE_TEXTS.becomesLeader

const lastActUsOf = ({ baseline }: ExperimentScene, { acts }: ExperimentPlan): number =>
  latest([baseline.setupEndUs, ...acts.map(({ atUs }) => atUs)])

/** The plan after one more press of space in `run`, which is at rest. A crowd plays on for a while by itself. */
export const withWait = (plan: ExperimentPlan, { nowUs, lab, isCrowdAtWork }: RunView): ExperimentPlan => ({
  ...plan,
  waitsUntilUs: nowUs + (isCrowdAtWork ? 0 : Math.ceil(WAIT_SHARE * lab.untilUs)),
})

export function* playPastRest(session: LabSession, scene: ExperimentScene, plan: ExperimentPlan): Sliced<LabSession> {
  const { baseline, sandbox } = scene
  const { lab, untilUs } = baseline
  const minUs = Math.max(lastActUsOf(scene, plan), plan.waitsUntilUs)
  // A sandbox looks less far ahead, or each key would simulate a long stretch of nothing but heartbeats.
  const lengthUs = sandbox ? Math.min(lab.untilUs, 2 * (lab.deadlineUs + lab.settlingUs)) : lab.untilUs
  const stepUs = Math.ceil(WAIT_SHARE * lengthUs)
  const crowdStepUs = sandbox ? Math.min(Math.ceil(WAIT_SHARE * lab.untilUs), SANDBOX_STEP_US) : stepUs
  let ahead = yield* advanceWithinLimit(session, Math.max(untilUs, minUs + crowdStepUs))
  if (!ahead.isCrowdAtWork) ahead = yield* advanceWithinLimit(ahead, Math.max(ahead.nowUs, minUs + lengthUs))
  // A new leader needs time to commit what it has inherited.
  const hasFreshLeader = ({ recorded, nowUs }: RunView): boolean => {
    const election = recorded.view.trace.find(({ atUs, effects }) => atUs > minUs && effects.some(isElectionWon))
    return (election?.atUs ?? 0) > nowUs - 2 * stepUs
  }
  const isUnfinished = (run: RunView): boolean =>
    (!run.isCrowdAtWork && hasFreshLeader(run)) ||
    lastPlannedUsOf(run) > run.nowUs ||
    run.history.some(op => isAwaitingReply(op) && !(run.isCrowdAtWork && hasWorkload(lab, op.client)))
  for (let count = 0; count < MAX_EXTENSIONS && isUnfinished(ahead); count++)
    ahead = yield* advanceWithinLimit(ahead, ahead.nowUs + (ahead.isCrowdAtWork ? crowdStepUs : stepUs))
  return ahead
}

/** The time by which all commands have run, all requests have ended, and the last leader has taken over. */
const endOfWorkUs = ({ view, notesOf, flights }: Traffic): number => {
  const isWork = ({ op, info, sentAt }: Flight): boolean => {
    const { cause } = view.trace[sentAt]!
    // A machine that restarts may be unable to serve until its first question is answered.
    if (cause.type === 'start' && cause.restarted && info.purpose === 'request') return true
    return cause.type === 'invoke' || (op !== undefined && !isProbe(op) && info.purpose !== 'repair')
  }
  // Only the first of a kind counts, because a message may be sent again for ever.
  const arrivals = groupBy(
    flights.filter(isWork),
    ({ op, from, to, info, loss, sentAt }) => `${op ?? sentAt} ${from} ${to} ${info.purpose} ${loss?.reason}`,
  )
  return latest([
    view.trace.findLast(({ cause }) => cause.type === 'act')?.atUs ?? 0,
    ...view.commandLog.map(({ command, atUs }) => (command.do.verb === 'key' ? (atUs ?? 0) : 0)),
    ...view.history.map(op => op.returnedUs ?? op.gaveUpUs ?? 0),
    ...TAKEOVER_NOTES.flatMap(notesOf).map(({ event }) => event.atUs),
    ...[...arrivals.values()].map(([{ handled, arrivedUs = 0 }]) => handled?.atUs ?? arrivedUs),
  ])
}

/**
 * The time of the last note or finding that is new since `fromUs`. Repeats do not count, such as the elections of a
 * node that is cut off. Nor does what the lab leaves untold, or what a client notes about its own request.
 */
const lastNewsUs = ({ notes, view, lab }: Traffic, fromUs: number): number => {
  const isOfOwnRequest = ({ node, data }: NodeNote): boolean => parseRequestId(`${data.op}`)?.client === node
  const facts = [
    ...notes
      .filter(
        note => note.event.atUs >= fromUs && !isOfOwnRequest(note) && templateIn(lab, view.spec, note.text, note.node),
      )
      .map(({ text, node, data, event }) => ({
        key: `${text} ${node} ${data.node ?? data.address}`,
        atUs: event.atUs,
      })),
    ...view.findings.flatMap(({ name, atUs }) => (atUs >= fromUs && lab.story[name] !== '' ? { key: name, atUs } : [])),
  ]
  return latest([...groupBy(facts, ({ key }) => key).values()].map(([first]) => first.atUs))
}

/** When every machine has had a heartbeat since `fromUs`. From that heartbeat it may learn what it has missed. */
const firstHeartbeatsUs = (flights: readonly Flight[], fromUs: number): number => {
  const heartbeats = flights.filter(
    ({ info, sentUs, handled }) => info.purpose === 'heartbeat' && sentUs >= fromUs && handled,
  )
  return latest([...groupBy(heartbeats, ({ to }) => to).values()].map(([{ handled }]) => handled!.atUs))
}

/** The receiver may first hear from others, so the run also waits for the next heartbeat of the same sender. */
const afterDroppedHeartbeatUs = ({ flights }: Traffic, { from, sentUs }: Flight): number =>
  latest([flights, flights.filter(one => one.from === from)].map(some => firstHeartbeatsUs(some, sentUs)))

const valuesAt = (node: NodeId, run: RunView): string =>
  canonicalJson(Object.values(run.view(node).values).map(({ value, op }) => (op && isProbe(op) ? null : value)))

const summaryOf = (run: RunView): string =>
  canonicalJson([
    [...leadersOf(run)],
    run.replicas.map(node => valuesAt(node, run)),
    [...new Set(run.findings.map(({ name, by, key, nodes }) => `${name} ${by} ${key} ${nodes}`))].sort(),
    run.findingsOf('acked-write-lost').length,
  ])

/**
 * When `summaryOf` reaches its final value. The trace does not show that, because a replica may catch up silently and a
 * detector may report late. The bisection assumes that the summary keeps its final value once it has it.
 */
function* endOfSilentChangesUs(ahead: LabSession, fromUs: number): Sliced<number> {
  const final = summaryOf(ahead)
  let early = yield* ahead.advanceInSlices(fromUs)
  if (summaryOf(early) === final) return fromUs
  let lateUs = ahead.nowUs
  for (let step = 0; step < BISECTIONS; step++) {
    const middle = yield* early.advanceInSlices(Math.ceil((early.nowUs + lateUs) / 2))
    if (summaryOf(middle) === final) lateUs = middle.nowUs
    else early = middle
    yield
  }
  return lateUs
}

/** When the network is next empty. If it stays busy, when the messages now in flight and their answers have arrived. */
const afterArrivalsUs = ({ flights }: Traffic, fromUs: number): number => {
  const later = flights.filter(({ arrivedUs = 0 }) => arrivedUs > fromUs)
  const afterOneRound = (us: number): number =>
    latest([us, ...later.map(({ sentUs, arrivedUs = 0 }) => (sentUs <= us ? arrivedUs : 0))])
  let us = fromUs
  for (let hop = 0; hop < MAX_HOPS; hop++) us = afterOneRound(us)
  return afterOneRound(us) === us ? us : afterOneRound(afterOneRound(fromUs))
}

export const repairsReplica = ({ info, handled }: Flight): boolean =>
  info.purpose === 'repair' && Boolean(handled && hasNote(handled, NOTE_TEXTS.applied))

/** When the run stops for a win. Null if the latest action comes after the win, because that stop is in the past. */
const winUsOf = ({ goal, sandbox }: ExperimentScene, { acts }: ExperimentPlan, ahead: RunView): number | null => {
  const win = goal && (goal.takesFaults || sandbox) ? ahead.goals[goal.id] : undefined
  const act = acts.at(-1)
  if (win === undefined || act === undefined) return sandbox && win ? win.atUs : null
  const isAfterWin = act.atUs > win.atUs || (logEntryOf(act, ahead)?.events[0] ?? 0) > win.atIndex
  return isAfterWin ? null : win.atUs
}

/** A crowd's requests never end, so a run with a crowd stops early only between a fault and its failover. */
function* earlyStopOf(
  { acts }: ExperimentPlan,
  ahead: LabSession,
  traffic: Traffic,
  lastActUs: number,
): Sliced<EarlyStop | null> {
  const { lab, history, isCrowdAtWork } = ahead
  const own = history.filter(({ client }) => !hasWorkload(lab, client))
  const us = latest([lastActUs, ...own.map(op => op.returnedUs ?? op.gaveUpUs ?? 0)])
  const then = yield* ahead.advanceInSlices(us)
  const { servers } = then
  const isBroken = servers.some(a => then.status(a) !== 'up' || servers.some(b => then.isCut(a, b)))
  const failsOver = isBroken && LEADERSHIP_NOTES.flatMap(traffic.notesOf).some(({ event }) => event.atUs > us)
  if (isCrowdAtWork) return failsOver && acts.at(-1)!.kind === 'fault' ? { us, before: 'a failover' } : null
  if (servers.some(node => then.status(node) === 'paused' && ahead.status(node) === 'up'))
    return { us, before: 'a thaw' }
  if (failsOver) return { us, before: 'a failover' }
  // A leader may confirm a write before it has applied it.
  const newest = own.at(-1)?.outcome === 'ok' ? ahead : then
  const catchesUp = (node: NodeId): boolean =>
    valuesAt(node, then) !== valuesAt(node, ahead) &&
    then.replicas.some(
      other =>
        other !== node && !then.areSeparateShards(node, other) && valuesAt(node, ahead) === valuesAt(other, newest),
    )
  if (then.replicas.some(catchesUp)) return { us, before: 'replication' }
  const hasNews =
    summaryOf(then) !== summaryOf(ahead) ||
    lastNewsUs(traffic, us + 1) > us ||
    traffic.view.trace.some(({ cause, atUs }) => cause.type === 'act' && atUs > us)
  return hasNews ? { us, before: 'other news' } : null
}

/** The result does not depend on where `session` stands. */
export function* lookAhead(scene: ExperimentScene, plan: ExperimentPlan, session: LabSession): Sliced<Outlook> {
  const { acts, waitsUntilUs } = plan
  const lastActUs = lastActUsOf(scene, plan)
  const minUs = Math.max(lastActUs, waitsUntilUs)
  const ahead = yield* playPastRest(session, scene, plan)
  const traffic = indexTraffic(ahead.recorded)
  const isCutOff = ahead.eventCount >= MAX_EVENTS
  const winUs = winUsOf(scene, plan, ahead)
  const hasRepaired = acts.at(-1)?.kind === 'repair'
  // After a repair or a wait, the learner wants to see the replicas catch up, so the run does not pause before that.
  const mayPause = !hasRepaired && waitsUntilUs <= lastActUs && !isCutOff
  // A run that will reach the goal by itself does not stop early.
  const mayStopEarly = scene.sandbox && mayPause && acts.length > 0 && winUs === null
  const earlyStop = mayStopEarly ? yield* earlyStopOf(plan, ahead, traffic, lastActUs) : null
  const outlook = { ahead, traffic, earlyStop, winUs, isCutOff }
  if (ahead.isCrowdAtWork || isCutOff) return { ...outlook, restUs: ahead.nowUs - Number(isCutOff), pauseUs: null }
  yield
  const dropped = traffic.flights.findLast(
    ({ info, loss }) => info.purpose === 'heartbeat' && loss?.reason === 'dropped',
  )
  const workUs = Math.max(
    minUs,
    endOfWorkUs(traffic),
    hasRepaired ? firstHeartbeatsUs(traffic.flights, lastActUs) : 0,
    dropped && !hasRepaired ? afterDroppedHeartbeatUs(traffic, dropped) : 0,
  )
  const quietUs = yield* endOfSilentChangesUs(ahead, Math.max(workUs, lastNewsUs(traffic, workUs)))
  const restUs = quietUs > minUs ? afterArrivalsUs(traffic, quietUs) : quietUs
  const pauses =
    mayPause &&
    !scene.sandbox &&
    traffic.flights.some(flight => repairsReplica(flight) && flight.sentUs > workUs && flight.sentUs < restUs)
  return { ...outlook, restUs: Math.max(restUs, winUs ?? 0), pauseUs: pauses ? workUs : null }
}
