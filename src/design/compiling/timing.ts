import { msToUs } from '#/engine/kernel/time.ts'
import type { LinkSpec } from '#/engine/sim/spec.ts'
import type { Machine } from '../reading/parts.ts'
import { type DesignPlan, distanceMsOf, longestDistanceMsOf, partsOfKind } from '../reading/plan.ts'
import { FIRST_ELECTION_SHARE } from './machine-setup.ts'

export const LOCAL_LATENCY_MS = { uniform: { min: 1, max: 2 } } as const

/** A vote and a new leader's first heartbeat each take a round trip. */
const TRIPS_PER_ELECTION = 4
const ELECTION_MARGIN_MS = 100

/** When the first request is sent. By then every database has elected its leader. */
export const openingMsOf = (plan: DesignPlan): number => {
  const elections = partsOfKind(plan, 'database').filter(({ replication }) => replication === 'majority')
  const votingMs = TRIPS_PER_ELECTION * longestDistanceMsOf(plan) + ELECTION_MARGIN_MS
  const electedMs = elections.map(({ failoverMs }) => FIRST_ELECTION_SHARE.max * failoverMs + votingMs)
  return 1000 * Math.max(1, ...electedMs.map(ms => Math.ceil(ms / 1000)))
}

export const openingUsOf = (plan: DesignPlan): number => msToUs(openingMsOf(plan))

export const latencyOf = (plan: DesignPlan, from: Machine, to: Machine, extraMs = 0): LinkSpec['latencyMs'] => {
  const distanceMs = distanceMsOf(plan, from, to)
  const { min, max } = LOCAL_LATENCY_MS.uniform
  return distanceMs > 0 ? distanceMs + extraMs : { uniform: { min: min + extraMs, max: max + extraMs } }
}

export const distantLinksOf = (plan: DesignPlan): { readonly [link: string]: { readonly latencyMs: number } } => {
  const machines = plan.design.distances === undefined ? [] : [...plan.machines.values()]
  return Object.fromEntries(
    machines.flatMap(from =>
      machines
        .filter(to => distanceMsOf(plan, from, to) > 0)
        .map(to => [`${from.id}>${to.id}`, { latencyMs: distanceMsOf(plan, from, to) }]),
    ),
  )
}
