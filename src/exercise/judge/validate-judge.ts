import type { Exercise, SampleSolution } from '../../course/exercises/exercise.ts'
import { formatCount } from '../../kernel/plural.ts'
import { type CodeError, formatCodeError } from '../code/code-error.ts'
import type { Realm } from '../code/realm.ts'
import { findPlanProblem, withKeyFault } from '../run/run-plan.ts'
import { GOOD_DAY_COUNT, SolutionRunner } from './solution-runner.ts'

export interface JudgeValidationOptions {
  readonly seed: number
  /** The minimum number of runs in which a wrong solution must break its rule. */
  readonly minFailures: number
}

/**
 * Explains how the verdict on a solution differs from the expected one, or returns null if it does not. `breaks` is the
 * rule that it should break, or null if it should pass.
 */
const findMismatch = async (
  runner: SolutionRunner,
  breaks: string | null,
  { seed, minFailures }: JudgeValidationOptions,
  runs: number,
): Promise<string | null> => {
  const otherBrokenRules = new Set<string>()
  let failures = 0
  for (let index = 0; index < runs; index++) {
    const plan = runner.generatePlan(seed, index)
    const { breaches, codeError } = await runner.run(plan)
    if (breaks !== null && breaches.has(breaks)) {
      if (++failures === minFailures) return null
      continue
    }
    for (const id of breaches.keys()) otherBrokenRules.add(id)
    if (codeError === null && (breaks !== null || breaches.size === 0)) continue
    const replay = await runner.record(plan)
    const outcome = replay.codeError
      ? `ends with ${formatCodeError(replay.codeError)}`
      : `breaks "${replay.rule}": ${replay.steps.at(-1)?.text}`
    return `run ${index + 1} of seed ${seed} ${outcome}`
  }
  if (breaks === null) return null
  if (failures > 0)
    return `it does so in only ${failures} of ${formatCount(runs, 'run')} of seed ${seed}, not in ${minFailures}`
  return `in ${formatCount(runs, 'run')} of seed ${seed} it ${otherBrokenRules.size === 0 ? 'passes' : `only breaks ${[...otherBrokenRules].join(', ')}`}`
}

/**
 * Tests an exercise's judge against its starter, its solution and its sample solutions: each must pass or break the
 * rule that it declares. The starter must also pass the good days, unless it is marked `empty`, and the solution must
 * survive each fault that the learner can inject by pressing one of the exercise's `keys`. Returns the problems found.
 */
export const validateJudge = async (
  realm: Realm,
  exercise: Exercise,
  samples: readonly SampleSolution[],
  options: JudgeValidationOptions,
): Promise<CodeError[]> => {
  const { files, starter, runs, keys } = exercise
  const problems: CodeError[] = []
  const report = (file: string, expectation: string, mismatch: string | null): void => {
    if (mismatch !== null) problems.push({ file, line: null, text: `${expectation}, but ${mismatch}` })
  }
  const starterRunner = new SolutionRunner(realm, exercise, files.starter)
  if (!starter.empty)
    report(
      files.starter.file,
      'it must work on a good day',
      await findMismatch(starterRunner, null, options, GOOD_DAY_COUNT),
    )
  for (const sample of [
    { ...files.starter, breaks: starter.breaks },
    { ...files.solution, breaks: null },
    ...samples,
  ]) {
    const expectation = sample.breaks === null ? 'it must pass' : `it must break "${sample.breaks}"`
    report(
      sample.file,
      expectation,
      await findMismatch(new SolutionRunner(realm, exercise, sample), sample.breaks, options, runs),
    )
  }
  const solutionRunner = new SolutionRunner(realm, exercise, files.solution)
  for (const key of keys) {
    const plan = withKeyFault(solutionRunner.generatePlan(options.seed, 0), key, 0)
    const problem = findPlanProblem(plan, exercise) ?? [...(await solutionRunner.run(plan)).breaches.values()][0]?.text
    report(
      files.solution.file,
      `it must survive the key "${key.key}" of exercise.yaml`,
      problem === undefined ? null : `does not: ${problem}`,
    )
  }
  return problems
}
