// Remedies for requests that go unserved.

import { joinWithAnd } from '#/engine/kernel/join-words.ts'
import { formatDuration } from '#/engine/kernel/time.ts'
import { SLOWDOWN } from '../faults/slow-acts.ts'
import { DEFAULTS } from '../reading/defaults.ts'
import { leavesSomething } from '../reading/effects.ts'
import { offeredLoadsOf } from '../reading/offered-load.ts'
import { type App, longestCheckMsOf, ofKind } from '../reading/parts.ts'
import { layersAbove, partsOfKind, requestOf } from '../reading/plan.ts'
import { callsOf, longestWorkMsOf, usualMsOf } from '../reading/step-times.ts'
import { flatten, handlesFailure, type Step, withAction, withAncestors } from '../reading/steps.ts'
import type { Settings } from './apply-changes.ts'
import {
  clientsOf,
  databasesOf,
  makeRepeatable,
  namesOf,
  onParts,
  onSteps,
  type RemedyInput,
  roundUp,
  stepsCallingPart,
  stepsOf,
  type Tactic,
  type Tactics,
} from './tactic.ts'

/** The slowdown on the day `slow:PART`, with a margin of 20 %. */
const SLOW_DAY_FACTOR = 1.2 * SLOWDOWN
/** The shortest `ttl` that Patroni allows. */
const MIN_FAILOVER_MS = 20_000
/** The shortest interval between the health checks of an AWS load balancer (ALB). */
const MIN_CHECK_MS = 5000
const MIN_TIMEOUT_MS = 200

/** Enough workers for `factor` times the usual work. For a slow day, the apps that wait for the part get them too. */
const workersTimes =
  (factor: number): Tactic =>
  problem => {
    const { plan, part } = problem
    const waiting = stepsCallingPart(problem)
      .flatMap(withAncestors)
      .map(({ runner }) => runner)
    const apps = ofKind('app', [part, ...(part.kind === 'app' && factor < SLOW_DAY_FACTOR ? [] : waiting)])
    const neededBy = (app: App): number => roundUp(factor * app.workers * (offeredLoadsOf(plan).get(app)?.busy ?? 0))
    const tight = [...new Set(apps)].filter(app => neededBy(app) > app.workers)
    return {
      says: `Give ${joinWithAnd(tight.map(({ called }) => called))} more workers`,
      changes: part.kind === 'database' && part.capacity ? [] : onParts(tight, app => ({ workers: neededBy(app) })),
    }
  }

/**
 * A shorter timeout that still allows `factor` times the call's usual time, and the steps within the call. The old one
 * may have allowed for slow cases that the file does not describe, so at least a tenth of it is kept, up to half of the
 * shortest timeout of its callers.
 */
const shorterTimeout = ({ plan }: RemedyInput, step: Step, factor: number): Settings => {
  const { target, steps } = step
  const innerMs =
    target.kind === 'app' && steps.length > 0 ? longestWorkMsOf(target, steps) + DEFAULTS.step.timeoutMs : 0
  const keptMs = Math.min(step.timeoutMs / 10, ...layersAbove(plan, step).map(layer => layer.timeoutMs / 2))
  const timeoutMs = roundUp(Math.max(MIN_TIMEOUT_MS, factor * usualMsOf(plan, step), innerMs, keptMs))
  return timeoutMs < step.timeoutMs ? { timeoutMs } : {}
}

const quickFailureOf = (problem: RemedyInput, step: Step): Settings => ({
  ...shorterTimeout(problem, step, 3),
  ...(step.retries > 0 && { retries: 0 }),
  breaker: true,
})

const describeQuickFailure = (steps: readonly Step[]): string =>
  `quickly, behind a breaker${steps.some(({ retries }) => retries > 0) ? ' and without retries' : ''}`

const balancersOf = ({ plan, part }: RemedyInput) => partsOfKind(plan, 'balancer').filter(({ to }) => to === part.name)

const twoMachines = ({ part }: RemedyInput) =>
  part.machines.length === 1 ? onParts(ofKind('app', [part]), { count: 2 }) : []

