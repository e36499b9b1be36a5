// A fixed day seldom strikes at the one moment that exposes a design. So a single request is first rehearsed
// undisturbed, and each of its messages then becomes the target of a fault.

import type { Sliced } from '#/engine/kernel/sliced.ts'
import { sum } from '#/engine/kernel/sum.ts'
import { openingMsOf } from '../compiling/timing.ts'
import { type Demands, freshMsOf, isAboutReads } from '../reading/demands.ts'
import { isEffect } from '../reading/effects.ts'
import { type Machine, servesStaleReads } from '../reading/parts.ts'
import { type DesignPlan, patienceMsOf, requestOf, stepsThat } from '../reading/plan.ts'
import { type ReadAndWrite, readsAndWritesOf, readsOwnWrite } from '../reading/promised-steps.ts'
import { longestMsOf } from '../reading/step-times.ts'
import { flatten, type Step, stopsIfDone, withAction } from '../reading/steps.ts'
import { raceScenarios } from './aimed-races.ts'
import { staleReadScenarios } from './aimed-reads.ts'
import { AIMED_DAY, AMPLE_STOCK_DAY, aimedScenario, FULL_STOCK_DAY, GAP_MS } from './aimed-scenario.ts'
import { faultMsOf } from './derived-days.ts'
import { detourAround, detourTo, NO_DETOUR } from './forks.ts'
import { lastReadsOf, readsAt } from './probes.ts'
import { after, type Cue, type Scenario, send } from './scenario.ts'
import { timingOf } from './step-timing.ts'
import { type Aim, RESTART_MS } from './strike.ts'
import { strikeScenarios } from './strike-scenarios.ts'

const DEFAULT_REPLACEMENT_MS = 5000

const longestOutageMsOf = (aim: Aim, steps: readonly Step[]): number =>
  Math.max(...steps.map(({ target }) => aim.replacementMsOf(target.machines[0]))) + 2 * RESTART_MS

/** If such a step fails, the request takes a fallback, or no longer notices that it is a repeat. */
const changesPath = (step: Step): boolean =>
  step.otherwise.length > 0 || (step.optional && flatten([step]).some(stopsIfDone))

function* requestScenarios(aim: Aim, request: string): Sliced<readonly Scenario[]> {
  const { plan } = aim
  const atMs = openingMsOf(plan)
  const { allSteps } = requestOf(plan, request)
  // A sale that a database has lost does harm only when another customer buys the same item, so one follows.
  const takes = withAction(allSteps, 'take')
  const others: Cue[] = []
  if (takes[0] !== undefined) {
    const { doneMs } = yield* timingOf(plan, takes[0])
    const lossMs = Math.floor(doneMs / 1000) * 1000
    others.push(after(atMs + lossMs + longestOutageMsOf(aim, takes), send(plan, request, -1)))
  }
  const target = { request, atMs, day: AIMED_DAY, others }
  const scenarios = [
    ...(yield* raceScenarios(aim, request)),
    ...(yield* strikeScenarios(aim, { ...target, detour: NO_DETOUR })).slice(1),
  ]
  const fallible = aim.kinds.includes('errors') ? allSteps : []
  const detours = fallible.filter(changesPath).map(detourAround)
  for (const detour of detours) scenarios.push(...(yield* strikeScenarios(aim, { ...target, detour })))
  // An optional step fails throughout the run, because a retry or a redelivery would make up for a single failure.
  for (const { cues, faultIds } of fallible.filter(step => step.optional && !changesPath(step)).map(detourAround))
    scenarios.push(aimedScenario([...cues, after(atMs, send(plan, request))], faultIds))
  // With a single item in stock, a repeat stops at the `take`. Only a full stock shows what else it would do twice.
  const needsFullStock = takes.some(({ stock }) => stock > 1) && allSteps.some(isEffect)
  for (const detour of needsFullStock ? [NO_DETOUR, ...detours] : [])
    scenarios.push(...(yield* strikeScenarios(aim, { request, atMs, day: FULL_STOCK_DAY, others: [], detour })))
  return scenarios
}

