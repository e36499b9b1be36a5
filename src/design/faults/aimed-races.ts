// Runs in which two customers change the same list, or want the last item. A single request cannot expose such a race.
import type { Sliced } from '#/engine/kernel/sliced.ts'
import { openingMsOf } from '../compiling/timing.ts'
import type { Machine } from '../reading/parts.ts'
import { type DesignPlan, requestOf, stepsThat } from '../reading/plan.ts'
import { isListStep, type ListStep, type Step } from '../reading/steps.ts'
import { answerOf, callsFor } from '../running/spans.ts'
import { aimedScenario, rehearse } from './aimed-scenario.ts'
import { faultMsOf } from './derived-days.ts'
import { detourTo } from './forks.ts'
import type { Cue, Scenario } from './scenario.ts'
import { after, cutAndHeal, dayIdOf, powerOff, restart, send, sidesAround } from './scenario.ts'
import { timingOf } from './step-timing.ts'
import type { Aim } from './strike.ts'
import { delayWithinTimeout } from './strikes.ts'

/** Long enough for a step to be confirmed, and too short for a replica to suspect its primary. */
const CONFIRMED_MS = 500

/** A request from one client. `leadMs` is how long it takes to get to the contested step. */
interface Customer {
  readonly request: string
  readonly turn: number
  readonly client: Machine
  readonly leadMs: number
}

type Pair = readonly [Customer, Customer]

function* customersFor(plan: DesignPlan, step: Step): Sliced<readonly Customer[]> {
  const { request } = step
  const leadMs = (yield* timingOf(plan, step)).stepMs
  return requestOf(plan, request).clients.machines.map((client, turn) => ({ request, turn, client, leadMs }))
}

/** Makes two requests overlap by delaying the first write, because a queue or a busy worker can defeat any timing. */
function* overlapOf(plan: DesignPlan, rivals: readonly Step[], cues: readonly Cue[]): Sliced<readonly Scenario[]> {
  const calls = [...(yield* rehearse(plan, cues)).traces.values()]
    .flatMap(trace => rivals.flatMap(step => callsFor(trace, step)))
    .filter(span => answerOf(span) === 'ok')
    .sort((a, b) => a.sent.index - b.sent.index)
  const write = calls.find(({ call }) => call.kind === 'write')
  return write ? [aimedScenario([...cues, delayWithinTimeout(write)])] : []
}

/** Each of `own` with each rival. Customers of different steps are paired in both orders. */
const pairsOf = (own: readonly Customer[], rivals: readonly Customer[]): readonly Pair[] =>
  own
    .flatMap(a => rivals.map((b): Pair => [a, b]))
    .flatMap(([a, b]): Pair[] => [[a, b], ...(own.includes(b) ? [] : [[b, a] as const])])

/** The customers who can compete at a step. Times are in ms from the start of the run. */
interface Contest {
  readonly plan: DesignPlan
  readonly step: ListStep
  readonly pairs: readonly Pair[]
  /** The earliest moment at which every customer can be at the step. */
  readonly startMs: number
}

const isAtTwoClients = ([a, b]: Pair): boolean => a.client !== b.client

/** Sends both requests, so that they reach the step this long after the contest starts. */
const sendPair = ({ plan, startMs }: Contest, [a, b]: Pair, aMs: number, bMs: number): readonly Cue[] => [
  after(startMs + aMs - a.leadMs, send(plan, a.request, a.turn)),
  after(startMs + bMs - b.leadMs, send(plan, b.request, b.turn)),
]

function* racesIn(contest: Contest, detour: readonly Cue[]): Sliced<readonly Scenario[]> {
  const { plan, step, pairs } = contest
  const apart = pairs.filter(isAtTwoClients)
  // A distant customer who starts one latency earlier reaches the database together with a near one.
  const headStartsMs = [...new Set(Object.values(plan.design.distances ?? {}))]
  const races = [
    ...[...new Set([...apart, ...pairs])]
      .filter(([a, b]) => a.turn <= b.turn)
      .map(pair => sendPair(contest, pair, 0, 0)),
    ...apart.flatMap(pair => headStartsMs.map(ms => sendPair(contest, pair, 0, ms))),
  ].map(cues => aimedScenario(cues))
  const rivalSteps = stepsThat(plan, step.action, step.name)
  for (const pair of step.atomic ? [] : pairs)
    races.push(...(yield* overlapOf(plan, rivalSteps, [...detour, ...sendPair(contest, pair, 0, 0)])))
  return races
}

/** The two customers are on different sides of a partition, or come before and after a failover. */
const splitsIn = (contest: Contest): readonly Scenario[] => {
  const { plan, step, pairs, startMs } = contest
  // After this long, each side of a partition has elected a primary if it is able to.
  const takenOverMs = faultMsOf(plan, [step.at]) - 1000
  const healMs = startMs + (takenOverMs + 2000)
  const separate = (from: readonly Machine[], to: readonly Machine[]): readonly Cue[] => {
    const [cut, heal] = cutAndHeal(from, to)
    return [after(openingMsOf(plan), cut), after(healMs, heal)]
  }
  const partitions = plan.places.flatMap(place => {
    const [inside, outside] = sidesAround(plan, place)
    const cuts = plan.places.flatMap(other => [dayIdOf('cut', place, other), dayIdOf('cut', other, place)])
    return pairs
      .filter(pair => isAtTwoClients(pair) && inside.includes(pair[0].client) && outside.length > 0)
      .flatMap(pair => [0, takenOverMs].map(ms => sendPair(contest, pair, ms, takenOverMs)))
      .map(sends => aimedScenario([...separate(inside, outside), ...sends], [dayIdOf('isolate', place), ...cuts]))
  })
  const [first, ...others] = step.at.machines
  if (others.length === 0) return partitions
  const loss = [
    ...separate([first], others),
    after(startMs + CONFIRMED_MS, powerOff(first)),
    after(healMs, restart(first)),
  ]
  const faultIds = [dayIdOf('crash', step.at), dayIdOf('destroy', step.at)]
  return [
    ...partitions,
    ...pairs.map(pair => aimedScenario([...loss, ...sendPair(contest, pair, 0, takenOverMs)], faultIds)),
  ]
}

function* scenariosAt({ plan, kinds }: Aim, step: ListStep): Sliced<readonly Scenario[]> {
  const own = yield* customersFor(plan, step)
  const rivals: Customer[] = []
  for (const other of stepsThat(plan, step.action, step.name))
    rivals.push(...(other === step ? own : yield* customersFor(plan, other)))
  const startMs = openingMsOf(plan) + Math.max(...rivals.map(({ leadMs }) => leadMs))
  const contest = { plan, step, pairs: pairsOf(own, rivals), startMs }
  const detour = detourTo(step)
  return [
    ...(kinds.includes('races') ? yield* racesIn(contest, detour.cues) : []),
    ...(kinds.includes('partitions') ? splitsIn(contest) : []),
  ].map(({ cues, faultIds = [] }) =>
    aimedScenario([...new Set([...detour.cues, ...cues])], [...detour.faultIds, ...faultIds]),
  )
}

/** Empty unless the request has an `add` or a `take`. */
export function* raceScenarios(aim: Aim, request: string): Sliced<readonly Scenario[]> {
  if (!aim.kinds.includes('races') && !aim.kinds.includes('partitions')) return []
  const scenarios: Scenario[] = []
  for (const step of requestOf(aim.plan, request).allSteps.filter(isListStep))
    scenarios.push(...(yield* scenariosAt(aim, step)))
  return scenarios
}
