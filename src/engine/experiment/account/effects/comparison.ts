// An experiment beside its unbroken run, which has the same story and actions, but none of the learner's faults.

import {
  commandsOfAct,
  type ExperimentPlan,
  type ExperimentScene,
  logEntryOf,
  resumeSession,
  type TimedAct,
} from '#/engine/experiment/plan.ts'
import { advanceWithinLimit } from '#/engine/experiment/rest.ts'
import { type Difference, differenceOf, type StoryTraffic } from '#/engine/faults/reasons/difference.ts'
import { endUsOf } from '#/engine/faults/reasons/failure.ts'
import { type Flight, indexTraffic, type Traffic } from '#/engine/faults/reasons/traffic.ts'
import type { Baseline } from '#/engine/faults/scene/baseline.ts'
import type { NodeId } from '#/engine/kernel/ids.ts'
import { canonicalJson } from '#/engine/kernel/json.ts'
import { memoizeWeakly } from '#/engine/kernel/memoize-last.ts'
import type { Operation } from '#/engine/kernel/operation.ts'
import type { Sliced } from '#/engine/kernel/sliced.ts'
import type { TraceEvent } from '#/engine/kernel/trace.ts'
import type { LabSession } from '#/engine/player/session/session.ts'
import type { Breakage, OwnObstacle } from './effect.ts'

/** `other` is the unbroken run. */
export interface Comparison extends Difference {
  /** The event of the learner's first fault. */
  readonly start: TraceEvent
  readonly breakage: Breakage
  /** Whether the machine is dead only because of the learner. */
  isKilled(node: NodeId, atUs: number): boolean
  /** Whether the link is cut only because of the learner. */
  isSevered(from: NodeId, to: NodeId, atUs: number): boolean
  /** Whether the message takes a way that the learner has broken at any time. */
  isNearFault(message: Flight): boolean
  /** Takes a message of either run. */
  obstacleTo(message: Flight): OwnObstacle | undefined
}

export const faultsIn = ({ acts }: ExperimentPlan): readonly TimedAct[] =>
  acts.filter(({ kind }) => kind === 'fault' || kind === 'drop')

/** The faults of a list are tried in turn, each with and without a request, so several unbroken runs are kept. */
const MAX_KEPT_RUNS = 6

type KeptRuns = Map<string, { readonly session: LabSession; readonly traffic: StoryTraffic }>

/** A try leaves out only its own fault. Such runs are kept apart, or they would push out the account's. */
const keptRunsOf = memoizeWeakly(
  (_: ExperimentScene): Record<'withFaults' | 'withoutFaults', KeptRuns> => ({
    withFaults: new Map(),
    withoutFaults: new Map(),
  }),
)

/** A request of the set-up may still be open when a fault strikes. */
const wholeStoryOf = ({ baseline }: ExperimentScene): Baseline => ({ ...baseline, setupEndUs: 0 })

function* playUnbroken(scene: ExperimentScene, plan: ExperimentPlan, untilUs: number): Sliced<StoryTraffic> {
  const kept = keptRunsOf(scene)[faultsIn(plan).length > 0 ? 'withFaults' : 'withoutFaults']
  const key = canonicalJson([
    plan.settings,
    plan.acts.map(({ label, atUs, comesFirst = false, watchesFromUs = null }) => [
      label,
      atUs,
      comesFirst,
      watchesFromUs,
    ]),
  ])
  const known = kept.get(key)
  if (known?.session.nowUs === untilUs) return known.traffic
  const latestFirst = Array.from(kept.values(), ({ session }) => session).reverse()
  const start = known?.session ?? resumeSession(scene, plan, ...latestFirst)
  const session = yield* advanceWithinLimit(start, untilUs)
  const traffic = indexTraffic({ ...session.recorded, baseline: wholeStoryOf(scene) })
  kept.set(key, { session, traffic })
  if (kept.size > MAX_KEPT_RUNS) kept.delete(kept.keys().next().value!)
  return traffic
}