/** A read fills the caches, the write meets a fault, and further reads come as soon as the new value is due. */
function* laterReadScenarios(aim: Aim, pair: ReadAndWrite): Sliced<readonly Scenario[]> {
  const { promise, read, write } = pair
  const { plan } = aim
  const [reading, writing] = [yield* timingOf(plan, read), yield* timingOf(plan, write)]
  const before = read.at.kind === 'cache' ? [after(openingMsOf(plan), send(plan, read.request))] : []
  const atMs = openingMsOf(plan) + (before.length === 0 ? 0 : Math.ceil(reading.doneMs) + GAP_MS)
  const { clients, steps } = requestOf(plan, write.request)
  const restMs = writing.doneMs - writing.confirmedMs
  // A fault can put off the write until a retry, or keep a database from answering until it is replaced.
  const delaysMs = [
    0,
    Math.min(patienceMsOf(clients), sum(steps.map(longestMsOf))),
    restMs + longestOutageMsOf(aim, [write]),
  ]
  const dueMs = atMs + writing.confirmedMs + freshMsOf(promise) - reading.stepMs + GAP_MS
  const reads = readsOwnWrite(pair)
    ? []
    : delaysMs.flatMap(delayMs => readsAt(plan, read, Math.max(atMs + 1, dueMs + delayMs)))
  const target = {
    request: write.request,
    atMs,
    day: AMPLE_STOCK_DAY,
    detour: detourTo(read, write),
    others: [...before, ...reads],
  }
  const scenarios = [...(yield* strikeScenarios(aim, target))]
  // A replica can be behind for as long as a failover takes, and a cache then keeps its answer for the TTL on top.
  const { at } = read
  if ('freshMs' in promise && at.kind === 'cache' && servesStaleReads(read.target)) {
    const fillMs = Math.max(atMs + writing.doneMs, dueMs - at.ttlMs) + 2 * GAP_MS
    const others = [...before, after(fillMs, send(plan, read.request)), ...readsAt(plan, read, dueMs)]
    scenarios.push(...(yield* strikeScenarios(aim, { ...target, others })))
  }
  // A job that is delivered again can overwrite what the next request has written.
  const last = lastReadsOf(plan, promise)
  if (write.isAwaited || write.action === 'save' || last.length === 0) return scenarios
  const next = after(atMs + Math.ceil(writing.doneMs) + GAP_MS, send(plan, write.request))
  return [...scenarios, ...(yield* strikeScenarios(aim, { ...target, others: [next, ...last] }))]
}

const aimOf = (plan: DesignPlan, { days, aimed: kinds }: Demands): Aim => {
  const losses = days.flatMap(({ faults = [] }) => faults).filter(fault => 'destroy' in fault)
  // As in any real replacement, the others have chosen a new primary by then.
  const replacementMsOf = ({ part }: Machine): number =>
    Math.max(
      (losses.find(({ destroy }) => destroy === part.name) ?? losses[0])?.forMs ?? DEFAULT_REPLACEMENT_MS,
      faultMsOf(plan, [part]),
    )
  return { plan, kinds, replacementMsOf }
}

/** The kinds of request whose every message is struck for these promises. */
export const struckRequestsOf = (plan: DesignPlan, promises: Demands['promises']): readonly string[] =>
  promises.flatMap(promise => {
    if (isAboutReads(promise)) return []
    // Any request that takes from a stock can oversell it.
    return 'withinStock' in promise
      ? stepsThat(plan, 'take', promise.withinStock).map(({ request }) => request)
      : promise.request
  })

/** Strikes a kind of request, whether or not anything is promised about it. */
export const scenariosAimedAt = (plan: DesignPlan, demands: Demands, request: string): Sliced<readonly Scenario[]> =>
  requestScenarios(aimOf(plan, demands), request)

/** Each series is a generator, so its rehearsals run only if the caller gets that far. */
export const aimedScenarios = (plan: DesignPlan, demands: Demands): readonly Sliced<readonly Scenario[]>[] => {
  const { promises, aimed: kinds } = demands
  const aim = aimOf(plan, demands)
  const laterReads = (kinds.includes('later-reads') ? promises.filter(isAboutReads) : [])
    .flatMap(promise => readsAndWritesOf(plan, promise))
    .map(pair => laterReadScenarios(aim, pair))
  return [
    ...[...new Set(struckRequestsOf(plan, promises))].map(request => requestScenarios(aim, request)),
    ...(kinds.includes('stale-reads') ? [staleReadScenarios(plan, promises)] : []),
    ...laterReads,
  ]
}
