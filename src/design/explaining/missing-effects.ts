// Why a store or a provider lacks what a request was to leave there.
import { NOTE_TEXTS } from '#/engine/kernel/trace-texts.ts'
import { OUTBOX_KEY } from '#/engine/protocols/queues/relay.ts'
import { hasPrimaryAndReplicas } from '../reading/parts.ts'
import { undosOf } from '../reading/plan.ts'
import type { JobStart, Step } from '../reading/steps.ts'
import { carrierOf, comesBefore, failuresBefore, flatten, jobsAround, withAncestors } from '../reading/steps.ts'
import { staysUndone, wasUndone } from '../running/holdings.ts'
import { jobsOf } from '../running/jobs.ts'
import { isPoisonJob, notedSteps, wasOutAt } from '../running/observations.ts'
import { copiesOf } from '../running/records.ts'
import { type RefusedCall, refusalsOf } from '../running/refusals.ts'
import type { DesignRun } from '../running/run-scenario.ts'
import type { RequestTrace, Span, SpanNote } from '../running/spans.ts'
import { answerOf, callsFor, chainTo, hasWorked, isConfirmed, outcomeOf, wasAccepted } from '../running/spans.ts'
import { atStep, type Diagnosis } from './diagnosis.ts'
import { causeOfDeadLetter } from './direct-causes.ts'

/** A step whose effect is missing. The `triggers` are those that the request did finish, and that require it. */
interface MissingStep {
  readonly trace: RequestTrace
  readonly step: Step
  readonly triggers?: readonly Step[]
}

type StoredStep = Pick<Step, 'name' | 'target'>

/** If a write was undone and then made again, only the copies of that later write count. */
const copiesSinceUndo = (trace: RequestTrace, step: StoredStep, toUs: number): readonly SpanNote[] => {
  const writes = trace.spans.filter(
    ({ to, call, sent }) => to.part === step.target && call.kind !== 'read' && sent.atUs <= toUs,
  )
  const undo = writes.findLast(write => write.step?.undoes && hasWorked(write))
  const redo = undo && writes.slice(writes.indexOf(undo)).find(write => !write.step?.undoes)
  return copiesOf(trace, step).filter(({ index }) => !redo || index > redo.sent.index)
}

/** How a database had lost a write by `toUs`; null if neither a failover nor a lost disk did that. */
export const causeOfLostWrite = (
  run: DesignRun,
  trace: RequestTrace,
  step: StoredStep,
  toUs = Infinity,
): Diagnosis | null => {
  const part = step.target
  const copies = copiesSinceUndo(trace, step, toUs)
  const [first] = copies
  if (first === undefined) return null
  // A replica that took over without having the write.
  const takeover = run.takeovers.find(
    ({ machine, index, atUs }) =>
      atUs <= toUs &&
      machine !== first.machine &&
      part.machines.indexOf(machine) > 0 &&
      !copies.some(copy => copy.machine === machine && copy.index <= index),
  )
  const wasReplacedBy = (untilUs: number): boolean =>
    run.statusChanges.some(
      ({ machine, hasLostDisk, index, atUs }) =>
        hasLostDisk && machine === first.machine && index > first.index && atUs <= untilUs,
    )
  if (takeover !== undefined && hasPrimaryAndReplicas(part)) {
    const wasGone = wasOutAt(run, first.machine, takeover.atUs) || wasReplacedBy(takeover.atUs)
    return { mechanism: takeover.index > first.index && wasGone ? 'lost-in-failover' : 'split-brain', part }
  }
  const wasOnlyCopy = copies.every(({ machine }) => machine === first.machine)
  return wasOnlyCopy && wasReplacedBy(toUs) ? { mechanism: 'only-copy', part } : null
}

const isDone = (trace: RequestTrace, step: Step): boolean => callsFor(trace, step).some(hasWorked)

const isInTime = (call: Span): boolean => outcomeOf(call) === 'ok' && call.timedOut === null

/** Whether the request went on without a step, or never needed the fallback that has it. */
export const wasSkipped = (run: DesignRun, { trace, step, triggers = [] }: MissingStep): boolean => {
  const around = withAncestors(step)
  if (notedSteps(run, trace, NOTE_TEXTS.goesWithout).some(each => around.includes(each))) return true
  const replaced = notedSteps(run, trace, NOTE_TEXTS.fallsBack)
  const firstChoices = failuresBefore(step)
  if (replaced.some(each => around.includes(each) && !firstChoices.includes(each))) return true
  // A fallback is not needed if its first choice never failed, or worked on a retry before the fallback did anything.
  const hasBegun = (choice: Step): boolean => triggers.some(each => failuresBefore(each).includes(choice))
  return firstChoices.some(
    each => !replaced.includes(each) || (callsFor(trace, each).some(isInTime) && !hasBegun(each)),
  )
}

