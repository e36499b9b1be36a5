import type { Goal } from '../definition/tasks.ts'
import { parseMeasureExpression, splitPlaceholders, withoutDurationUnit } from '../language/measure-expression.ts'
import { formatQuantity } from '../panels/format-quantity.ts'
import { type ConditionContext, conditionHolds, goalHoldsNow } from '../run/condition-holds.ts'
import type { RunView } from '../run/run-view.ts'

/**
 * One line of the checklist that the learner sees for a goal: the state of one of its parts (`steps` in a lab file).
 */
export interface GoalPartState {
  readonly description: string
  /** Whether the part's condition holds right now. It can become false again. */
  readonly holds: boolean
  /** The part's `progressTemplate`, filled in; null if there is no template, or nothing to measure yet. */
  readonly progressText: string | null
}

const formatValue = (value: number): string =>
  String(Math.abs(value) < 10 ? Number(value.toFixed(2)) : Math.round(value))

/**
 * Replaces each placeholder that names a measure with the measure's current value. Returns null if any of the measures
 * has no value yet.
 */
const interpolateMeasures = (text: string, context: ConditionContext): string | null => {
  const parts = splitPlaceholders(text).map((part, index) => {
    if (index % 2 === 0) return part
    const measure = withoutDurationUnit(part)
    const value = context.measure(parseMeasureExpression(measure))
    if (value === null) return null
    return measure === part ? formatValue(value) : formatQuantity(value, 'ms')
  })
  return parts.includes(null) ? null : parts.join('')
}

/** The goal's checklist at this moment. Empty if the goal is a single condition. */
export const goalPartStates = (goal: Goal, context: ConditionContext): readonly GoalPartState[] =>
  goal.parts.map(({ description, when, progressTemplate, progressChoices }) => {
    const template = progressChoices
      ? progressChoices.find(choice => choice.when === null || conditionHolds(choice.when, context))?.template
      : progressTemplate
    return {
      description,
      holds: conditionHolds(when, context),
      progressText: template ? interpolateMeasures(template, context) : null,
    }
  })

/**
 * Whether the run has reached a goal: either it recorded the goal earlier, or the goal's condition and knob settings
 * hold now. The second test catches a goal reached by time passing alone, as a run records goals only after events and
 * at its end.
 */
export const isGoalReached = (goal: Goal, run: RunView): boolean =>
  run.goals[goal.id] !== undefined || goalHoldsNow(goal, run)
