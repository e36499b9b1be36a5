import type { Goal } from '../definition/lab.ts'
import { parseMeasure, splitPlaceholders } from '../language/measure-selector.ts'
import { type ConditionContext, conditionHolds } from '../run/condition-holds.ts'
import type { RunView } from '../run/run-view.ts'

/**
 * The current state of one step of a goal. `done` says whether the step holds at this moment, so it can become false
 * again.
 */
export interface GoalStepState {
  /** The step's text for the learner. */
  readonly description: string
  readonly done: boolean
  /** How far the step has got, with measured values filled in; null if the step has no such text. */
  readonly progressText: string | null
}

const formatValue = (value: number): string =>
  String(Math.abs(value) < 10 ? Number(value.toFixed(2)) : Math.round(value))

/** Replaces the measures in a text with their values. Returns null while any of them has nothing to measure. */
const interpolateMeasures = (text: string, context: ConditionContext): string | null => {
  const parts = splitPlaceholders(text).map((part, index) => {
    if (index % 2 === 0) return part
    const value = context.measure(parseMeasure(part))
    return value === null ? null : formatValue(value)
  })
  return parts.includes(null) ? null : parts.join('')
}

/** The current state of each of a goal's steps. */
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
