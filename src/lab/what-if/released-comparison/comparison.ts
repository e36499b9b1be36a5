import type { Condition } from '../../language/condition.ts'
import { conditionHolds } from '../../run/condition-holds.ts'
import { remarksOn } from '../remarks.ts'
import type { Replay } from '../replay.ts'
import { describeUnjudgedGoal } from './goal-result.ts'
import { areDifferent, type Outcome, type Result } from './outcome.ts'
import { outcomesOf } from './outcomes.ts'
import { growsWithTime } from './page-measures.ts'
import { explainSameOutcome } from './same-outcome.ts'

interface ComparedOutcome extends Pick<Outcome, 'kind' | 'label'> {
  readonly before: Result
  readonly after: Result
  readonly differs: boolean
}

interface Comparison {
  /** The question and the people, and any detail that differs. */
  readonly outcomes: readonly ComparedOutcome[]
  /** Sentences on a run that was cut off or that begins differently, and on steps that no longer happen. */
  readonly remarks: readonly string[]
}

/** A page's measure often restates another outcome, such as how long Alice waits. */
const isNoRepeat = (
  { kind, before, after }: ComparedOutcome,
  index: number,
  all: readonly ComparedOutcome[],
): boolean =>
  kind !== 'detail' ||
  ['yes', 'no'].includes(after.text) ||
  all.findIndex(other => other.before.text === before.text && other.after.text === after.text) === index

const affectsQuestion = (before: Replay, after: Replay): boolean => {
  const { question } = before.baseline
  if (question === null) return false
  const conditions =
    question.kind === 'goal'
      ? question.goal.parts.map(({ when }) => when)
      : question.prediction.options.flatMap(({ rightWhen }) => rightWhen ?? [])
  const flipsIn = ({ view }: Replay, condition: Condition): boolean =>
    conditionHolds(condition, view) !== conditionHolds(condition, before.view)
  const isMatterOfTime = (condition: Condition): boolean =>
    after.sequel !== undefined && (growsWithTime(condition, before) || flipsIn(after.sequel, condition))
  return conditions.some(condition => flipsIn(after, condition) && !isMatterOfTime(condition))
}

const UNJUDGED_ANSWER = "The page's answer may not hold here. Its check fits only the page's own story."

export const compareReplays = (before: Replay, after: Replay): Comparison => {
  const outcomes = outcomesOf([before, after])
    .flatMap(({ kind, label, results: [first, second] }) => {
      const differs = areDifferent(first, second)
      return first && second && (differs || kind !== 'detail')
        ? { kind, label, before: first, after: second, differs }
        : []
    })
    .filter(isNoRepeat)
  const remarks = remarksOn(before, after)
  const isSame = outcomes.every(({ differs }) => !differs)
  const isUndecided = isSame && outcomes.every(({ kind }) => kind !== 'question') && affectsQuestion(before, after)
  const reasons = remarks.length === 0 && isSame && !isUndecided ? explainSameOutcome(before, after) : remarks
  const doubts = isUndecided && before.baseline.question?.kind === 'prediction' ? [UNJUDGED_ANSWER] : []
  return { outcomes, remarks: [...reasons, ...doubts, ...describeUnjudgedGoal(before, after)] }
}
