import type { Sliced } from '../../kernel/sliced.ts'
import { everyTrial, isStepKept, openSituationOf, type Trial } from '../../lab/tasks/trial.ts'
import { digitsOfRoutine, verdictOnCase } from '../routine-verdict.ts'
import type { ExplorationOptions } from './explore-moves.ts'
import type { Exploration, PageOutcome } from './outcome.ts'

/** A routine can fail in several cases, and the learner can watch each of them. */
const outcomesOf = (trial: Trial): readonly PageOutcome[] => {
  const keys = digitsOfRoutine(trial)
  const steps = trial.goal.parts.map(part => ({
    description: part.description,
    holds: isStepKept(trial, part) ?? false,
    progressText: null,
  }))
  return trial.results.flatMap(({ kind }, index) => {
    const outcome = { keys, settings: {}, verdict: verdictOnCase(trial, index), steps }
    if (index === trial.caseIndex) return outcome
    return kind === 'failed' ? { ...outcome, keys: [...keys, `${index + 1}`] } : []
  })
}

/** Every routine that has a verdict, the shortest first, as far as the limit allows. */
export function* exploreRoutines(start: Trial, { limit }: ExplorationOptions): Sliced<Exploration> {
  const outcomes: PageOutcome[] = []
  let [count, steps] = [0, 0]
  for (const trial of everyTrial(start)) {
    steps = trial.routine.length
    if (++count > limit)
      return { outcomes, problems: [], coverage: { completeSteps: steps - 1, maxSteps: steps, unsearched: 0 } }
    if (openSituationOf(trial) === null) outcomes.push(...outcomesOf(trial))
    yield
  }
  return { outcomes, problems: [], coverage: { completeSteps: steps, maxSteps: steps, unsearched: 0 } }
}
