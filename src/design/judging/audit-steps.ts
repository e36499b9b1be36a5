// Promises about how a step is run: that the answer waits for it, or that it is not tried too often.

import { type StepPromise, stepNameOf } from '../reading/demands.ts'
import { requestOf } from '../reading/plan.ts'
import { isGroup, type Step } from '../reading/steps.ts'
import { jobsOf } from '../running/jobs.ts'
import { tracesOf } from '../running/observations.ts'
import type { DesignRun } from '../running/run-scenario.ts'
import type { RequestTrace } from '../running/spans.ts'
import { callsFor, chainTo, hasWorked, isConfirmed, isFollowUp, wasAccepted } from '../running/spans.ts'
import type { Breach } from './harm.ts'

const wasAwaited = (trace: RequestTrace, step: Step): boolean =>
  step.isAwaited && callsFor(trace, step).some(call => hasWorked(call) && chainTo(call).every(wasAccepted))

export const breachesAtStep = (run: DesignRun, promise: StepPromise): readonly Breach[] => {
  if (promise.days?.includes(run.scenario.day.title) === false) return []
  const { allSteps } = requestOf(run.plan, promise.request)
  const steps = allSteps.filter(step => step.name === stepNameOf(promise) && !isGroup(step))
  const step = steps[0] as Step
  return tracesOf(run, promise.request).flatMap((trace): Breach | [] => {
    if ('awaits' in promise)
      return isConfirmed(trace.op) && !steps.some(each => wasAwaited(trace, each))
        ? { kind: 'early-answer', promise, trace, step }
        : []
    const { atMost } = promise
    if (step.action === 'enqueue') {
      const job = jobsOf(trace).find(each => each.step === step && each.deliveries.length > atMost)
      return job ? { kind: 'too-many-deliveries', promise, trace, job, atMost } : []
    }
    const calls = steps.flatMap(each => callsFor(trace, each)).filter(call => !isFollowUp(call))
    return calls.length > atMost ? { kind: 'too-many-calls', promise, trace, step, calls } : []
  })
}
