// Estimates the load on each part without a simulation: what would arrive if nothing failed, waited or was retried.

import { lookup } from '#/engine/kernel/lookup.ts'
import { sum } from '#/engine/kernel/sum.ts'
import { relayOptions } from '#/engine/protocols/queues/relay.ts'
import type { App, Part } from './parts.ts'
import { consumersOf, type DesignPlan, partOf, partsOfKind, requestOf } from './plan.ts'
import { callsOf, usualMsOf } from './step-times.ts'
import { isGroup, type ReadStep, type Step } from './steps.ts'

export interface OfferedLoad {
  readonly perS: number
  /** The share of the part's workers or capacity that the load needs; null if the part has no limit. */
  readonly busy: number | null
}

/** Requests a second, by kind. One that is missing has its usual load. */
export type Rates = { readonly [request: string]: number }

const rateOf = (plan: DesignPlan, rates: Rates, request: string): number =>
  lookup(rates, request) ?? requestOf(plan, request).perS

/** The share of a step's reads that its cache passes on: one after each expiry and each invalidation. */
export const missRateOf = (plan: DesignPlan, rates: Rates, { at, name, record }: ReadStep): number => {
  const sharing = [...plan.steps.values()].filter(step => step.at === at && step.name === name && !step.isFallback)
  const perSOf = (isRead: boolean): number =>
    sum(sharing.filter(({ action }) => (action === 'read') === isRead).map(step => rateOf(plan, rates, step.request)))
  const reads = perSOf(true)
  if (at.kind !== 'cache' || record || reads === 0) return 1
  const lifeS = 1 / (1000 / at.ttlMs + perSOf(false))
  return 1 / (1 + reads * lifeS)
}

/** The share of a step's calls that the busiest machine of its database gets. */
const shareOfBusiest = (step: Step): number => {
  const { target } = step
  if (target.kind !== 'database') return 1
  const reads = step.action === 'read' && !step.primary ? target.reads : 'latest'
  if (reads === 'any') return 1 / target.machines.length
  const isLocal = target.replication === 'split' || reads === 'nearest'
  return isLocal ? 1 / new Set(target.machines.map(({ place }) => place)).size : 1
}

/** An app's workers, or a database's queries a second. Undefined if the part has no limit. */
const capacityOf = (part: Part): number | undefined => {
  if (part.kind === 'app') return part.workers * part.machines.length
  return part.kind === 'database' ? part.capacity?.perS : undefined
}

export const offeredLoadsOf = (plan: DesignPlan, rates: Rates = {}): ReadonlyMap<Part, OfferedLoad> => {
  const tallies = new Map([...plan.parts.values()].map(part => [part, { perS: 0, work: 0 }]))
  // `work` is the capacity that one call uses: worker-seconds at an app, and queries at a database.
  const offer = (part: Part, perS: number, work = 0): void => {
    const tally = tallies.get(part)!
    tally.perS += perS
    tally.work += perS * work
  }
  const missRate = (step: ReadStep): number => missRateOf(plan, rates, step)
  const offerToApp = (app: App, steps: readonly Step[], perS: number): void => {
    offer(app, perS, (app.takesMs + app.restMs + sum(steps.map(step => usualMsOf(plan, step, missRate)))) / 1000)
    for (const step of steps) offerStep(step, perS)
  }
  const offerStep = (step: Step, perS: number): void => {
    const { at, target, steps, action } = step
    if (at !== target) offer(at, perS)
    if (isGroup(step)) for (const member of steps) offerStep(member, perS)
    else if (target.kind === 'app') offerToApp(target, steps, perS)
    else offer(target, perS * callsOf(step) * (action === 'read' ? missRate(step) : 1), shareOfBusiest(step))
    for (const job of action === 'commit' ? steps.filter(member => member.action === 'enqueue') : []) {
      offerStep(job, perS)
      // The relay deletes the row.
      offer(target, perS, 1)
    }
    for (const consumer of action === 'enqueue' ? consumersOf(plan, at) : [])
      offerToApp(
        consumer,
        steps.filter(({ runner }) => runner === consumer),
        perS,
      )
  }
  for (const { name, clients, entry, steps } of plan.requests.values()) {
    const perS = rateOf(plan, rates, name)
    offer(clients, perS)
    if (clients.to !== entry.name) offer(partOf(plan, clients.to), perS)
    offerToApp(entry, steps, perS)
  }
  for (const { database } of partsOfKind(plan, 'relay'))
    offer(partOf(plan, database), 1000 / relayOptions.defaults.pollMs, 1)
  return new Map(
    [...tallies].map(([part, { perS, work }]) => {
      const capacity = capacityOf(part)
      return [part, { perS, busy: capacity === undefined ? null : work / capacity }]
    }),
  )
}
