import type { Exercise, JudgeTestSolution } from '../../course/exercises/exercise.ts'
import type { TextFile } from '../../course/loading/read-content-file.ts'
import type { CodeErrorInfo } from '../code/code-error.ts'
import type { JudgeCheckOptions } from '../judge/check-judge.ts'
import type { JudgeOptions } from '../judge/judge.ts'
import type { ExerciseVerdict } from '../judge/verdict.ts'
import type { ExerciseScenario } from '../run/scenario.ts'

/**
 * A job for the judge's process, which reads it from standard input:
 * - `judge`: judges a solution
 * - `worker`: executes runs on behalf of another judge process; see `JudgeWorkerPool`
 * - `replay`: records the run of one given scenario
 * - `check-judge`: tests the exercise itself, with `checkJudge`
 */
export type JudgeJob = {
  readonly exercise: Exercise
  /**
   * Whether to skip reading the solution's variables for display. The learner's `machine.inspect` callback can hang or
   * exhaust the memory. If the process dies after calling the callback, the job is therefore retried with this flag.
   */
  readonly skipsInspect?: boolean
  /** How many cores the search for a failing run may use. The default is all of them, up to the limit of three. */
  readonly cores?: number
} & (
  | ({ readonly kind: 'judge'; readonly source: TextFile } & JudgeOptions)
  | { readonly kind: 'worker'; readonly source: TextFile; readonly seed: number }
  | { readonly kind: 'replay'; readonly source: TextFile; readonly scenario: ExerciseScenario }
  | ({ readonly kind: 'check-judge'; readonly samples: readonly JudgeTestSolution[] } & JudgeCheckOptions)
)

/** What the judge's process has reported so far. */
export interface JudgeJobReport extends ExerciseVerdict {
  /** For a `check-judge` job, the mistakes found in the exercise's files. */
  readonly problems?: readonly CodeErrorInfo[]
  /**
   * Whether the process has begun to read the solution's variables for display, through the learner's `machine.inspect`
   * callbacks. These may hang, so if the process dies once this is set, the job is retried with `skipsInspect`.
   */
  readonly hasInspected?: boolean
}

/**
 * The `file` of the code error that is reported if the job's process dies. A `check-judge` job runs several solutions,
 * so it gives the exercise's id instead.
 */
export const fileLabelForJudgeCrash = (job: JudgeJob): string =>
  job.kind === 'check-judge' ? job.exercise.id : job.source.file

/** The watchdog kills a judge process whose resident memory exceeds this. */
export const MAX_JUDGE_MEMORY_MB = 256

export const OUT_OF_MEMORY_MESSAGE = `The code needs more than ${MAX_JUDGE_MEMORY_MB} MB of memory; look for something that keeps growing.`
