// The diagram of a plan before anything has run. Its loads come from arithmetic.
import { formatCount } from '#/engine/kernel/plural.ts'
import { sum } from '#/engine/kernel/sum.ts'
import { formatDuration } from '#/engine/kernel/time.ts'
import type { SystemPart, SystemPlace, SystemShape } from '#/engine/pictures/shapes/system.ts'
import { heartbeatMsOf } from '../compiling/machine-setup.ts'
import { placeNameOf } from '../explaining/names.ts'
import { offeredLoadsOf, type Rates } from '../reading/offered-load.ts'
import { type Database, failsOver, type Machine, type Part } from '../reading/parts.ts'
import { type DesignPlan, distanceMsOf } from '../reading/plan.ts'
import { ratesOf } from '../running/traffic.ts'

const formatRate = (perS: number): string => `${Number(perS.toFixed(perS < 10 ? 2 : 0))}/s`

/** The messages a second that a primary gets from its replicas. */
const replicationPerSOf = (plan: DesignPlan, rates: Rates, part: Database, queriesPerS: number): number => {
  const writes = [...plan.steps.values()].filter(step => step.target === part && step.action !== 'read')
  const confirmsReads = part.replication === 'majority' && part.reads === 'latest'
  const confirmedPerS = confirmsReads ? queriesPerS : sum(writes.map(({ request }) => rates[request] ?? 0))
  return (part.machines.length - 1) * (confirmedPerS + 1000 / heartbeatMsOf(part))
}

/** The share of each part's capacity that these rates need if nothing fails. A part without a limit has no entry. */
export const plannedLoadsOf = (plan: DesignPlan, perS: Rates): ReadonlyMap<Part, number> => {
  const rates = ratesOf(plan, { perS })
  return new Map(
    [...offeredLoadsOf(plan, rates)].flatMap(([part, { perS: queriesPerS, busy }]) => {
      if (busy === null) return []
      if (part.kind !== 'database' || part.capacity?.counts !== 'messages' || !failsOver(part)) return [[part, busy]]
      return [[part, busy + replicationPerSOf(plan, rates, part, queriesPerS) / part.capacity.perS]]
    }),
  )
}

const capacityOf = (part: Part, perS: number): readonly string[] => {
  switch (part.kind) {
    case 'clients':
      return [formatRate(perS)]
    case 'app':
      return [formatCount(part.workers * part.machines.length, 'worker')]
    case 'cache':
      return [`TTL ${formatDuration(part.ttlMs)}`]
    case 'provider':
      return [formatDuration(part.takesMs)]
    case 'database':
      return part.capacity ? [`max ${formatRate(part.capacity.perS)}`] : []
    default:
      return []
  }
}

/** Empty if all machines are in one place, because the diagram then needs no bands. */
const placesOf = (plan: DesignPlan): readonly SystemPlace[] => {
  const machines = [...plan.machines.values()]
  const places = plan.places.flatMap(name => machines.find(({ place }) => place === name) ?? [])
  return (places.length < 2 ? [] : places).map(machine => {
    const ms = distanceMsOf(plan, places[0] as Machine, machine)
    return { name: placeNameOf(machine.place as string), note: ms > 0 ? `${formatDuration(ms)} away` : undefined }
  })
}

/** A part's id is its name. Parts, machines and wires are in the plan's order. */
export const plannedSystemOf = (plan: DesignPlan, rates: Rates = {}, hasPrices = true): SystemShape => {
  const offered = offeredLoadsOf(plan, rates)
  const loads = plannedLoadsOf(plan, rates)
  const places = placesOf(plan)
  const parts = [...plan.parts.values()].map((part): SystemPart => {
    const { name, kind, machines, price } = part
    const isOutside = kind === 'clients' && (places.length === 0 || machines[0].place === undefined)
    return {
      id: name,
      name,
      kind,
      ...(part.kind === 'database' && { primaryCalled: part.primaryCalled }),
      machines: (isOutside ? [] : machines).map(({ place }, index) => ({
        state: 'up',
        isPrimary: index === 0 && failsOver(part),
        place: place === undefined || places.length === 0 ? undefined : placeNameOf(place),
      })),
      facts: [
        ...capacityOf(part, offered.get(part)?.perS ?? 0),
        ...(hasPrices && price > 0 ? [`$${price * machines.length}`] : []),
      ],
      load: loads.get(part),
    }
  })
  return { parts, wires: plan.wires.map(({ from, to, kind }) => ({ from: from.name, to: to.name, kind })), places }
}
