// Turns the faults of a day into cues for the simulator.

import type { History } from '#/engine/kernel/operation.ts'
import { msToUs } from '#/engine/kernel/time.ts'
import type { TraceEvent } from '#/engine/kernel/trace.ts'
import { STRATEGY_NAMES } from '../compiling/failing-machines.ts'
import { openingMsOf } from '../compiling/timing.ts'
import { contentOf } from '../compiling/traced-protocol.ts'
import { type Day, type DayFault, isDerived, subjectsOf } from '../reading/demands.ts'
import { countsReplication, type Machine, type Queue } from '../reading/parts.ts'
import { consumersOf, type DesignPlan, machinesIn, partOf, partsOfKind } from '../reading/plan.ts'
import {
  after,
  atStart,
  type Cue,
  crash,
  cutAndHeal,
  drop,
  pause,
  powerOff,
  restart,
  resume,
  type ScenarioAct,
  send,
  setLoss,
  setStrategy,
  sidesAround,
} from './scenario.ts'
import { lagActs, slowActs } from './slow-acts.ts'

/** A lag builds up in steps, because a sudden gap in the heartbeats would bring about a failover. */
const LAG_STEP = { byMs: 400, everyMs: 250 }

/** When a fault begins and ends, in ms from the start of the run. */
export const periodOf = (plan: DesignPlan, day: Day, fault: DayFault): readonly [number, number] => {
  const openingMs = openingMsOf(plan)
  if ('poison' in fault) return [openingMs, Infinity]
  const fromMs = openingMs + (fault.atMs ?? 0)
  return [fromMs, fault.forMs === undefined ? openingMs + day.lastsMs : fromMs + fault.forMs]
}

/** The job crashes every machine that takes it. It is never acknowledged, so its queue delivers it again. */
const poisonCues = (
  plan: DesignPlan,
  { poison, nth, restartMs }: Extract<DayFault, { poison: string }>,
): readonly Cue[] => {
  const queue = partOf(plan, poison) as Queue
  const sender = [...plan.requests.values()].find(({ allSteps }) => allSteps.some(({ at }) => at === queue))
  const client = sender?.clients.machines[0].id
  const takes = (machine: Machine, { cause }: TraceEvent, history: History): boolean =>
    cause.type === 'deliver' &&
    cause.node === machine.id &&
    cause.message.from === poison &&
    contentOf(cause.message)?.t === 'deliver' &&
    cause.message.info.op === history.filter(op => op.client === client && op.kind === 'write')[nth - 1]?.id
  return consumersOf(plan, queue)
    .flatMap(({ machines }) => machines)
    .map(machine => ({
      when: { holds: (event, history) => takes(machine, event, history), repeats: true },
      acts: [crash(machine)],
      follows: [after(restartMs, restart(machine))],
    }))
}

/** The acts that begin a fault, and those that end it. */
export type FaultSwitch = { readonly on: readonly ScenarioAct[]; readonly off: readonly ScenarioAct[] }

export const switchOf = (
  plan: DesignPlan,
  day: Day,
  fault: Exclude<DayFault, { poison: string } | { lag: string }>,
): FaultSwitch => {
  const [machines = [], others = []] = subjectsOf(fault).map(subject => machinesIn(plan, subject))
  const first = machines.slice(0, 1)
  if ('crash' in fault) {
    const victims = fault.replica ? machines.slice(1, 2) : first
    return { on: victims.map(crash), off: victims.map(victim => restart(victim)) }
  }
  if ('destroy' in fault) return { on: first.map(powerOff), off: first.map(victim => restart(victim, 'lost')) }
  if ('freeze' in fault) return { on: first.map(pause), off: first.map(resume) }
  if ('error' in fault)
    return { on: setStrategy({ machines }, STRATEGY_NAMES.failsAll), off: setStrategy({ machines }, null) }
  if ('slow' in fault) {
    const part = partOf(plan, fault.slow)
    return { on: slowActs(plan, day, part, fault.takesMs), off: slowActs(plan, day, part, null) }
  }
  if ('loses' in fault)
    return { on: [setLoss(machines, others, fault.percent / 100)], off: [setLoss(machines, others, 0)] }
  if ('outage' in fault) {
    const servers = machines.filter(({ part }) => part.kind !== 'clients')
    return { on: servers.map(powerOff), off: servers.map(server => restart(server)) }
  }
  if ('lossy' in fault) {
    const omit = (probability: number): readonly ScenarioAct[] =>
      (['send', 'receive'] as const).flatMap(direction =>
        machines.map(({ id }): ScenarioAct => ({ act: 'omit', node: id, direction, probability })),
      )
    return { on: omit(fault.percent / 100), off: omit(0) }
  }
  const [cut, heal] = 'cut' in fault ? cutAndHeal(machines, others) : cutAndHeal(...sidesAround(plan, fault.isolate))
  return { on: [cut], off: [heal] }
}