/** The step whose undo should have taken back a trigger: its job or call never ended well, and did not undo it. */
const stepWithForgottenUndo = ({ plan }: DesignRun, trace: RequestTrace, triggers: readonly Step[]): Step | undefined =>
  triggers
    .flatMap(step => undosOf(plan, step))
    .flatMap(undo => withAncestors(undo).find(each => each.parent?.undo === each)?.parent ?? [])
    .find(step => {
      const served = callsFor(trace, step).findLast(wasAccepted)?.parent
      const needsUndo = served && (answerOf(served) !== 'ok' || served.children.some(call => call.step?.undoes))
      return needsUndo && !served.children.some(call => call.step === step.undo && answerOf(call) === 'ok')
    })

/** For a job that was stored or queued. Null if a worker got to its end. */
const causeOfLostJob = (
  run: DesignRun,
  trace: RequestTrace,
  { parent: enqueue, runner }: JobStart,
): Diagnosis | null => {
  const job = jobsOf(trace).find(({ step, consumer }) => step === enqueue && consumer === runner.name)
  if (job === undefined) {
    const row = { name: OUTBOX_KEY, target: carrierOf(enqueue).target }
    return causeOfLostWrite(run, trace, row) ?? { mechanism: 'write-missing', part: row.target }
  }
  if (job.done !== null) return null
  const part = enqueue.at
  if (job.deadLetter) return causeOfDeadLetter(run, job)
  if (isPoisonJob(run, trace)) return { mechanism: 'poison-job', part: runner }
  const isDestroyed = run.statusChanges.some(
    ({ machine, hasLostDisk, index }) => hasLostDisk && machine.part === part && index > job.queued.index,
  )
  return { mechanism: isDestroyed ? 'only-copy' : 'stuck-job', part }
}

/** Whether a `stopIfDone` ends a call or a job that would have gone on to the step. */
export const isGuardOf = (guard: Step, step: Step): boolean => {
  const scope = withAncestors(guard).find(each => each.action === 'invoke' && flatten(each.steps).includes(guard))
  const [job] = jobsAround(guard)
  return (
    (comesBefore(guard, step) || carrierOf(guard) === carrierOf(step)) &&
    (scope === undefined || flatten(scope.steps).includes(step)) &&
    (job === undefined || jobsAround(step).includes(job))
  )
}

/** The innermost job around a step that the request did hand over, named by its first step. */
const handedOverJobOf = (trace: RequestTrace, step: Step): JobStart | undefined =>
  jobsAround(step).find(({ parent }) => isDone(trace, parent))

/** For a step that was left out because a `stopIfDone` found its record. */
const causeOfEarlyStop = (trace: RequestTrace, guard: Step, skipped: Step): Diagnosis => {
  const savers = trace.request.allSteps
    .filter(each => each.action === 'save' && each.name === guard.name && isDone(trace, each))
    .map(({ runner }) => runner)
  const savedBy = savers.includes(guard.runner) ? undefined : savers[0]
  return {
    ...atStep('marked-too-early', guard),
    specialCase: savedBy && { kind: 'shared-record', guard, savedBy, skipped },
  }
}

/** For a step that was left out because a call was declined, or found a stock sold out. */
const causeOfRefusal = (
  run: DesignRun,
  { trace, step, triggers = [] }: MissingStep,
  refusal: RefusedCall,
): Diagnosis => {
  // An undo takes back only one execution of a call that was repeated without a key.
  if (triggers.some(each => each.action === 'call' && !each.key && wasUndone(run, trace, each)))
    return atStep('call-without-key', triggers[0] as Step)
  if (refusal.kind === 'sold-out' && triggers.length === 0 && handedOverJobOf(trace, step))
    return { mechanism: 'confirmed-too-early', part: refusal.part }
  const queue = jobsAround(step).at(-1)?.parent.at
  const isDeclined = refusal.kind === 'declined' && flatten([step]).includes(refusal.step)
  if (queue && isDeclined && isConfirmed(trace.op) && triggers.every(({ action }) => action === 'save'))
    return { mechanism: 'answered-too-early', part: queue, step }
  return { mechanism: 'refused-halfway', part: refusal.part }
}

/** Whether a step took effect, although its caller timed out and counted it as failed. */
const workedUnheard = (run: DesignRun, trace: RequestTrace, step: Step): boolean => {
  const worked = callsFor(trace, step).filter(hasWorked)
  const hasFailed = notedSteps(run, trace, NOTE_TEXTS.stepFails).includes(carrierOf(step))
  return hasFailed && worked.some(({ timedOut }) => timedOut) && !worked.some(wasAccepted)
}

