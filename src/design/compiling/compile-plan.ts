import { freezeJson } from '#/engine/kernel/json.ts'
import type { AnyProtocol } from '#/engine/kernel/protocol.ts'
import { nodeDefaults } from '#/engine/lab/definition/defaults.ts'
import { defaultLinkSpec } from '#/engine/lab/language/link-properties.ts'
import { protocolsByName } from '#/engine/protocols/registry.ts'
import type { NodeSpec, SimSpec } from '#/engine/sim/spec.ts'
import { type DaySetup, derivedFaultOf, isAimed } from '../reading/demands.ts'
import { idsOf, isReplicated, type Machine } from '../reading/parts.ts'
import type { DesignPlan } from '../reading/plan.ts'
import { refusalOf, strategiesOf } from './failing-machines.ts'
import { setupOf } from './machine-setup.ts'
import { distantLinksOf, LOCAL_LATENCY_MS } from './timing.ts'
import { tracedProtocol } from './traced-protocol.ts'

const traced = new Map<string, AnyProtocol>()

const protocolNamed = (name: string): AnyProtocol =>
  traced.getOrInsertComputed(name, () => tracedProtocol(protocolsByName.get(name)?.protocol as AnyProtocol))

const nodeOf = (plan: DesignPlan, machine: Machine, day: DaySetup): NodeSpec => {
  const { protocol, config } = setupOf(plan, machine, day)
  return {
    ...nodeDefaults,
    id: machine.id,
    protocol: protocolNamed(protocol),
    config: freezeJson(config),
    peers: idsOf(machine.part).filter(id => id !== machine.id),
    kind: machine.part.kind === 'clients' ? 'client' : 'server',
    skipsCopiesAndSyncs: !isReplicated(machine.part),
    clock: { offsetUs: 0, ratePpm: 0 },
  }
}

/** The simulator must never end a request, because clients have their own timeouts. */
const NO_DEADLINE_US = 1e15

const compile = (plan: DesignPlan, day: DaySetup): Omit<SimSpec, 'seed'> => ({
  nodes: [...plan.machines.values()].map(machine => nodeOf(plan, machine, day)),
  network: { ...defaultLinkSpec, latencyMs: LOCAL_LATENCY_MS },
  links: distantLinksOf(plan),
  addresses: {},
  deadlineUs: NO_DEADLINE_US,
  strategies: strategiesOf(plan),
  refusalOf: message => refusalOf(plan, message),
})

const specs = new WeakMap<DesignPlan, Map<string, SimSpec>>()

/** Days that set the machines up alike share one spec. */
export const specOf = (plan: DesignPlan, seed: number, day: DaySetup): SimSpec => {
  const key = JSON.stringify([seed, day.stock, derivedFaultOf(day)?.topUps ?? {}, isAimed(day)])
  return specs.getOrInsert(plan, new Map()).getOrInsertComputed(key, () => ({ ...compile(plan, day), seed }))
}
