// Estimates how long steps take, without a simulation.
import { sum } from '#/engine/kernel/sum.ts'
import type { App, Database, Part } from './parts.ts'
import { type DesignPlan, distanceMsOf, patienceMsOf } from './plan.ts'
import { isGroup, isListStep, type ReadStep, type Step } from './steps.ts'

/** The mean latency within one place. */
export const HOP_MS = 1.5

export const BACKOFF = { firstMs: 100, maxMs: 2000 }

type Geography = Pick<DesignPlan, 'design'>

/** The longest round trip of any machine of `from`. Each calls the nearest machine of an app, or else the first. */
const roundTripMs = (plan: Geography, from: Part, to: Part): number => {
  const reached = to.kind === 'app' ? to.machines : to.machines.slice(0, 1)
  const distances = from.machines.map(caller => Math.min(...reached.map(callee => distanceMsOf(plan, caller, callee))))
  return 2 * Math.max(HOP_MS, ...distances)
}

const awaitedReplicasOf = ({ replication, machines }: Database): number => {
  if (replication === 'semi-synchronous') return 1
  if (replication === 'synchronous') return machines.length - 1
  return replication === 'majority' || replication === 'leaderless' ? Math.floor(machines.length / 2) : 0
}

/** How long a write waits for replicas before it is confirmed. */
export const replicationMs = (plan: Geography, part: Part): number => {
  if (part.kind !== 'database') return 0
  const distances = part.machines
    .slice(1)
    .map(replica => Math.max(HOP_MS, distanceMsOf(plan, part.machines[0], replica)))
  return 2 * Math.max(0, ...distances.sort((a, b) => a - b).slice(0, awaitedReplicasOf(part)))
}

const innerMsOf = ({ action, steps }: Step, msOf: (step: Step) => number): number =>
  action === 'parallel' ? Math.max(0, ...steps.map(msOf)) : sum(steps.map(msOf))

/** A list step that is not atomic reads, and then writes back. */
export const callsOf = (step: Step): number => (isListStep(step) && !step.atomic ? 2 : 1)

/** The time on a calm day, without any queueing. `missRate` is the share of its reads that a cache passes on. */
export const usualMsOf = (plan: Geography, step: Step, missRate: (step: ReadStep) => number = () => 1): number => {
  const { runner, at, target, action } = step
  const inner =
    action === 'commit' || action === 'enqueue' ? 0 : innerMsOf(step, each => usualMsOf(plan, each, missRate))
  if (isGroup(step)) return inner
  const thereMs = roundTripMs(plan, runner, at)
  if (action === 'enqueue' || action === 'invalidate') return thereMs
  const beyondMs = at === target ? 0 : roundTripMs(plan, at, target)
  const queryMs = target.kind === 'database' ? (target.capacity?.queryMs ?? 0) : 0
  const workMs = 'takesMs' in target ? target.takesMs + inner : queryMs + replicationMs(plan, target)
  const passedOn = at.kind === 'cache' && action === 'read' ? missRate(step) : 1
  return callsOf(step) * (thereMs + passedOn * (beyondMs + workMs))
}

/** The worst case: every try times out, and so do the step's fallback and its undo. */
export const longestMsOf = (step: Step): number => {
  const pausesMs = sum(
    Array.from({ length: step.retries }, (_, n) => Math.min(BACKOFF.maxMs, BACKOFF.firstMs * (1 << n))),
  )
  const ownMs = isGroup(step) ? innerMsOf(step, longestMsOf) : callsOf(step) * patienceMsOf(step) + pausesMs
  return ownMs + sum([...step.otherwise, ...(step.undo ? [step.undo] : [])].map(longestMsOf))
}

export const longestWorkMsOf = (app: App, steps: readonly Step[]): number => app.takesMs + sum(steps.map(longestMsOf))