/** Undefined until one of the `faults` has struck, and in the sandbox, which has no story to compare with. */
export function* compareWithUnbroken(
  scene: ExperimentScene,
  plan: ExperimentPlan,
  faults: readonly TimedAct[],
  traffic: Traffic,
): Sliced<Comparison | undefined> {
  const { view } = traffic
  const struck = faults.filter(act => logEntryOf(act, view)?.events.length)
  if (scene.sandbox || struck.length === 0) return undefined
  const commands = new Set(struck.flatMap(commandsOfAct))
  const events = view.commandLog
    .flatMap(({ command, events }) => (commands.has(command) ? events : []))
    .sort((a, b) => a - b)
    .map(index => view.trace[index]!)
  const causes = events.flatMap(({ cause }) => (cause.type === 'act' ? cause : []))
  const killed = causes.flatMap(({ kind, nodes }) => (kind === 'crash' ? nodes : []))
  const links = new Set(causes.flatMap(({ kind, links }) => (kind === 'cut' ? links.map(String) : [])))
  const droppedIds = new Set(causes.flatMap(({ messages }) => messages))
  const dropped = traffic.flights.filter(({ id }) => droppedIds.has(id))
  const run = { ...traffic, baseline: wholeStoryOf(scene) }
  const other = yield* playUnbroken(
    scene,
    { ...plan, acts: plan.acts.filter(act => !faults.includes(act)) },
    view.nowUs,
  )

  const isKilled = (node: NodeId, atUs: number): boolean =>
    killed.includes(node) && run.statusAt(node, atUs) === 'down' && other.statusAt(node, atUs) !== 'down'
  const isSevered = (from: NodeId, to: NodeId, atUs: number): boolean =>
    links.has(`${from},${to}`) && run.isCutAt(from, to, atUs) && !other.isCutAt(from, to, atUs)
  const isNearFault = ({ from, to }: Flight): boolean =>
    killed.includes(from) || killed.includes(to) || links.has(`${from},${to}`)
  const obstacleTo = (message: Flight): OwnObstacle | undefined => {
    const { from, to, info, sentUs, arrivedUs, loss } = message
    const drop = dropped.find(
      one => one.from === from && one.to === to && one.sentUs === sentUs && one.info.label === info.label,
    )
    if (drop) return { kind: 'dropped', message: drop }
    // The two runs are the same up to the first fault, so a message from before it has left in both.
    const hasLeft = message.sentAt < events[0]!.index
    if (!hasLeft && isKilled(from, sentUs)) return { kind: 'dead', node: from }
    if (!hasLeft && isSevered(from, to, sentUs)) return { kind: 'cut', message }
    const atUs = arrivedUs ?? loss?.atUs
    return atUs !== undefined && isKilled(to, atUs) ? { kind: 'dead', node: to } : undefined
  }
  const [kind, ...others] = new Set(causes.map(cause => cause.kind))
  const breakage: Breakage =
    struck.length > 1 || others.length > 0
      ? { kind: 'several' }
      : kind === 'crash'
        ? { kind: 'kill', node: killed[0]! }
        : { kind: kind === 'cut' ? 'cut' : kind === 'message-drop' ? 'drop' : 'several' }
  return { ...differenceOf(run, other), start: events[0]!, breakage, isKilled, isSevered, isNearFault, obstacleTo }
}

/** Takes a request of either run. One that ends at the instant of the first fault has ended before it. */
export const isOpenAfterFault = (op: Operation, { run, start }: Comparison): boolean =>
  op.invokedUs >= start.atUs || endUsOf(op, run) > start.atUs

const LOSS_REASONS = { dead: 'receiver-down', cut: 'cut', dropped: 'dropped' } as const

/** How one of the learner's faults has lost a message of the experiment. */
export const ownLossOf = (message: Flight, { obstacleTo }: Comparison): OwnObstacle | undefined => {
  const obstacle = message.loss && obstacleTo(message)
  return obstacle && LOSS_REASONS[obstacle.kind] === message.loss!.reason ? obstacle : undefined
}

/** Heartbeats, syncs and their acks. */
export const isUpkeep = ({ op, info: { purpose }, trigger }: Flight): boolean =>
  !op && (purpose === 'acknowledge' && trigger ? isUpkeep(trigger) : purpose === 'heartbeat' || purpose === 'repair')

/** A longer chain of timers is a periodic one, whose beginning is no reason for anything. */
const MAX_TIMERS = 3

/** The first obstacle among the messages that lead to an event of the unbroken run. */
export const obstacleBefore = (
  last: TraceEvent,
  { run, other, start, obstacleTo }: Comparison,
): OwnObstacle | undefined => {
  let first: Flight | undefined
  let timers = 0
  for (let event: TraceEvent | undefined = last; event && event.atUs >= start.atUs && timers <= MAX_TIMERS;) {
    const message: Flight | undefined = deliveriesIn(other).get(event.index)
    if (!message) timers++
    // Beyond the request's own messages lie those of whatever came before it.
    if (first?.op && message && message.op !== first.op) break
    if (message && obstacleTo(message)) first = message
    event = message ? other.view.trace[message.sentAt] : other.firings.get(event.index)?.set
  }
  const obstacle = first && obstacleTo(first)
  if (obstacle?.kind !== 'cut') return obstacle
  // The experiment may have taken another course, on which no such message is sent.
  const { from, to, op, info } = obstacle.message
  const message = run.flights.find(
    one =>
      one.from === from &&
      one.to === to &&
      one.op === op &&
      one.info.purpose === info.purpose &&
      one.loss &&
      obstacleTo(one),
  )
  return message && { kind: 'cut', message }
}

/** By the index of the event that handles them. */
export const deliveriesIn = memoizeWeakly(
  ({ flights }: Traffic) => new Map(flights.flatMap(one => (one.handled ? [[one.handled.index, one] as const] : []))),
)
