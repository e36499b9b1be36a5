// A lapse is a request that ends with an effect twice, or with one effect but not another, whether or not a promise
// forbids that. A remedy must not add lapses. Like a promise, they are judged by what is held at the end of a run.
import { groupBy } from '#/engine/kernel/group-by.ts'
import { dayIdOf, type Scenario } from '../faults/scenario.ts'
import { CONFIRMED, type DataPromise } from '../reading/demands.ts'
import { isEffect } from '../reading/effects.ts'
import type { Request } from '../reading/plan.ts'
import { flatten, isListStep, type Step } from '../reading/steps.ts'
import { countHeld } from '../running/holdings.ts'
import { tracesOf } from '../running/observations.ts'
import type { DesignRun } from '../running/run-scenario.ts'
import { isConfirmed, type RequestTrace } from '../running/spans.ts'
import { holdersOf, wasDeclined } from './audit-lists.ts'

/** How bad a run's faults are. A lapse that used to take a lost disk is new if a mere crash now causes it. */
const SEVERITIES = { noFault: 0, fault: 1, lostDisk: 2 } as const

/** A save, a call or a list's item. `step` is the first that can produce it. */
interface Effect {
  /** Unique within its request: `save order`. */
  readonly id: string
  readonly step: Step
}

/** How often a request has each effect at the end of a run. */
type Counters = ReadonlyMap<Effect, (trace: RequestTrace) => number>

/** In a gap, the request lacks `effect` although it has the effect `beside`, or an OK if that is null. */
type Flaw =
  | { readonly kind: 'repeat'; readonly effect: Effect }
  | { readonly kind: 'gap'; readonly effect: Effect; readonly beside: Effect | null }

export type Lapse = Flaw & {
  readonly request: string
  readonly severity: number
  /** The ids of the faults in which disks were lost, such as `destroy:db`. */
  readonly lostDisks: readonly string[]
  readonly scenario: Scenario
}

/** For each flaw of each kind of request, the lapse with the lowest severity. */
export type Lapses = Map<string, Lapse>

/** Completes the sentence "A request could ...". */
export const describeFlaw = (flaw: Flaw): string => {
  const { name } = flaw.effect.step
  if (flaw.kind === 'repeat') return `get its ${name} twice`
  return flaw.beside ? `end with its ${flaw.beside.step.name} but no ${name}` : `be confirmed without its ${name}`
}

/** The promise that a lapse would break. Null if it lacks an item of a list, which no promise can ask for. */
export const promiseAgainst = (lapse: Lapse): DataPromise | null => {
  const { step } = lapse.effect
  const rule =
    lapse.kind === 'repeat' ? { once: step.name } : { every: lapse.beside?.step.name ?? CONFIRMED, has: step.name }
  return isEffect(step) ? { says: describeFlaw(lapse), request: lapse.request, ...rule } : null
}

const keyOf = (request: string, flaw: Flaw): string =>
  flaw.kind === 'repeat'
    ? `${request}: ${flaw.effect.id} twice`
    : `${request}: ${flaw.beside?.id ?? CONFIRMED} without ${flaw.effect.id}`

const circumstancesOf = ({ plan, scenario }: DesignRun): Pick<Lapse, 'severity' | 'lostDisks' | 'scenario'> => {
  const { day, faultIds = day.faults || day.perS ? [day.title] : [] } = scenario
  const lostDisks = faultIds.filter(id => plan.parts.values().some(part => id === dayIdOf('destroy', part)))
  const withoutLoss = faultIds.length > 0 ? SEVERITIES.fault : SEVERITIES.noFault
  return { scenario, lostDisks, severity: lostDisks.length > 0 ? SEVERITIES.lostDisk : withoutLoss }
}

export const countedStepsOf = ({ allSteps }: Request): readonly Step[] =>
  allSteps.filter(step => isEffect(step) || isListStep(step))

const counterOf = (run: DesignRun, steps: readonly [Step, ...Step[]]): ((trace: RequestTrace) => number) => {
  const [first] = steps
  if (!isListStep(first)) return trace => countHeld(run, trace, steps)
  const holders = new Set(holdersOf(run, first))
  return ({ op }) => Number(holders.has(op.id))
}

const countersOf = (run: DesignRun, request: Request): Counters => {
  const groups = groupBy(countedStepsOf(request), ({ action, name }) => `${action} ${name}`)
  return new Map([...groups].map(([id, steps]) => [{ id, step: steps[0] }, counterOf(run, steps)]))
}

const flawsOf = (trace: RequestTrace, counters: Counters): readonly Flaw[] => {
  const counts = [...counters].map(([effect, countIn]) => ({ effect, count: countIn(trace) }))
  const isDeclined = wasDeclined(trace)
  // As for a promise, a decline may leave a record behind, but no call or item.
  const held = counts.flatMap(({ effect, count }) =>
    count > 0 && !(isDeclined && effect.step.action === 'save') ? effect : [],
  )
  return counts.flatMap(({ effect, count }): readonly Flaw[] => {
    if (count > 0) return count > 1 ? [{ kind: 'repeat', effect }] : []
    // An unfinished call to an app is no gap beside its own steps, because those are counted one by one.
    const others = held.filter(other => !flatten(effect.step.steps).includes(other.step))
    const isOwed = isConfirmed(trace.op) && !isDeclined
    return (isOwed ? [null, ...others] : others).map(beside => ({ kind: 'gap', effect, beside }))
  })
}

/** Adds the lapses of a run to `lapses`. */
export const noteLapses = (run: DesignRun, lapses: Lapses): void => {
  if (run.ending === 'cut-short') return
  const circumstances = circumstancesOf(run)
  for (const request of run.plan.requests.values()) {
    const traces = tracesOf(run, request.name)
    if (traces.length === 0) continue
    const counters = countersOf(run, request)
    for (const flaw of traces.flatMap(trace => flawsOf(trace, counters))) {
      const key = keyOf(request.name, flaw)
      if (circumstances.severity < (lapses.get(key)?.severity ?? Infinity))
        lapses.set(key, { ...flaw, request: request.name, ...circumstances })
    }
  }
}
