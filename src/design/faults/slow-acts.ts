// The acts that slow a part down, or make its replicas lag.
import { msToUs } from '#/engine/kernel/time.ts'
import type { LinkSpec } from '#/engine/sim/spec.ts'
import { burstOf } from '../compiling/machine-setup.ts'
import { latencyOf } from '../compiling/timing.ts'
import { type Day, isDerived } from '../reading/demands.ts'
import { offeredLoadsOf } from '../reading/offered-load.ts'
import { type App, countsReplication, hasPrimaryAndReplicas, type Machine, type Part } from '../reading/parts.ts'
import type { DesignPlan } from '../reading/plan.ts'
import { reconfigure, type ScenarioAct } from './scenario.ts'

export const SLOWDOWN = 10

const setLatency = (from: Machine, to: Machine, latencyMs: LinkSpec['latencyMs']): ScenarioAct => ({
  act: 'link',
  links: [[from.id, to.id]],
  set: { latencyMs },
})

/** Sets how long messages from a database's first machine to its others take; null for the usual time. */
export const lagActs = (
  plan: DesignPlan,
  { machines: [first, ...replicas] }: Pick<Part, 'machines'>,
  ms: number | null,
): readonly ScenarioAct[] => replicas.map(replica => setLatency(first, replica, ms ?? latencyOf(plan, first, replica)))

/** Holds up what a part sends to other parts, without limiting how much it can send. */
const delayActs = (plan: DesignPlan, part: Part, extraMs: number): readonly ScenarioAct[] => {
  const peers = new Set(plan.wires.flatMap(({ from, to }) => (from === part ? to : to === part ? from : [])))
  const receivers = [...peers].flatMap(({ machines }) => machines)
  return part.machines.flatMap(from => receivers.map(to => setLatency(from, to, latencyOf(plan, from, to, extraMs))))
}

/** `restMs` stands for requests that scaling has left out. They would be slowed too, so it grows in proportion. */
const slowedRestMsOf = (plan: DesignPlan, app: App, takesMs: number): number => {
  const { busy, perS } = offeredLoadsOf(plan).get(app)!
  const workMs = (1000 * (busy ?? 0) * app.workers * app.machines.length) / perS - app.restMs
  return Math.round((app.restMs * (workMs - app.takesMs + takesMs)) / workMs)
}

/**
 * Makes a part take `takesMs`, or its usual time for null. A part without a capacity only delays its messages. On a
 * derived day, one with a capacity keeps a tenth of it.
 */
export const slowActs = (plan: DesignPlan, day: Day, part: Part, takesMs: number | null): readonly ScenarioAct[] => {
  const configure = (option: string, ms: number, others = {}): readonly ScenarioAct[] =>
    part.machines.map(machine => reconfigure(plan, machine, { [option]: ms, ...others }, day))
  if (part.kind === 'app' && part.restMs > 0 && takesMs !== null)
    return configure('processingMs', takesMs, { restMs: slowedRestMsOf(plan, part, takesMs) })
  if ('takesMs' in part) return configure('processingMs', takesMs ?? part.takesMs)
  if (part.kind !== 'database' || part.capacity === null) return delayActs(plan, part, takesMs ?? 0)
  const usualMs = 1000 / part.capacity.perS
  const workMs = takesMs !== null && isDerived(day) ? SLOWDOWN * usualMs : (takesMs ?? usualMs)
  const saved = burstOf(plan, part, workMs / usualMs)
  const burst = saved && { burst: { tokens: saved.burst, quickUs: msToUs(saved.burstMs) } }
  const work = countsReplication(part)
    ? part.machines.map(({ id }): ScenarioAct => ({ act: 'slow', node: id, costUs: msToUs(workMs), ...burst }))
    : configure(hasPrimaryAndReplicas(part) ? 'callMs' : 'processingMs', workMs, saved)
  return [
    ...work,
    ...delayActs(plan, part, Math.max(0, (takesMs ?? part.capacity.queryMs) - (saved?.burstMs ?? workMs))),
  ]
}
