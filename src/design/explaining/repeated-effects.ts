// Why a store or a provider has twice what a request was to leave there once.
import { NOTE_TEXTS } from '#/engine/kernel/trace-texts.ts'
import { replicationOf } from '../reading/parts.ts'
import type { Step } from '../reading/steps.ts'
import { carrierOf, failuresBefore, flatten, savesDuplicates, sendsKey, stopsIfDone } from '../reading/steps.ts'
import { wasUndone } from '../running/holdings.ts'
import { wasOut } from '../running/observations.ts'
import { idsInCall } from '../running/records.ts'
import type { DesignRun } from '../running/run-scenario.ts'
import type { StepSpan } from '../running/spans.ts'
import { answerOf, callsFor, chainTo, noteOf, outcomeOf, type RequestTrace, type Span } from '../running/spans.ts'
import { atStep, type Diagnosis } from './diagnosis.ts'
import { causeOfLostWrite, isGuardOf, wasSkipped } from './missing-effects.ts'

/**
 * Whether the queue handed a job out again while a worker was still at it, and would have finished. A frozen worker
 * does not count, because no timeout is long enough for that.
 */
const wasRedeliveredEarly = (run: DesignRun, span: Span): boolean =>
  chainTo(span).some(({ kind, to, arrived, timedOut, answer }) => {
    if (kind !== 'delivery' || !arrived || !timedOut || !answer) return false
    const timedOutAtWork = arrived.index < timedOut.index && timedOut.index < answer.sent.index
    return timedOutAtWork && !wasOut(run, to, { fromUs: arrived.atUs, toUs: timedOut.atUs })
  })

/** The `stopIfDone` that should have stopped the repeat. A guard does not see the repeats of a later call or job. */
const guardOf = ({ request }: RequestTrace, step: Step, first: Span, repeat: Span): Step | undefined => {
  const checkerOf = (guard: Step, call: Span): Span | undefined =>
    chainTo(call).findLast(
      ({ to, children }) => to.part === guard.runner && children.some(each => each.step === carrierOf(guard)),
    )
  return request.allSteps.findLast(
    each => stopsIfDone(each) && isGuardOf(each, step) && checkerOf(each, repeat) !== checkerOf(each, first),
  )
}

/** Why a `stopIfDone` let the `repeat` of a step through. */
const causeAtGuard = (run: DesignRun, trace: RequestTrace, guard: Step, repeat: StepSpan): Diagnosis => {
  if (wasSkipped(run, { trace, step: guard })) return atStep('skipped-check', guard)
  const saves = trace.request.allSteps.filter(({ action, name }) => action === 'save' && name === guard.name)
  if (saves.some(save => wasUndone(run, trace, save))) return atStep('undone-too-soon', guard)
  const checks = callsFor(trace, guard).filter(({ sent }) => sent.index <= repeat.sent.index)
  // Other deliveries may be under way too, each with a check of its own.
  const check = checks.findLast(({ parent }) => parent && chainTo(repeat).includes(parent)) ?? checks.at(-1)
  const savedBefore = saves
    .flatMap(save => (save.target === guard.target ? callsFor(trace, save) : []))
    .filter(call => answerOf(call) === 'ok' && check && call.finished && call.finished.index < check.sent.index)
  // The check was right when it was made, because the record came only after it.
  if (check === undefined || savedBefore.length === 0) return atStep('check-then-record', repeat.step)
  // From here on, the record was there, and the check has missed it.
  const [id] = idsInCall(check)
  if (id && !savedBefore.flatMap(idsInCall).includes(id)) return atStep('retry-without-key', repeat.step)
  if (noteOf(check, NOTE_TEXTS.cacheHit)) return { mechanism: 'stale-cache', part: guard.at, step: guard }
  const loss = causeOfLostWrite(run, trace, guard, repeat.sent.atUs)
  if (loss) return { ...loss, step: guard }
  return atStep(replicationOf(guard.target) === 'split' ? 'never-copied' : 'replica-lag', guard)
}

