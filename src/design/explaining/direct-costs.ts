// Where the time of a call went, as far as it was spent on the network or in a database, and not in a further call.
import { groupBy } from '#/engine/kernel/group-by.ts'
import { maxBy, sum } from '#/engine/kernel/sum.ts'
import { msToUs } from '#/engine/kernel/time.ts'
import type { Machine } from '../reading/parts.ts'
import { distanceMsOf } from '../reading/plan.ts'
import type { Period } from '../running/observations.ts'
import type { DesignRun } from '../running/run-scenario.ts'
import type { Span } from '../running/spans.ts'
import type { Diagnosis } from './diagnosis.ts'
import { causeAtDatabase, NOTABLE_US, SLOW_FACTOR } from './direct-causes.ts'

/** Time on the critical path, and what it was spent on. */
export interface TimeCost {
  readonly cause: Diagnosis
  readonly us: number
}

/** Time that would be spent on a calm day too counts for less than time that is lost to something unusual. */
const USUAL_WEIGHT = 0.25

export const usualCost = (cause: Diagnosis, us: number): TimeCost => ({ cause, us: USUAL_WEIGHT * us })

export const costliestCause = (costs: readonly TimeCost[]): Diagnosis | undefined => {
  const groups = [...groupBy(costs, ({ cause }) => `${cause.mechanism} ${cause.part.name}`).values()]
  return maxBy(groups, group => sum(group.map(({ us }) => us)))?.[0].cause
}

/** For a message that travelled for `tookUs`, of which `countedUs` lie on the critical path. */
export const travelCosts = (
  { plan }: DesignRun,
  span: Span,
  sender: Machine,
  tookUs: number,
  countedUs: number,
): readonly TimeCost[] => {
  const distanceUs = msToUs(distanceMsOf(plan, span.from, span.to))
  const extraUs = countedUs - distanceUs
  // At a database that has a capacity, a delay of a few times its time for a query is normal.
  const isBusy =
    sender.part.kind === 'database' &&
    sender.part.capacity !== null &&
    tookUs - distanceUs < (2 * SLOW_FACTOR * 1e6) / sender.part.capacity.perS
  const isDelayed = tookUs - distanceUs > NOTABLE_US && !isBusy
  const costs: TimeCost[] = []
  if (distanceUs > 0)
    costs.push({ cause: { mechanism: 'too-far', part: span.to.part, span }, us: Math.min(distanceUs, countedUs) })
  if (isDelayed && extraUs > 0) costs.push({ cause: { mechanism: 'slowed', part: sender.part, span }, us: extraUs })
  return costs
}

export const costsAtDatabase = (run: DesignRun, span: Span, period: Period): readonly TimeCost[] => {
  const { part } = span.to
  const us = period.toUs - period.fromUs
  const cause = part.kind === 'database' ? causeAtDatabase(run, span, part, period) : null
  if (cause !== null) return [{ cause, us }]
  const hasDistantPeer = part.machines.some(peer => distanceMsOf(run.plan, span.to, peer) > 0)
  const hasTravelled = hasDistantPeer && us > NOTABLE_US && !(part.kind === 'database' && part.capacity)
  return [
    hasTravelled
      ? { cause: { mechanism: 'too-far', part, span }, us }
      : usualCost({ mechanism: 'no-answer', part, span }, us),
  ]
}
