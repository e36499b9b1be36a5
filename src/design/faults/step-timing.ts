import type { Sliced } from '#/engine/kernel/sliced.ts'
import { openingMsOf } from '../compiling/timing.ts'
import type { DesignPlan } from '../reading/plan.ts'
import type { Step } from '../reading/steps.ts'
import { copiesOf } from '../running/records.ts'
import { callsFor, type Stamp } from '../running/spans.ts'
import { firstTraceOf, rehearse } from './aimed-scenario.ts'
import { detourTo } from './forks.ts'
import { after, send } from './scenario.ts'

/** The progress of a step in an undisturbed request, in ms from when the request was sent. */
export interface Timing {
  /** Its first call is sent. */
  readonly stepMs: number
  /** A database has stored its write. */
  readonly appliedMs: number
  /** Its client or its app server has been told that the step is done. */
  readonly confirmedMs: number
  /** All of the request's work has ended. */
  readonly doneMs: number
}

export function* timingOf(plan: DesignPlan, step: Step): Sliced<Timing> {
  const run = yield* rehearse(plan, [...detourTo(step).cues, after(openingMsOf(plan), send(plan, step.request))])
  const trace = firstTraceOf(run)
  const msUntil = (stamp: Stamp | null | undefined): number => ((stamp ?? trace.sent).atUs - trace.sent.atUs) / 1000
  const calls = callsFor(trace, step)
  return {
    stepMs: msUntil(calls[0]?.sent),
    appliedMs: msUntil(copiesOf(trace, step)[0]),
    confirmedMs: Math.min(msUntil(calls.at(-1)?.returned ?? trace.ended), msUntil(trace.ended)),
    doneMs: Math.max(...trace.spans.map(({ returned }) => msUntil(returned))),
  }
}
