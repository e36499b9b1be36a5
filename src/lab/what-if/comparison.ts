import { describeUnjudgedGoal } from './goal-result.ts'
import { areDifferent, type Outcome, type Result } from './outcome.ts'
import { outcomesOf } from './outcomes.ts'
import { remarksOn } from './remarks.ts'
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

export const compareReplays = (before: Replay, after: Replay): Comparison => {
  const outcomes = outcomesOf([before, after])
    .flatMap(({ kind, label, results: [first, second] }) => {
      const differs = areDifferent(first, second)
      return first && second && (differs || kind !== 'detail')
        ? { kind, label, before: first, after: second, differs }
        : []
    })
    .filter(isNoRepeat)
  return { outcomes, remarks: [...remarksOn(before, after), ...describeUnjudgedGoal(before, after)] }
}
