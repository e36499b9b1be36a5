// The failures that send a request down another path, such as a fallback or an undo: a decline, an empty stock, an
// error, or lost answers.
import { fieldsOf } from '#/engine/kernel/fields-of.ts'
import { groupBy } from '#/engine/kernel/group-by.ts'
import type { TraceEvent } from '#/engine/kernel/trace.ts'
import { NOTE_TEXTS } from '#/engine/kernel/trace-texts.ts'
import { STRATEGY_NAMES } from '../compiling/failing-machines.ts'
import type { Day } from '../reading/demands.ts'
import { failuresBefore, handlesFailure, type Step, stepsToFail } from '../reading/steps.ts'
import { hasStep, type RequestTrace, type StepSpan } from '../running/spans.ts'
import { SOLD_OUT_DAY } from './aimed-scenario.ts'
import { afterEvent, atStart, type Cue, dayIdOf, type ScenarioAct, setLoss, setStrategy } from './scenario.ts'
import type { Aim, Strike } from './strike.ts'

/** Only an `error` is a fault, so the others have no `faultIds`. A `sold-out` needs no cues, but a day of its own. */
export interface Fork extends Strike {
  readonly kind: 'error' | 'decline' | 'sold-out'
}

export const dayOfFork = ({ kind }: Fork, usual: Day): Day => (kind === 'sold-out' ? SOLD_OUT_DAY : usual)

/** Faults that last for a whole run, so that its requests take a fallback. */
export type Detour = Pick<Strike, 'cues' | 'faultIds'>

export const NO_DETOUR: Detour = { cues: [], faultIds: [] }

/** Makes the step fail throughout the run. */
export const detourAround = (step: Step): Detour => {
  const parts = stepsToFail(step).map(({ at }) => at)
  return {
    cues: [atStart(...[...new Set(parts)].flatMap(part => setStrategy(part, STRATEGY_NAMES.fails(step))))],
    faultIds: parts.map(part => dayIdOf('error', part)),
  }
}

/** Makes requests reach these steps. It has no cues unless some of them are in a fallback. */
export const detourTo = (...steps: readonly Step[]): Detour => {
  const detours = [...new Set(steps.flatMap(step => failuresBefore(step).slice(0, 1)))].map(detourAround)
  return { cues: detours.flatMap(({ cues }) => cues), faultIds: detours.flatMap(({ faultIds }) => faultIds) }
}

/** Switches a fault on at a step's first call, and off when the step has used up its retries. */
const untilItFails = (
  { sent, step: { id } }: StepSpan,
  on: readonly ScenarioAct[],
  off: readonly ScenarioAct[],
): readonly Cue[] => {
  const holds = ({ effects }: TraceEvent): boolean =>
    effects.some(
      effect => effect.type === 'note' && effect.text === NOTE_TEXTS.stepFails && fieldsOf(effect.data).step === id,
    )
  return [afterEvent(sent.index, on, { when: { holds }, acts: off })]
}

const errorAt = (span: StepSpan): Fork => {
  const { at: part } = span.step
  const cues = untilItFails(span, setStrategy(part, STRATEGY_NAMES.fails(span.step)), setStrategy(part, null))
  return { kind: 'error', at: span.sent, cues, faultIds: [dayIdOf('error', part)] }
}

const refusalsAt = ({ sent, step }: StepSpan): readonly Fork[] => {
  const { action, target, steps, undoes } = step
  if (undoes !== null) return []
  if (action === 'take' || (action === 'commit' && steps.some(member => member.action === 'take')))
    return [{ kind: 'sold-out', at: sent, cues: [], faultIds: [] }]
  if (action !== 'call' || target.declinesEvery === null) return []
  const decline = afterEvent(sent.index, setStrategy(target, STRATEGY_NAMES.declines(step)))
  return [{ kind: 'decline', at: sent, cues: [decline], faultIds: [] }]
}

const firstCallsOf = ({ spans }: RequestTrace): readonly StepSpan[] =>
  [...groupBy(spans.filter(hasStep), ({ step }) => step)].flatMap(([{ runner }, [first]]) =>
    first.from.part === runner ? first : [],
  )

export const refusalForksOf = (trace: RequestTrace): readonly Fork[] => firstCallsOf(trace).flatMap(refusalsAt)

/** An error, and any decline or empty stock, at each step that the request reached. */
export const forksAt = ({ kinds }: Aim, trace: RequestTrace): readonly Fork[] =>
  firstCallsOf(trace).flatMap(span => [
    ...(kinds.includes('declines') ? refusalsAt(span) : []),
    ...(kinds.includes('errors') ? [errorAt(span)] : []),
  ])

/** A step takes effect, but the answers to all its tries are lost. That misleads whatever handles its failure. */
export const lostAnswersOfAllTries = ({ kinds }: Aim, trace: RequestTrace): readonly Strike[] => {
  const isHandled = trace.request.allSteps.some(step => handlesFailure(step) || step.undo)
  return (isHandled && kinds.includes('lost-answers') ? firstCallsOf(trace) : []).flatMap(span => {
    const { step } = span
    if (step.retries === 0 || step.action === 'read') return []
    const lose = (loss: number): readonly ScenarioAct[] => [setLoss(step.at.machines, [span.from], loss)]
    const faultIds = [dayIdOf('lossy', step.runner, step.at)]
    return { at: span.sent, cues: untilItFails(span, lose(1), lose(0)), faultIds }
  })
}
