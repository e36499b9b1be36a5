import { readExercise, readJudgeTestSolutions } from '../course/exercises/read-exercise.ts'
import { ContentError, catchContentError } from '../course/loading/content-error.ts'
import { formatCodeError } from './code/code-error.ts'
import { DEFAULT_JUDGE_SEED } from './judge/verdict.ts'
import { runJudgeJob } from './process/run-job.ts'

/**
 * Checks the exercise in `folder` for its author's mistakes, and returns one message per problem.
 *
 * The check tests the exercise's judge on solutions whose correct verdict is known (`samples`). The judge must pass a
 * right solution. For a deliberately wrong solution, at least `minFailingRuns` of the judge's runs must break the rule
 * that the author intended.
 */
export const findExerciseProblems = async (
  folder: string,
  seed = DEFAULT_JUDGE_SEED,
  minFailingRuns = 1,
): Promise<readonly string[]> => {
  const read = catchContentError(() => {
    const exercise = readExercise(folder)
    return { exercise, samples: readJudgeTestSolutions(folder, exercise) }
  })
  if (read instanceof ContentError) return [read.message]
  const { codeError, problems = [] } = await runJudgeJob({ kind: 'check-judge', ...read, seed, minFailingRuns })
  return (codeError === null ? problems : [codeError]).map(formatCodeError)
}
