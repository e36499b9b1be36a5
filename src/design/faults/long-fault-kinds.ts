// The kinds of fault that can be made to last for any time.
import { type DataPromise, type Day, type DayFault, derivedFaultOf } from '../reading/demands.ts'
import { hasPrimaryAndReplicas, type Machine, type Part } from '../reading/parts.ts'
import type { DesignPlan } from '../reading/plan.ts'
import type { Span } from '../running/spans.ts'
import { AIMED_DAY } from './aimed-scenario.ts'
import { type FaultSwitch, switchOf } from './day-cues.ts'
import { crash, cutAndHeal, dayIdOf, pause, reconfigure, restart, resume } from './scenario.ts'

export interface LongFaultKind {
  /** The day that has the same fault, for a shorter time. */
  readonly dayId: string
  /** As a clause: `db is frozen`. */
  readonly about: string
  readonly acts: FaultSwitch
  /** The parts whose failover or health check it can set off. */
  readonly tests: readonly Part[]
}

const nameOf = ({ id, part }: Machine): string => (part.machines.length === 1 ? part.called : id)

const errorsAt = (plan: DesignPlan, { to: { part }, kind }: Span): LongFaultKind => ({
  dayId: dayIdOf('error', part),
  about: kind === 'call' ? `every call to ${part.called} gets an error` : `every job fails at ${part.called}`,
  acts: switchOf(plan, AIMED_DAY, { error: part.name }),
  tests: [],
})

export const freezeOf = (machine: Machine): LongFaultKind => ({
  dayId: dayIdOf('freeze', machine.part),
  about: `${nameOf(machine)} is frozen`,
  acts: { on: [pause(machine)], off: [resume(machine)] },
  tests: [machine.part],
})

const crashOf = (machine: Machine): LongFaultKind => ({
  dayId: dayIdOf('crash', machine.part),
  about: `${nameOf(machine)} is down`,
  acts: { on: [crash(machine)], off: [restart(machine)] },
  tests: [machine.part],
})

const cutOf = (plan: DesignPlan, from: Part, to: Part): LongFaultKind => ({
  dayId: dayIdOf('cut', from, to),
  about: `nothing passes between ${from.called} and ${to.called}`,
  acts: switchOf(plan, AIMED_DAY, { cut: [from.name, to.name] }),
  tests: [to],
})

/** The replica only falls further and further behind. Its primary is alive, so it does not take over. */
export const stallOf = (plan: DesignPlan, replica: Machine): LongFaultKind => {
  const { id, part } = replica
  const others = part.machines.filter(machine => machine !== replica)
  const [cut, heal] = cutAndHeal([replica], others)
  const noTakeover = hasPrimaryAndReplicas(part) ? [reconfigure(plan, replica, { failover: 'manual' })] : []
  return {
    dayId: dayIdOf('lag', part),
    about: `${id} gets no writes from the other machines of ${part.called}`,
    acts: { on: [...noTakeover, cut], off: [heal] },
    tests: [],
  }
}

const describePlaceFault = (fault: DayFault): string | null => {
  if ('cut' in fault) return `nothing passes between ${fault.cut.join(' and ')}`
  if ('isolate' in fault) return `nothing reaches or leaves ${fault.isolate}`
  return 'outage' in fault ? `all servers in ${fault.outage} are down` : null
}

export const faultKindsOfPlaces = (plan: DesignPlan, days: readonly Day[]): readonly LongFaultKind[] =>
  days.flatMap(day => {
    const [fault] = day.faults ?? []
    if (!fault || derivedFaultOf(day)?.part || 'poison' in fault || 'lag' in fault) return []
    const about = describePlaceFault(fault)
    return about
      ? { dayId: day.title, about, acts: switchOf(plan, AIMED_DAY, fault), tests: [...plan.parts.values()] }
      : []
  })

/** The promises that are being tested, and the design's derived days. */
export interface LongFaultScope {
  readonly plan: DesignPlan
  readonly days: readonly Day[]
  readonly promises: readonly DataPromise[]
}

/**
 * Errors use up tries the soonest, and a freeze lets work take effect after its caller has given up. The other faults
 * do no worse, so they matter only to a promise that accepts one of those.
 */
export const faultKindsAt = ({ plan, days, promises }: LongFaultScope, span: Span): readonly LongFaultKind[] => {
  const { from, to } = span
  const hasWork = from.part.kind === 'app' || from.part.kind === 'relay'
  const worst = [errorsAt(plan, span), freezeOf(to), ...(hasWork ? [freezeOf(from)] : [])]
  const isAccepted = promises.some(({ accepted = [] }) => worst.some(({ dayId }) => accepted.includes(dayId)))
  const others = isAccepted ? [crashOf(to), cutOf(plan, from.part, to.part), ...faultKindsOfPlaces(plan, days)] : []
  return [...worst, ...others].filter(({ dayId }) => days.some(({ title }) => title === dayId))
}