export const AVAILABILITY_TACTICS = {
  addMachine: problem => ({ says: `Run a second machine of ${problem.part.called}`, changes: twoMachines(problem) }),
  failOverAtCallers: problem => {
    const { plan, part, requests } = problem
    const calls = stepsCallingPart(problem)
    const served = requests.map(name => requestOf(plan, name)).filter(({ entry }) => entry === part)
    const repeats = [...calls, ...served.flatMap(({ allSteps }) => allSteps.filter(leavesSomething))]
    const clients = served.map(request => request.clients)
    const changes = [
      ...twoMachines(problem),
      ...onSteps(calls, ({ retries }) => ({ retries: Math.max(1, retries) })),
      ...onParts(clients, ({ retries }) => ({ retries: Math.max(1, retries), keys: true })),
      ...makeRepeatable(repeats),
    ]
    return {
      says: `Run at least two machines of ${part.called}, and let callers retry at another, with idempotency keys`,
      repeats,
      changes: part.kind === 'app' ? changes : [],
    }
  },
  checkHealth: problem => ({
    says: `Run at least two machines of ${problem.part.called}, with health checks`,
    changes: balancersOf(problem).flatMap(balancer => [
      ...onParts([balancer], { checkMs: Math.min(balancer.checkMs ?? Infinity, MIN_CHECK_MS) }),
      ...twoMachines(problem),
    ]),
  }),
  relaxChecks: problem => ({
    says: 'Give the health checks more time',
    changes: onParts(balancersOf(problem), balancer => ({ checkMs: 4 * longestCheckMsOf([balancer]) })),
  }),
  failOverSooner: problem => ({
    says: 'Fail over sooner',
    changes: onParts(
      databasesOf(problem).filter(({ failoverMs }) => failoverMs > MIN_FAILOVER_MS),
      { failoverMs: MIN_FAILOVER_MS },
    ),
  }),
  addRetries: problem => {
    const calls = stepsCallingPart(problem)
    const set = (step: Step): Settings => ({ ...shorterTimeout(problem, step, 6), retries: Math.max(2, step.retries) })
    // A late write-back would overwrite what others have added.
    const writesBack = flatten(calls).some(step => callsOf(step) > 1)
    return {
      says: `Retry the calls to ${problem.part.called}`,
      repeats: calls,
      changes: writesBack ? [] : [...onSteps(calls, set), ...makeRepeatable(calls)],
    }
  },
  retryAtClients: problem => {
    const clients = clientsOf(problem).filter(({ retries }) => retries === 0)
    const repeats = stepsOf(problem).filter(leavesSomething)
    const changes = [...onParts(clients, { retries: 2, backoff: true, keys: true }), ...makeRepeatable(repeats)]
    return { says: 'Let the clients retry, with idempotency keys', repeats, changes: clients.length > 0 ? changes : [] }
  },
  fewerRetries: problem => {
    const repeating = stepsCallingPart(problem)
      .flatMap(withAncestors)
      .filter(step => step.retries > 0 && step.at !== step.runner)
    const retrying = clientsOf(problem).filter(({ retries }) => retries > 0)
    return {
      says: `Stop retrying on the way to ${problem.part.called}`,
      changes: [...onSteps(repeating, { retries: 0 }), ...onParts(retrying, { retries: 0 })],
    }
  },
  goWithout: problem => {
    const calls = stepsCallingPart(problem).filter(
      ({ request }) => !requestOf(problem.plan, request).allSteps.some(leavesSomething),
    )
    const isWholeRequest = calls.some(step =>
      withAncestors(step).every(each => (each.parent ?? requestOf(problem.plan, each.request)).steps.length === 1),
    )
    return {
      says: `If the request is of use without ${namesOf(calls)}, make that optional and give up ${describeQuickFailure(calls)}`,
      changes: isWholeRequest ? [] : onSteps(calls, step => ({ optional: true, ...quickFailureOf(problem, step) })),
    }
  },
  failFast: problem => ({
    says: `Give up on ${problem.part.called} ${describeQuickFailure(stepsCallingPart(problem))}`,
    changes: onSteps(stepsCallingPart(problem), step => quickFailureOf(problem, step)),
  }),
  // A call that the request needs should still succeed on a slow day.
  failInTime: problem => ({
    says: `Give up on ${problem.part.called} sooner, behind a breaker`,
    changes: onSteps(
      stepsCallingPart(problem).filter(step => !handlesFailure(step)),
      step => ({ ...shorterTimeout(problem, step, SLOW_DAY_FACTOR), breaker: true }),
    ),
  }),
  longerTimeouts: problem => {
    const calls = stepsCallingPart(problem)
    const extraMs = SLOW_DAY_FACTOR * Math.max(0, ...calls.map(step => usualMsOf(problem.plan, step)))
    const around = calls.flatMap(withAncestors).filter(step => calls.includes(step) || step.action === 'invoke')
    const longer = ({ timeoutMs }: Pick<Step, 'timeoutMs'>): Settings => ({ timeoutMs: roundUp(timeoutMs + extraMs) })
    const waiting = clientsOf(problem).filter(
      ({ timeoutMs }) => calls.some(({ isAwaited }) => isAwaited) && timeoutMs < 2 * extraMs,
    )
    return {
      says: `Wait longer for ${problem.part.called}`,
      changes: [...onSteps(around, longer), ...onParts(waiting, longer)],
    }
  },
  moreWorkers: workersTimes(4),
  muchMoreWorkers: workersTimes(SLOW_DAY_FACTOR),
  bigMachine: problem => ({
    says: `Give ${problem.part.called} four times the capacity`,
    changes: databasesOf(problem).flatMap(({ name, capacity }) =>
      capacity ? { part: name, set: { [`${capacity.counts}PerS`]: 4 * capacity.perS } } : [],
    ),
  }),
  useCache: problem => {
    const reads = withAction(stepsCallingPart(problem), 'read').filter(
      ({ at, record, stock }) => at.kind === 'database' && !record && stock === null,
    )
    const cacheMs = problem.part.kind === 'database' && problem.part.capacity ? 1000 : 60_000
    return {
      says: `If ${namesOf(reads)} may be ${formatDuration(cacheMs)} old, put a cache in front of ${problem.part.called}`,
      changes: reads.map(({ path }) => ({ step: path, cacheMs })),
    }
  },
  useReplicas: problem => ({
    says: 'Spread the reads over replicas',
    changes: onParts(databasesOf(problem), ({ machines }) => ({ count: Math.max(3, machines.length), reads: 'any' })),
  }),
  readNearest: problem => ({
    says: 'Read from the nearest machine',
    changes: onParts(
      databasesOf(problem).filter(({ machines }) => machines.some(({ place }) => place !== machines[0].place)),
      { reads: 'nearest' },
    ),
  }),
  shareMisses: ({ plan, part }) => ({
    says: 'Let simultaneous misses share one read',
    changes: onParts(
      partsOfKind(plan, 'cache').filter(({ of }) => of === part.name),
      { coalesce: true },
    ),
  }),
} satisfies Tactics
