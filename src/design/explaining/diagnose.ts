// Finds the cause of each kind of harm.
import { assertNever } from '#/engine/kernel/assert-never.ts'
import type { Harm } from '../judging/harm.ts'
import { jobsAround, type Step } from '../reading/steps.ts'
import type { EnqueuedJob } from '../running/jobs.ts'
import { isPoisonCrash } from '../running/observations.ts'
import type { DesignRun } from '../running/run-scenario.ts'
import { answerOf, callsFor, chainTo, type RequestTrace, type Span } from '../running/spans.ts'
import { atStep, type Diagnosis } from './diagnosis.ts'
import { causeOfLostItem, causeOfOversale } from './list-causes.ts'
import { causeOfAbsence } from './missing-effects.ts'
import { causeOfRepeat } from './repeated-effects.ts'
import { causeOfDelay, causeOfLateStep, causeOfUnfinished, causeOfUnserved } from './request-causes.ts'
import { causeOfStaleRead } from './stale-causes.ts'

const causeOfEarlyAnswer = (trace: RequestTrace, step: Step): Diagnosis => {
  const queue = jobsAround(step).at(-1)?.parent.at
  if (queue) return { mechanism: 'answered-too-early', part: queue, step }
  // The step that was given up may be a call around this one.
  const span = callsFor(trace, step).at(-1)
  const late = span && answerOf(span) === 'ok' ? chainTo(span).findLast(call => call.timedOut && !call.loss) : undefined
  return late
    ? { mechanism: 'slow-provider', part: late.to.part, step: late.step, span: late }
    : { mechanism: 'skipped-step', part: step.target, step, span }
}

const causeOfExcessDelivery = (run: DesignRun, { step, deliveries }: EnqueuedJob, atMost: number): Diagnosis => {
  const span = deliveries[atMost] as Span
  // A healthy job is delivered again too, if a poison job crashes its machine.
  const crash = run.statusChanges.find(change => change.index < span.sent.index && isPoisonCrash(run, change))
  return crash
    ? { mechanism: 'poison-job', part: crash.machine.part, step, span }
    : { mechanism: 'retries-multiply', part: step.at, step, span }
}

export const diagnose = (run: DesignRun, harm: Harm): Diagnosis => {
  const { trace } = harm
  switch (harm.kind) {
    case 'unserved':
      return causeOfUnserved(run, trace)
    case 'late':
      return harm.step
        ? causeOfLateStep(run, trace, harm.step, harm.deadlineUs)
        : causeOfDelay(run, trace, harm.deadlineUs)
    case 'pile-up':
      return { mechanism: 'growing-queue', part: harm.last.to.part, span: harm.last }
    case 'stuck-job': {
      const { span } = causeOfUnfinished(run, trace, harm.job, run.endUs)
      return { mechanism: 'stuck-job', part: harm.job.step.at, span }
    }
    case 'repeat':
      return causeOfRepeat(run, trace, harm.steps)
    case 'gap':
      return causeOfAbsence(run, trace, harm.wanted, harm.triggers)
    case 'lost-item':
      return causeOfLostItem(run, trace, harm.step)
    case 'oversale':
      return causeOfOversale(run, trace, harm.step, harm.rival)
    case 'stale-read':
      return { ...causeOfStaleRead(run, harm), span: harm.read }
    case 'early-answer':
      return causeOfEarlyAnswer(trace, harm.step)
    case 'too-many-deliveries':
      return causeOfExcessDelivery(run, harm.job, harm.atMost)
    case 'too-many-calls':
      return atStep('retries-multiply', harm.step)
    default:
      return assertNever(harm)
  }
}
