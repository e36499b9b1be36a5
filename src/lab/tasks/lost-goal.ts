import type { FindingName } from '../../check/finding.ts'
import type { Goal, Lab } from '../definition/lab.ts'
import type { Condition } from '../language/condition.ts'
import type { MeasureSelector } from '../language/measure-selector.ts'
import { isFixedNodeSet } from '../language/node-set.ts'
import { type ConditionContext, conditionHolds, findingNamesIn } from '../run/condition-holds.ts'
import { statisticOf } from '../run/measure.ts'
import type { RunChoice } from '../run/run-state.ts'
import { RunView } from '../run/run-view.ts'
import { advanceRun, idleRunUntil } from '../run/scheduler.ts'
import { startRun } from '../run/start-run.ts'
import { goalStepStates } from './goal-steps.ts'

/** Findings about the fate of a write, which later events can overturn. */
const PROVISIONAL_FINDINGS: readonly FindingName[] = ['acked-write-lost', 'unacked-but-kept', 'dirty-read']
/** Measures that count occurrences, so that their sum never falls. */
const COUNT_MEASURES: readonly MeasureSelector['name'][] = [
  'operations',
  'ok',
  'fail',
  'unserved',
  'calls',
  'applied',
  'messages',
  'lost',
  'bytes',
  'elections',
  'stale-reads',
]
/** Measures that collect samples, so that their maximum never falls. */
const SAMPLE_MEASURES: readonly MeasureSelector['name'][] = ['latency', 'attempts', 'staleness']

/** Whether the measure's value can only grow as the run goes on. */
const isMonotonic = (selector: MeasureSelector): boolean =>
  statisticOf(selector) === 'sum'
    ? COUNT_MEASURES.includes(selector.name)
    : statisticOf(selector) === 'max' && SAMPLE_MEASURES.includes(selector.name)

/**
 * Whether the condition has the value `truth` now and will keep it whatever happens. Conservative: returns false when
 * unsure.
 */
const isPermanently = (truth: boolean, c: Condition, context: ConditionContext): boolean => {
  switch (c.type) {
    case 'not':
      return isPermanently(!truth, c.of, context)
    case 'all':
    case 'any':
      return (c.type === 'all') === truth
        ? c.of.every(part => isPermanently(truth, part, context))
        : c.of.some(part => isPermanently(truth, part, context))
    case 'did':
      return truth && conditionHolds(c, context)
    case 'see':
      return (
        truth &&
        !PROVISIONAL_FINDINGS.includes(c.finding) &&
        isFixedNodeSet(c.by, context) &&
        isFixedNodeSet(c.at, context) &&
        conditionHolds(c, context)
      )
    case 'operation': {
      // A later event can change an `open` or `unknown` result. A condition with `after` is not treated as final
      // either.
      const isFinal = c.is !== 'open' && c.is !== 'unknown' && c.after === undefined
      return (
        truth &&
        isFinal &&
        isFixedNodeSet(c.selector.clients, context) &&
        isFixedNodeSet(c.servedBy, context) &&
        conditionHolds(c, context)
      )
    }
    case 'measure': {
      if (truth !== (c.compare === '>=') || !isMonotonic(c.measure) || !isFixedNodeSet(c.measure.of, context))
        return false
      const value = context.measure(c.measure)
      return value !== null && (truth ? value >= c.number : value > c.number)
    }
    default:
      return false
  }
}

/** Whether the condition can never hold again in this run. Conservative: false when unsure. */
export const isOutOfReach = (condition: Condition, context: ConditionContext): boolean =>
  isPermanently(false, condition, context)

/**
 * Explains to the learner why this run can no longer reach the goal: one of the goal's dead ends (`lost`) holds, or its
 * condition can never hold again. Null unless that is certain.
 */
export const explainLostGoal = (goal: Goal, context: ConditionContext): string | null => {
  const deadEnd = goal.lost.find(({ when }) => conditionHolds(when, context))
  if (deadEnd !== undefined) return deadEnd.because
  if (!isOutOfReach(goal.when, context)) return null
  const step = goalStepStates(goal, context)[goal.steps.findIndex(({ when }) => isOutOfReach(when, context))]
  return `This run can no longer meet "${(step ?? goal).say}"${step?.now ? ` (${step.now})` : ''}.`
}

/** A run stopped at the moment at which a goal was reached or lost, or else at its end. */
export interface GoalAttempt {
  readonly isReached: boolean
  readonly run: RunView
}

/** Runs a lab until the goal is reached or lost, or the run ends. */
export const attemptGoal = (lab: Lab, goal: Goal, choice: RunChoice): GoalAttempt => {
  const untilUs = choice.untilUs ?? lab.untilUs
  const findings = [goal, ...goal.lost].flatMap(({ when }) => findingNamesIn(when))
  const run = startRun({ ...lab, goals: [goal] }, { ...choice, untilUs }, { findings })
  for (;;) {
    if (advanceRun(run, untilUs) === undefined) idleRunUntil(run, untilUs)
    const view = new RunView(run)
    const isReached = run.goals[goal.id] !== undefined
    if (isReached || run.ended || explainLostGoal(goal, view) !== null) return { isReached, run: view }
  }
}
