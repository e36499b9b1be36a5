import { freezeJson, type Json } from '#/engine/kernel/json.ts'
import type { AnyProtocol } from '#/engine/kernel/protocol.ts'
import { msToUs } from '#/engine/kernel/time.ts'
import { CONNECTION_REFUSED, DECLINED, ERROR_REASON, NOTE_TEXTS } from '#/engine/kernel/trace-texts.ts'
import { nodeDefaults } from '#/engine/lab/definition/defaults.ts'
import { defaultLinkSpec } from '#/engine/lab/language/link-properties.ts'
import { protocolsByName } from '#/engine/protocols/registry.ts'
import type { Call } from '#/engine/protocols/shared/call.ts'
import type { LinkSpec, NodeSpec, SimSpec } from '#/engine/sim/spec.ts'
import type { ByzantineContext, ByzantineStrategy } from '#/engine/sim/strategy.ts'
import { type DaySetup, derivedFaultOf, isAimed } from '../reading/demands.ts'
import { idsOf, isReplicated, type Machine } from '../reading/parts.ts'
import { type DesignPlan, distanceMsOf, findStep, longestDistanceMsOf, partsOfKind } from '../reading/plan.ts'
import { type Step, stepsToFail, withAction } from '../reading/steps.ts'
import { FIRST_ELECTION_SHARE, setupOf } from './machine-setup.ts'
import { type TracedMessage, tracedProtocol } from './traced-protocol.ts'

export const LOCAL_LATENCY_MS = { uniform: { min: 1, max: 2 } } as const

/** When the first request is sent. By then every database has elected its leader. */
export const openingMsOf = (plan: DesignPlan): number => {
  const elections = partsOfKind(plan, 'database').filter(({ replication }) => replication === 'majority')
  const roundsMs = 4 * longestDistanceMsOf(plan)
  const electedMs = elections.map(({ failoverMs }) => FIRST_ELECTION_SHARE.max * failoverMs + roundsMs + 100)
  return 1000 * Math.max(1, ...electedMs.map(ms => Math.ceil(ms / 1000)))
}

export const openingUsOf = (plan: DesignPlan): number => msToUs(openingMsOf(plan))

export const latencyOf = (plan: DesignPlan, from: Machine, to: Machine, extraMs = 0): LinkSpec['latencyMs'] => {
  const distanceMs = distanceMsOf(plan, from, to)
  const { min, max } = LOCAL_LATENCY_MS.uniform
  return distanceMs > 0 ? distanceMs + extraMs : { uniform: { min: min + extraMs, max: max + extraMs } }
}

const failureOf = (message: Json, reason: string): Json | undefined => {
  const { t, op, attempt } = message as unknown as Call
  return t === 'call' ? { t: 'answer', op, attempt, result: { outcome: 'fail', reason } } : undefined
}

/** A crashed process's host refuses calls. It refuses a job only if the queue counts deliveries, and needs to know. */
const refusalOf = (plan: DesignPlan, message: Json): Json | undefined => {
  const content = message as unknown as TracedMessage
  if (content.t !== 'deliver') return failureOf(message, CONNECTION_REFUSED)
  const queue = findStep(plan, content.step)?.at
  return queue?.kind === 'queue' && queue.maxDeliveries !== null
    ? { t: 'undelivered', id: content.id, delivery: content.attempt }
    : undefined
}

/** A machine that fails the calls and jobs for which `applies` holds, and otherwise works as usual. */
const failingStrategy = (
  name: string,
  reason: string,
  note: string,
  applies: (call: Pick<Call, 'step'>) => boolean,
): ByzantineStrategy => ({
  name,
  description: `answers with "${reason}"`,
  initial: () => ({}),
  onEvent: ({ event, out, send, runHonestly }: ByzantineContext): void => {
    const call = event.type === 'message' ? (event.message as unknown as TracedMessage) : undefined
    if (event.type !== 'message' || !(call?.t === 'call' || call?.t === 'deliver') || !applies(call)) {
      for (const outgoing of runHonestly()) send(outgoing)
      return
    }
    out.note(note, { op: call.op })
    const message = failureOf(event.message, reason)
    if (message !== undefined) send({ to: event.from, message })
  },
})

/** The names of the strategies with which a fault makes a machine fail calls. */
export const STRATEGY_NAMES = {
  failsAll: 'errors',
  /** Fails only the calls of `stepsToFail`. */
  fails: ({ id }: Step) => `fails ${id}`,
  declines: ({ id }: Step) => `declines ${id}`,
} as const

const strategiesOf = (plan: DesignPlan): readonly ByzantineStrategy[] => {
  const steps = [...plan.steps.values()]
  return [
    failingStrategy(STRATEGY_NAMES.failsAll, ERROR_REASON, NOTE_TEXTS.errs, () => true),
    ...steps.map(step => {
      const failed = stepsToFail(step)
      return failingStrategy(STRATEGY_NAMES.fails(step), ERROR_REASON, NOTE_TEXTS.errs, call =>
        failed.some(({ id }) => id === call.step),
      )
    }),
    ...withAction(steps, 'call').map(step =>
      failingStrategy(STRATEGY_NAMES.declines(step), DECLINED, NOTE_TEXTS.declines, call => call.step === step.id),
    ),
  ]
}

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