/**
 * Drops every nth answer to each step. With losses at random, luck would decide the share of a rare request. The seed
 * decides which answer is the first.
 */
const evenLossCue = (plan: DesignPlan, day: Day, fault: Extract<DayFault, { loses: unknown }>, seed: number): Cue => {
  const [fromMs, toMs] = periodOf(plan, day, fault)
  const [sender, receiver] = fault.loses
  const stepsByCall = new Map<string, string>()
  // Acknowledgements belong to no step, and are counted together.
  const countsByStep = new Map<string | undefined, number>()
  const lostIn = ({ effects }: TraceEvent): readonly ScenarioAct[] =>
    effects.flatMap((effect): ScenarioAct | [] => {
      const content = effect.type === 'sent' && contentOf(effect.message)
      if (!content) return []
      const { id, from, to } = effect.message
      if (content.t === 'call') stepsByCall.set(`${content.op} ${content.attempt} ${to}`, content.step ?? content.key)
      const isOnLink = plan.machines.get(from)?.part.name === sender && plan.machines.get(to)?.part.name === receiver
      if (!isOnLink || (content.t !== 'answer' && content.t !== 'ack')) return []
      const step = content.t === 'ack' ? undefined : stepsByCall.get(`${content.op} ${content.attempt} ${from}`)
      // Each step starts its count elsewhere, so that the steps of one request do not all lose their answers.
      const count = (countsByStep.get(step) ?? seed + 2 * countsByStep.size) + 1
      countsByStep.set(step, count)
      return count % Math.round(100 / fault.percent) === 0 ? drop(id) : []
    })
  const holds = ({ atUs, cause }: TraceEvent): boolean => atUs < msToUs(toMs) && cause.type !== 'act'
  return { ...after(fromMs), follows: [{ when: { holds, repeats: true }, acts: lostIn }] }
}

const cuesOfFault = (plan: DesignPlan, day: Day, fault: DayFault, seed: number): readonly Cue[] => {
  if ('poison' in fault) return poisonCues(plan, fault)
  if ('loses' in fault && isDerived(day)) return [evenLossCue(plan, day, fault, seed)]
  const [fromMs, toMs] = periodOf(plan, day, fault)
  if (!('lag' in fault)) {
    const { on, off } = switchOf(plan, day, fault)
    return [after(fromMs, ...on), after(toMs, ...off)]
  }
  const database = partOf(plan, fault.lag)
  const steps = Array.from({ length: Math.ceil(fault.takesMs / LAG_STEP.byMs) }, (_, step) => ({
    atMs: fromMs + step * LAG_STEP.everyMs,
    lagMs: Math.min(fault.takesMs, (step + 1) * LAG_STEP.byMs),
  }))
  return [...steps.filter(({ atMs }) => atMs < toMs), { atMs: toMs, lagMs: null }].map(({ atMs, lagMs }) =>
    after(atMs, ...lagActs(plan, database, lagMs)),
  )
}

export const cuesOfDay = (plan: DesignPlan, day: Day, seed: number): readonly Cue[] => {
  const { burst, faults = [] } = day
  const sendAtOnce = (request: string, turn: number): Cue => after(openingMsOf(plan), send(plan, request, turn, true))
  // Protocols have no option for a cost per event, or for the slowness that a database had before its capacity was
  // scaled up. So both are set by an act at the start of the run.
  const limited = partsOfKind(plan, 'database').filter(
    part => countsReplication(part) || (part.capacity && part.capacity.queryMs > 1000 / part.capacity.perS),
  )
  return [
    ...limited.map(part => atStart(...slowActs(plan, day, part, null))),
    ...(burst ? Array.from({ length: burst.count }, (_, turn) => sendAtOnce(burst.request, turn)) : []),
    ...faults.flatMap(fault => cuesOfFault(plan, day, fault, seed)),
  ]
}
