// The causes of whole requests and jobs that failed or were late.
import { partOf } from '../reading/plan.ts'
import { jobsAround, type Step } from '../reading/steps.ts'
import { type EnqueuedJob, jobsOf } from '../running/jobs.ts'
import { hasCrashedConsumer, isPoisonCrash, wasOut } from '../running/observations.ts'
import type { DesignRun } from '../running/run-scenario.ts'
import { callsFor, endUsOf, type RequestTrace, rootsOf, type Span, stampOf } from '../running/spans.ts'
import { blame, blameTime, blameTries, causeOfWait } from './blame.ts'
import type { Diagnosis } from './diagnosis.ts'
import { causeOfDeadLetter, causeOfOutage } from './direct-causes.ts'
import { causeOfAbsence } from './missing-effects.ts'

const unknownCause = ({ request }: RequestTrace): Diagnosis => ({ mechanism: 'no-answer', part: request.entry })

/** For a request whose client got an error or gave up. */
export const causeOfUnserved = (run: DesignRun, trace: RequestTrace): Diagnosis =>
  blameTries(run, rootsOf(trace), trace.ended?.atUs ?? run.endUs) ?? unknownCause(trace)

/** A job that only waits in its queue never meets the machines that crash, so their crashes are its background. */
const withCrashes = (run: DesignRun, cause: Diagnosis, { queued }: EnqueuedJob, untilUs: number): Diagnosis => {
  const crashes = run.statusChanges.filter(change => change.atUs <= untilUs && isPoisonCrash(run, change))
  const last = crashes.at(-1)
  if (cause.mechanism !== 'poison-job' || last === undefined || last.atUs < queued.atUs) return cause
  return { ...cause, background: [{ ...stampOf(last), kind: 'poison-crashes', count: crashes.length }] }
}

/** For a job that its queue had not handed out. */
const causeOfQueueing = (run: DesignRun, trace: RequestTrace, job: EnqueuedJob, toUs: number): Diagnosis => {
  const period = { fromUs: job.queued.atUs, toUs }
  const { machines } = partOf(run.plan, job.consumer)
  const out = [...job.step.at.machines, ...machines].find(machine => wasOut(run, machine, period))
  if (out) return withCrashes(run, causeOfOutage(run, out, period), job, toUs)
  const enqueue = trace.spans.find(({ step }) => step === job.step) as Span
  return causeOfWait({ run }, machines[0], enqueue, toUs)
}

/** Why a job was not done by `untilUs`. */
export const causeOfUnfinished = (
  run: DesignRun,
  trace: RequestTrace,
  job: EnqueuedJob,
  untilUs: number,
): Diagnosis => {
  const deliveries = job.deliveries.filter(({ sent }) => sent.atUs <= untilUs)
  const [first] = deliveries
  const last = deliveries.at(-1)
  if (first === undefined || last === undefined) return causeOfQueueing(run, trace, job, untilUs)
  const failed = deliveries.findLast(span => endUsOf(span) <= untilUs && (span.finished?.atUs ?? 0) <= untilUs)
  if (failed) return blame({ run }, failed, Math.min(untilUs, failed.finished?.atUs ?? endUsOf(failed)))
  const hasWaitedLonger = first.sent.atUs - job.queued.atUs > untilUs - first.sent.atUs
  return hasWaitedLonger ? causeOfQueueing(run, trace, job, first.sent.atUs) : blame({ run }, last, untilUs)
}

/** For a request that was answered, but not finished by `untilUs`. `job` is the one that was late. */
export const causeOfDelay = (
  run: DesignRun,
  trace: RequestTrace,
  untilUs: number,
  job = jobsOf(trace).find(({ done }) => done === null || done.atUs > untilUs),
): Diagnosis => {
  const answeredUs = trace.ended?.atUs ?? 0
  const answerTookLonger = answeredUs - trace.sent.atUs > untilUs - answeredUs
  if (job === undefined || answerTookLonger)
    return blameTime(run, rootsOf(trace), Math.min(untilUs, answeredUs)) ?? unknownCause(trace)
  // One crash is proof enough here. No aimed fault can have caused it, because aimed runs have no deadlines.
  if (hasCrashedConsumer(run, trace)) return { mechanism: 'poison-job', part: partOf(run.plan, job.consumer) }
  return job.deadLetter ? causeOfDeadLetter(run, job) : causeOfUnfinished(run, trace, job, untilUs)
}

/** For a request that was answered, but whose `step` had not worked by `untilUs`. Its other jobs do not matter. */
export const causeOfLateStep = (run: DesignRun, trace: RequestTrace, step: Step, untilUs: number): Diagnosis => {
  const calls = callsFor(trace, step).filter(({ sent }) => sent.atUs <= untilUs)
  const failure = calls.every(call => endUsOf(call) <= untilUs) ? blameTries(run, calls, untilUs) : undefined
  if (failure) return failure
  const jobs = jobsOf(trace).filter(({ queued }) => queued.atUs <= untilUs)
  const [job] = jobsAround(step).flatMap(({ parent }) => jobs.filter(each => each.step === parent))
  const isOver = job?.done && job.done.atUs <= untilUs
  return isOver ? causeOfAbsence(run, trace, [step], []) : causeOfDelay(run, trace, untilUs, job)
}
