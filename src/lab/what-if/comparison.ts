import { memoizeWeakly } from '../../kernel/memoize-last.ts'
import { describeUnjudgedGoal } from './goal-result.ts'
import { areDifferent, type Outcome, type Result } from './outcome.ts'
import { outcomesOf } from './outcomes.ts'
import { explainSameOutcome, remarksOn } from './remarks.ts'
import type { Replay } from './replay.ts'

export interface ComparedOutcome extends Pick<Outcome, 'kind' | 'label'> {
  readonly before: Result
  readonly after: Result
  readonly differs: boolean
}

export interface Comparison {
  /** The question and the people, and any detail that differs. */
  readonly outcomes: readonly ComparedOutcome[]
  /** Sentences on a run that was cut off or that begins differently, and on steps that no longer happen. */
  readonly remarks: readonly string[]
  /** The last of the remarks, if that says why the goal has no verdict. */
  readonly unjudgedGoal: string | undefined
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

const compare = (before: Replay, after: Replay): Comparison => {
  const outcomes = outcomesOf([before, after])
    .flatMap(({ kind, label, results: [first, second] }) => {
      const differs = areDifferent(first, second)
      return first && second && (differs || kind !== 'detail')
        ? { kind, label, before: first, after: second, differs }
        : []
    })
    .filter(isNoRepeat)
  const remarks = remarksOn(before, after)
  const needsReason = remarks.length === 0 && outcomes.every(({ differs }) => !differs)
  const unjudged = describeUnjudgedGoal(before, after)
  return {
    outcomes,
    unjudgedGoal: unjudged[0],
    remarks: [...(needsReason ? explainSameOutcome(before, after) : remarks), ...unjudged],
  }
}

const comparisons = memoizeWeakly((before: Replay) => memoizeWeakly((after: Replay) => compare(before, after)))

export const compareReplays = (before: Replay, after: Replay): Comparison => comparisons(before)(after)
