import type { Goal } from '../definition/lab.ts'
import { parseMeasure, splitPlaceholders } from '../language/measure-selector.ts'
import { type ConditionContext, conditionHolds } from '../run/condition-holds.ts'
import type { RunView } from '../run/run-view.ts'

/** The state of one of a goal's sub-conditions, which the learner sees as a checklist of steps. */
export interface GoalStepState {
  readonly description: string
  /** Whether the sub-condition holds right now. It can become false again. */
  readonly done: boolean
  /** The step's `progressTemplate`, filled in; null if there is no template, or nothing to measure yet. */
  readonly progressText: string | null
}

const formatValue = (value: number): string =>
  String(Math.abs(value) < 10 ? Number(value.toFixed(2)) : Math.round(value))

/** Replaces the placeholders that name metrics with their current values. Null while any metric has no value. */
const interpolateMeasures = (text: string, context: ConditionContext): string | null => {
  const parts = splitPlaceholders(text).map((part, index) => {
    if (index % 2 === 0) return part
    const value = context.measure(parseMeasure(part))
    return value === null ? null : formatValue(value)
  })
  return parts.includes(null) ? null : parts.join('')
}

export const goalStepStates = (goal: Goal, context: ConditionContext): readonly GoalStepState[] =>
  goal.steps.map(({ description, when, progressTemplate }) => ({
    description,
    done: conditionHolds(when, context),
    progressText: progressTemplate === null ? null : interpolateMeasures(progressTemplate, context),
  }))

/**
 * Whether a goal was reached earlier, or holds now with the knob settings that it requires. The run checks its goals
 * only after events, so the second check is needed for a goal that time alone can complete, such as one that requires a
 * long wait.
 */
export const isGoalReached = ({ id, settings, when }: Goal, run: RunView): boolean =>
  run.goals[id] !== undefined ||
  (Object.entries(settings).every(([knob, value]) => run.settings[knob] === value) && conditionHolds(when, run))
