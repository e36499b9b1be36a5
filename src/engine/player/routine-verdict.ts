import { firstTrialOf, isStepKept, openSituationOf, resultOf, type Trial } from '../lab/tasks/trial.ts'
import { describeMiss, reasonsForLoss } from './reasons.ts'
import type { Verdict } from './verdict.ts'

/** What is said about one case of a routine that has its verdict. */
export const verdictOnCase = (trial: Trial, index: number): Verdict => {
  const { goal, results, caseIndex } = trial
  const { kind, session } = results[index]!
  if (resultOf(trial).kind === 'passed') return { kind: 'solved', text: goal.successExplanation ?? '' }
  if (kind !== 'failed') {
    const here = kind === 'passed' ? 'This case goes well' : 'You have not chosen for this case yet'
    return { kind: 'open', text: `${here}, but another fails. Press ${caseIndex > index ? '↓' : '↑'} to get to it.` }
  }
  const reasons = reasonsForLoss(goal, session, session.ended)
  return { kind: 'lost', text: reasons[0]?.text ?? describeMiss(goal, session), reasons }
}

/** The indexes of the goal's steps that hold in every case. */
export const keptStepsOf = (trial: Trial): readonly number[] =>
  trial.goal.parts.flatMap((part, index) => (isStepKept(trial, part) ? index : []))

/**
 * A choice keeps its digit for the whole page, so that nobody presses a digit whose meaning has just changed. Those
 * that are possible at the opening come first, so that the first list has no gaps.
 */
const digitOfChoice = (trial: Trial, choice: string): number => {
  const opening = openSituationOf(firstTrialOf(trial))?.choices ?? []
  return [...new Set([...opening, ...trial.goal.machine.labels.keys()])].indexOf(choice) + 1
}

/** What the learner can choose now, by rising digit. Empty once there is a verdict. */
export const numberedChoicesOf = (trial: Trial): readonly { readonly digit: number; readonly choice: string }[] =>
  (openSituationOf(trial)?.choices ?? [])
    .map(choice => ({ digit: digitOfChoice(trial, choice), choice }))
    .toSorted((a, b) => a.digit - b.digit)

/** The keys with which a learner makes this routine. */
export const digitsOfRoutine = (trial: Trial): readonly string[] =>
  trial.routine.map(({ choice }) => `${digitOfChoice(trial, choice)}`)
