import { compareReplays } from './comparison.ts'
import { areDifferent, type Outcome, type Result } from './outcome.ts'
import { outcomesOf } from './outcomes.ts'
import type { Replay } from './replay.ts'

/** What each value of a row leads to. */
export interface ValueOutcomes {
  /** The one outcome that the results are about, if there is one. Any other result names its own. */
  readonly common: Outcome | null
  /** One for each run. Null if its comparison shows no difference. */
  readonly results: readonly (Result | null)[]
}

const MIN_ANSWERED_SHARE = 2 / 3
const NOT_JUDGED: Result = { text: 'not judged' }

const mainDifferenceOf = (before: Replay, after: Replay): Result | null => {
  const { summary, outcomes } = compareReplays(before, after)
  if (summary === 'undecided') return NOT_JUDGED
  const differences = outcomes.filter(({ differs }) => differs)
  const main = differences.find(({ kind }) => kind === 'person') ?? differences[0]
  if (main === undefined) return null
  const { text, briefText = text, tone } = main.after
  const name = main.kind !== 'question' ? main.label : before.baseline.question?.kind === 'goal' ? 'goal' : 'answer'
  return { text: `${name}: ${briefText}`, ...(tone && { tone }) }
}

/**
 * Prefers one outcome for all runs, because that shows where it flips. `areAlike` says that the runs differ only in one
 * number. Other runs may each harm somebody else, which the outcome of a single request would hide.
 */
export const valueOutcomesOf = (before: Replay, replays: readonly Replay[], areAlike: boolean): ValueOutcomes => {
  const outcomes = outcomesOf([before, ...replays])
  const isDecided = ({ kind, results }: Outcome): boolean =>
    results.filter(Boolean).length >= results.length * (kind === 'question' && !areAlike ? MIN_ANSWERED_SHARE : 1)
  const hasChanged = ({ results }: Outcome): boolean => results.some(result => areDifferent(results[0], result))
  const tellsApart = ({ results }: Outcome): boolean =>
    results.slice(1).some((result, _, all) => areDifferent(all.find(Boolean), result))
  const sumsUp = ({ kind, label, results }: Outcome): boolean =>
    kind === 'question' ||
    (results[0]?.share !== undefined && compareReplays(before, before).outcomes.some(own => own.label === label))
  const changedPeople = outcomes.filter(outcome => outcome.kind === 'person' && tellsApart(outcome))
  const hidesNobody = (outcome: Outcome): boolean =>
    outcome.kind === 'question' || changedPeople.every(person => person === outcome) || (areAlike && sumsUp(outcome))
  const candidates = outcomes.filter(one => isDecided(one) && (areAlike || sumsUp(one)) && hidesNobody(one))
  const varietyOf = ({ results }: Outcome): number => new Set(results.map(result => result?.text)).size
  const telling = candidates.filter(tellsApart)
  const [best] =
    telling[0]?.kind === 'person'
      ? telling.filter(({ kind }) => kind === 'person').sort((a, b) => varietyOf(b) - varietyOf(a))
      : telling
  const common = best ?? (areAlike ? candidates.find(hasChanged) : undefined)
  const isGoal = common?.kind === 'question' && before.baseline.question?.kind === 'goal'
  const resultOf = (replay: Replay, run: number): Result | null =>
    common?.results[run + 1] ?? (isGoal ? NOT_JUDGED : mainDifferenceOf(before, replay))
  return { common: common ?? null, results: replays.map(resultOf) }
}
