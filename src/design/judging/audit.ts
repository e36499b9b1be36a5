// Promises about data are judged by what the clients were told, and by what the stores and providers hold at the end.

import { CONFIRMED, type DataPromise, isAboutReads, isAboutStep } from '../reading/demands.ts'
import { isEffect } from '../reading/effects.ts'
import { requestOf } from '../reading/plan.ts'
import { effectGroupsNamed, effectsNamed, namesIn } from '../reading/promised-steps.ts'
import { flatten, jobsAround, type Step, withAction } from '../reading/steps.ts'
import { countHeld } from '../running/holdings.ts'
import { hasCrashedConsumer, tracesOf } from '../running/observations.ts'
import { type RefusedCall, refusalsOf } from '../running/refusals.ts'
import type { DesignRun } from '../running/run-scenario.ts'
import { callsFor, hasWorked, isConfirmed, type RequestTrace } from '../running/spans.ts'
import { holdersOf, lostItems, oversoldItems } from './audit-lists.ts'
import { hasReadAfterWrite, staleReadsOf } from './audit-reads.ts'
import { breachesAtStep } from './audit-steps.ts'
import type { Breach } from './harm.ts'

/** A call to an app counts as repeated if the app has repeated any save or call for it. */
const repeatsOf = (run: DesignRun, promise: DataPromise, name: string): readonly Breach[] => {
  const named = effectGroupsNamed(run.plan, promise.request, name)
  const inner = flatten(named.flat().flatMap(step => step.steps)).filter(isEffect)
  const groups = [
    ...inner.map(step => inner.filter(each => each.name === step.name && each.action === step.action)),
    ...named,
  ]
  return tracesOf(run, promise.request).flatMap((trace): Breach | [] => {
    const isRepeated = (group: readonly Step[]): boolean =>
      countHeld(run, trace, group) > 1 &&
      (named.includes(group) || group.flatMap(step => callsFor(trace, step)).length > 1)
    const repeated = groups.find(isRepeated)
    return repeated ? { kind: 'repeat', promise, trace, steps: repeated } : []
  })
}

type EveryPromise = Extract<DataPromise, { every: string }>

/** The declines that can have kept a request from `wanted`. One in a job does not end the request's other jobs. */
const declinesBefore = (trace: RequestTrace, wanted: readonly Step[]): readonly RefusedCall[] =>
  refusalsOf(trace).filter(({ kind, step }) => {
    const [job] = jobsAround(step)
    return (
      kind === 'declined' &&
      (job === undefined || wanted.some(each => each.isAwaited || jobsAround(each).includes(job)))
    )
  })

interface Gap {
  readonly breach: Breach
  /** Whether a decline excuses it. */
  readonly isExempt: boolean
}

/** The requests that have what `every` names, but none of the `wanted` steps. */
const gapsIn = (run: DesignRun, promise: EveryPromise, wanted: readonly Step[]): readonly Gap[] => {
  const { request, every, unless } = promise
  const triggers = effectsNamed(run.plan, request, every)
  const takes = withAction(requestOf(run.plan, request).allSteps, 'take').filter(({ name }) => name === every)
  const holders = takes[0] && holdersOf(run, takes[0])
  const hasTrigger = (trace: RequestTrace): boolean => {
    if (holders) return holders.includes(trace.op.id)
    return every === CONFIRMED ? isConfirmed(trace.op) : countHeld(run, trace, triggers) > 0
  }
  const isExempt = (trace: RequestTrace): boolean => {
    const declines = declinesBefore(trace, wanted)
    const isItselfDeclined = declines.some(({ step }) => flatten(wanted).includes(step))
    if (isItselfDeclined && unless === 'declined') return true
    if (isItselfDeclined && isConfirmed(trace.op)) return false
    const held = triggers.filter(step => countHeld(run, trace, [step]) > 0)
    // A decline excuses the gap if it leaves only records behind, and no call or item.
    return declines.length > 0 && !holders && held.every(({ action }) => action === 'save')
  }
  // No design can finish a poison job, but it has to finish all the others.
  const hasPoison = (run.scenario.day.faults ?? []).some(fault => 'poison' in fault)
  const isPoison = (trace: RequestTrace): boolean => hasPoison && hasCrashedConsumer(run, trace)
  return tracesOf(run, request)
    .filter(trace => countHeld(run, trace, wanted) === 0 && hasTrigger(trace) && !isPoison(trace))
    .map(trace => ({
      breach: { kind: 'gap', promise, trace, wanted, triggers: [...takes, ...triggers] },
      isExempt: isExempt(trace),
    }))
}

const gapsOf = (run: DesignRun, promise: EveryPromise): readonly Gap[] =>
  effectGroupsNamed(run.plan, promise.request, promise.has).flatMap(wanted => gapsIn(run, promise, wanted))

/** How many requests would break a promise if they had not been declined. */
export const countExempt = (run: DesignRun, promise: DataPromise): number =>
  'every' in promise ? gapsOf(run, promise).filter(({ isExempt }) => isExempt).length : 0

/** Whether some request got to all the steps that a promise is about. If none did, the run proves nothing. */
export const wasTested = (run: DesignRun, promise: DataPromise): boolean => {
  if (isAboutReads(promise)) return hasReadAfterWrite(run, promise)
  const steps = requestOf(run.plan, promise.request).allSteps.filter(({ action }) => action !== 'read')
  const has = (trace: RequestTrace, name: string): boolean =>
    name === CONFIRMED
      ? isConfirmed(trace.op)
      : steps.some(step => step.name === name && callsFor(trace, step).some(hasWorked))
  const names = [...namesIn(run.plan, promise), ...('keeps' in promise || 'withinStock' in promise ? [CONFIRMED] : [])]
  return tracesOf(run, promise.request).some(trace => names.every(name => has(trace, name)))
}

export const breachesOf = (run: DesignRun, promise: DataPromise): readonly Breach[] => {
  if (isAboutReads(promise)) return staleReadsOf(run, promise)
  if (isAboutStep(promise)) return breachesAtStep(run, promise)
  if ('once' in promise) return repeatsOf(run, promise, promise.once)
  if ('withinStock' in promise) return oversoldItems(run, promise, promise.withinStock)
  // What is missing from a run that was cut short might still have come.
  if (run.ending === 'cut-short') return []
  if ('keeps' in promise) return lostItems(run, promise, promise.keeps)
  return gapsOf(run, promise).flatMap(({ breach, isExempt }) => (isExempt ? [] : breach))
}
