import type { Sliced } from '../../kernel/sliced.ts'
import { choicesIn, decisionsOf, nextTrialOf, openSituationOf, type Trial } from '../../lab/tasks/trial.ts'
import { brokenStepsOf, keptStepsOf } from '../routine-verdict.ts'

/** How many routines are tried before the learner goes back to where they left the author's solution. */
const MAX_POSITIONS = 300

/** Whether a routine does better than the one that failed. Undefined while that depends on further choices. */
type Judge = (trial: Trial) => boolean | undefined

/** The case must lose the harm that was named, and gain none. Another mistake in it may stay, and is named next. */
const avoidsHarm =
  (failed: Trial, caseIndex: number): Judge =>
  trial => {
    const result = trial.results[caseIndex]
    if (result === undefined || result.kind === 'asks') return openSituationOf(trial) === null ? false : undefined
    const others = brokenStepsOf(failed, caseIndex).slice(1)
    const broken = brokenStepsOf(trial, caseIndex)
    const hasOnlyOthers = result.session.ended && broken.length > 0 && broken.every(step => others.includes(step))
    return result.kind === 'passed' || hasOnlyOthers
  }

const keepsNewStep =
  (kept: readonly number[]): Judge =>
  trial =>
    openSituationOf(trial) === null ? keptStepsOf(trial).some(step => !kept.includes(step)) : undefined

/**
 * The decision that led to the harm in a case: the latest one at which other choices would still have avoided it. In a
 * dilemma, it is the latest at which a step could be kept that is not yet among `keptSteps`.
 */
export function* findRetry(failed: Trial, caseIndex: number, keptSteps: readonly number[]): Sliced<Trial> {
  const { goal, routine } = failed
  const isBetter = goal.machine.isDilemma ? keepsNewStep(keptSteps) : avoidsHarm(failed, caseIndex)
  const solution = goal.machine.isDilemma ? [] : choicesIn(goal.solution)
  const firstStray = Math.max(
    0,
    routine.findIndex(({ choice }, index) => choice !== solution[index]),
  )
  let positions = 0
  function* canDoBetter(trial: Trial, except?: string): Sliced<boolean> {
    const known = isBetter(trial)
    if (known !== undefined) return known
    for (const choice of openSituationOf(trial)!.choices) {
      if (choice === except || ++positions > MAX_POSITIONS) continue
      if (yield* canDoBetter(yield* nextTrialOf(trial, choice).wait())) return true
    }
    return false
  }
  const decisions = decisionsOf(failed)
  for (let index = decisions.length - 1; index > firstStray; index--)
    if (yield* canDoBetter(decisions[index]!, routine[index]!.choice)) return decisions[index]!
  return decisions[firstStray] ?? failed
}