const tookEffect = (call: Span): boolean =>
  answerOf(call) === 'ok' || call.children.length > 0 || noteOf(call, NOTE_TEXTS.applied) !== undefined

/** Whether one of the steps is in the fallback of the other, or of a group around the other. */
const areAlternatives = (steps: readonly Step[]): boolean =>
  steps
    .flatMap(failuresBefore)
    .some(failed => steps.some(step => step === failed || flatten(failed.steps).includes(step)))

/** A step that has taken effect, and the calls that did so again. */
interface Repetition {
  readonly run: DesignRun
  readonly trace: RequestTrace
  readonly step: Step
  readonly first: StepSpan
  /** The later calls of the same step. */
  readonly again: readonly StepSpan[]
  /** The first of those that comes from a repeat of the whole request or job, and not from a retry of this step. */
  readonly repeat: StepSpan | undefined
  /** A later step of the same name. */
  readonly namesake: Step | undefined
}

type Rule = (repetition: Repetition) => Diagnosis | undefined

/** A client sends its order again under a new id, so that nobody can recognise it. */
const repeatedUnderNewId: Rule = ({ step, first, again, repeat }) => {
  const hasNewId = again.some(call => idsInCall(call)[0] !== idsInCall(first)[0])
  const passesIdOn = step.action !== 'invoke' || step.key
  return repeat && hasNewId && passesIdOn ? atStep('retry-without-key', step) : undefined
}

/** Each of two steps charges the card once, such as a call and its fallback. */
const doneByTwoSteps: Rule = ({ step, again, namesake }) => {
  const countsOnce = again.length === 0 || sendsKey(step) || (step.action === 'save' && step.unique)
  if (!namesake || !countsOnce) return undefined
  return atStep(areAlternatives([step, namesake]) ? 'fallback-repeats' : 'repeated-step', step)
}

/** A check for "done already" lets the repeat through. */
const passedGuard: Rule = ({ run, trace, step, first, repeat }) => {
  const guard = repeat && guardOf(trace, step, first, repeat)
  return guard && causeAtGuard(run, trace, guard, repeat)
}

/** The check was wrong, for example because it read a replica that lags. */
const misledGuard: Rule = repetition => {
  const diagnosis = passedGuard(repetition)
  return diagnosis?.mechanism === 'check-then-record' ? undefined : diagnosis
}

/** The database takes a second record for the same order. */
const savedWithoutConstraint: Rule = ({ step }) =>
  savesDuplicates(step) ? atStep('no-unique-constraint', step) : undefined

/** The queue hands a job to a second worker while the first is still at it. */
const redeliveredEarly: Rule = ({ run, step, first }) => {
  const delivery = chainTo(first).findLast(({ kind }) => kind === 'delivery')
  return delivery && outcomeOf(first) === 'ok' && wasRedeliveredEarly(run, first)
    ? { mechanism: 'early-redelivery', part: delivery.from.part, step }
    : undefined
}

/** The first that applies is the cause. A repeat can slip between any check and its record, so that rule comes last. */
const RULES = [repeatedUnderNewId, doneByTwoSteps, misledGuard, savedWithoutConstraint, redeliveredEarly, passedGuard]

/** For steps of one name that took effect more than once. If no rule applies, a call was retried without a key. */
export const causeOfRepeat = (run: DesignRun, trace: RequestTrace, steps: readonly Step[]): Diagnosis => {
  const [earliest, ...later] = steps
    .flatMap(step => callsFor(trace, step).flatMap(call => (tookEffect(call) ? { call, step } : [])))
    .sort((a, b) => a.call.sent.index - b.call.sent.index)
  if (earliest === undefined) return atStep('call-without-key', steps[0]!)
  const { step, call: first } = earliest
  const again = later.flatMap(each => (each.step === step ? each.call : []))
  const repeat = again.find(({ parent }) => parent !== first.parent)
  const namesake = later.find(each => each.step !== step)?.step
  const diagnoses = RULES.values().map(rule => rule({ run, trace, step, first, again, repeat, namesake }))
  return diagnoses.find(Boolean) ?? atStep('call-without-key', step)
}