/** For work that simply stopped before `next`, which is the missing step or the `enqueue` that would have led to it. */
const causeOfInterruption = (run: DesignRun, { trace, step, triggers = [] }: MissingStep, next: Step): Diagnosis => {
  const hasWritten = (each: Step): boolean => each.action !== 'read' && isDone(trace, each)
  const carrier = carrierOf(next)
  const early = carrier.action === 'commit' && carrier.parent?.steps.find(each => each !== carrier && hasWritten(each))
  if (early) return { mechanism: 'job-before-commit', part: carrier.at, step: early }
  const hasStoredBefore = trace.request.allSteps.some(
    each =>
      each.target.kind === 'database' && each.runner === next.runner && comesBefore(each, next) && hasWritten(each),
  )
  if (next !== step && next === carrier && hasStoredBefore)
    return { mechanism: 'dual-write', part: next.at, step: next }
  const unheard = triggers.find(
    each => each.action !== 'save' && comesBefore(each, step) && workedUnheard(run, trace, each),
  )
  return unheard ? atStep('unknown-outcome', unheard) : atStep('gap-between-steps', step)
}

/** For a step that the request never finished. */
export const causeOfGap = (run: DesignRun, missing: MissingStep): Diagnosis => {
  const { trace, step, triggers = [] } = missing
  // The reason lies in this job, or else in the request itself.
  const job = handedOverJobOf(trace, step)
  const isInSameJob = (each: Step): boolean => jobsAround(each)[0] === job
  const lostJob = job && causeOfLostJob(run, trace, job)
  const guard = notedSteps(run, trace, NOTE_TEXTS.stopsEarly).find(each => isInSameJob(each) && isGuardOf(each, step))
  if (guard && !lostJob) return causeOfEarlyStop(trace, guard, step)
  const isSkipped = wasSkipped(run, missing)
  const notUndone = isSkipped ? undefined : stepWithForgottenUndo(run, trace, triggers)
  if (notUndone && (!lostJob || (lostJob.mechanism === 'dead-letter' && isInSameJob(notUndone))))
    return atStep('undo-lost', notUndone)
  // A refusal does not stop the other branches of a `parallel`.
  const isConcurrent = (each: Step): boolean =>
    each !== step && !comesBefore(each, step) && !comesBefore(step, each) && !wasUndone(run, trace, step)
  const refusal = refusalsOf(trace).find(each => isInSameJob(each.step) && !isConcurrent(each.step))
  if (refusal) return causeOfRefusal(run, missing, refusal)
  if (lostJob) return lostJob
  const jobs = jobsAround(step)
  const next = jobs.slice(0, job && jobs.indexOf(job)).at(-1)?.parent ?? step
  if (!isSkipped) return causeOfInterruption(run, missing, next)
  return atStep('skipped-step', notedSteps(run, trace, NOTE_TEXTS.goesWithout).includes(next) ? next : step)
}

/** Whether a retry finished the request after all, or the step that seemed to have failed had worked. */
const wasUndoneTooSoon = ({ plan }: DesignRun, { trace, step, triggers = [] }: MissingStep): boolean => {
  const undo = undosOf(plan, step).flatMap(each => callsFor(trace, each))[0] as Span
  const served = chainTo(undo).findLast(span => !span.step?.undoes && span.to.part.kind === 'app') as Span
  const retries = trace.spans.filter(
    span => span !== served && span.step === served.step && span.to.part === served.to.part,
  )
  if (retries.some(retry => answerOf(retry) === 'ok' && !retry.children.some(call => call.step?.undoes))) return true
  if (triggers.length === 0)
    return served.children.some(call => !call.step?.undoes && answerOf(call) === 'ok' && !isInTime(call))
  const wasKnownToWork = (each: Step): boolean =>
    jobsAround(each)[0] !== jobsAround(step)[0] ||
    callsFor(trace, each).some(call => isInTime(call) && call.sent.index < undo.sent.index)
  return !triggers.some(wasKnownToWork)
}

/** For a step that was done and undone, although the request was confirmed or kept one of the `triggers`. */
export const causeOfUndoing = (run: DesignRun, missing: MissingStep): Diagnosis => {
  const { trace, step, triggers = [] } = missing
  if (wasUndoneTooSoon(run, missing)) return atStep('undone-too-soon', step)
  const notUndone = stepWithForgottenUndo(run, trace, triggers)
  if (notUndone) return atStep('undo-lost', notUndone)
  if (triggers.length > 0) return atStep('partial-undo', step)
  // The confirmation came from a queue, or from a caller that could do without all this.
  const gap = causeOfGap(run, missing)
  return gap.mechanism === 'gap-between-steps' ? atStep('undone-too-soon', step) : gap
}

/** For a request that was to leave the effect of one of these steps. */
export const causeOfAbsence = (
  run: DesignRun,
  trace: RequestTrace,
  steps: readonly Step[],
  triggers: readonly Step[],
): Diagnosis => {
  const undone = steps.find(step => staysUndone(run, trace, step))
  if (undone) return causeOfUndoing(run, { trace, step: undone, triggers })
  // A write that its database never confirmed may rightly be missing.
  const stored = steps.find(step => copiesOf(trace, step).length > 0 && isDone(trace, step))
  if (stored) return causeOfLostWrite(run, trace, stored) ?? { mechanism: 'write-missing', part: stored.target }
  const due = steps.find(step => !wasSkipped(run, { trace, step }))
  return causeOfGap(run, { trace, step: due ?? (steps[0] as Step), triggers })
}
