import { readExercise, readJudgeTestSolutions } from '../course/exercises/read-exercise.ts'
import { ContentError, catchContentError } from '../course/loading/content-error.ts'
import { formatCodeError } from './code/code-error.ts'
import { DEFAULT_JUDGE_SEED } from './judge/verdict.ts'
import { runJudgeJob } from './process/run-job.ts'

/**
 * Checks the exercise in `folder` for its author, and returns one message per problem.
 *
 * This executes the exercise's code: the starter code, the reference solution and any sample solutions. A solution that
 * is wrong on purpose declares which rule it breaks, and must break that rule in at least `minFailingRuns` runs.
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
