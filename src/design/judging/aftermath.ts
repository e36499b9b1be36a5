// What a day with one fault shows besides its shares: how hard the callers hit the failing part, and whether the system
// came back by itself.
import { maxBy } from '#/engine/kernel/sum.ts'
import { msToUs } from '#/engine/kernel/time.ts'
import { openingMsOf, openingUsOf } from '../compiling/timing.ts'
import { periodOf } from '../faults/day-cues.ts'
import { derivedFaultOf, subjectsOf } from '../reading/demands.ts'
import type { DesignRun } from '../running/run-scenario.ts'
import { isFollowUp, type RequestTrace } from '../running/spans.ts'
import { isHealthy, RECOVERY_WINDOW_US } from '../running/traffic.ts'

export interface Aftermath {
  /** `afterMs` is the time from the end of the fault to the last failure, or without a recovery to the last request. */
  readonly recovery: { readonly hasRecovered: boolean; readonly afterMs: number } | null
  /** The most calls that one request caused at the failing part while the fault lasted. */
  readonly amplification: { readonly request: string; readonly part: string; readonly calls: number } | null
}

export const NO_AFTERMATH: Aftermath = { recovery: null, amplification: null }

/** Null if nothing failed, or if requests were failing before the fault too. */
const recoveryOf = (run: DesignRun, faultEndUs: number, recoveryMs: number): Aftermath['recovery'] => {
  const traces = [...run.traces.values()].filter(({ sent }) => sent.atUs <= run.trafficEndUs)
  const lastFailure = traces.findLast(({ op }) => op.outcome !== 'ok')
  if (!lastFailure || !isHealthy(traces, openingUsOf(run.plan) + RECOVERY_WINDOW_US / 2)) return null
  // The traffic ends early only if the system has recovered.
  const hasWaitedInFull = run.trafficEndUs >= msToUs(openingMsOf(run.plan) + run.scenario.day.lastsMs + recoveryMs)
  const hasRecovered = !hasWaitedInFull || isHealthy(traces, run.trafficEndUs)
  return {
    hasRecovered,
    afterMs: Math.max(0, (hasRecovered ? lastFailure.sent.atUs : run.trafficEndUs) - faultEndUs) / 1000,
  }
}

const amplificationOf = (run: DesignRun, part: string, fromUs: number, toUs: number): Aftermath['amplification'] => {
  const countCalls = ({ spans }: RequestTrace): number =>
    spans.filter(
      span => span.to.part.name === part && span.sent.atUs >= fromUs && span.sent.atUs < toUs && !isFollowUp(span),
    ).length
  const most = maxBy([...run.traces.values()], countCalls)
  return most && countCalls(most) > 0 ? { request: most.request.name, part, calls: countCalls(most) } : null
}

export const aftermathOf = (run: DesignRun): Aftermath => {
  const { day } = run.scenario
  const [fault] = day.faults ?? []
  if (fault === undefined) return NO_AFTERMATH
  const [fromUs = 0, toUs = 0] = periodOf(run.plan, day, fault).map(msToUs)
  const derived = derivedFaultOf(day)
  const part = derived ? derived.part : subjectsOf(fault)[0]
  return {
    recovery: derived ? recoveryOf(run, toUs, derived.recoveryMs) : null,
    amplification: part ? amplificationOf(run, part, fromUs, toUs) : null,
  }
}
