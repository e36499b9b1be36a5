import type { Exercise, JudgeTestSolution } from '../../course/exercises/exercise.ts'
import type { TextFile } from '../../course/loading/read-content-file.ts'
import type { CodeErrorInfo } from '../code/code-error.ts'
import type { CheckJudgeOptions } from '../judge/check-judge.ts'
import type { JudgeOptions } from '../judge/judge.ts'
import type { ExerciseVerdict } from '../judge/verdict.ts'
import type { ExerciseScenario } from '../run/scenario.ts'

/**
 * A job for the child process that executes exercise code. The kinds are:
 * - `judge`: tries the solution in `source` on many runs, and gives a verdict
 * - `worker`: takes over some of those runs for a `judge` job in another process
 * - `replay`: records the run of one given scenario
 * - `check-judge`: tests whether an exercise's judge.ts gives the correct verdicts, using solutions that are known to
 *   be right or wrong (`samples`)
 */
export type JudgeJob = {
  readonly exercise: Exercise
  /**
   * Whether to skip reading the solution's variables for display. The learner's `machine.inspect` callback can hang or
   * exhaust the memory. If the process dies after calling the callback, the job is therefore retried with this flag.
   */
  readonly skipsInspect?: boolean
  /** How many cores a `judge` job may use (default: all). It never uses more than `MAX_JUDGE_CORES`. */
  readonly cores?: number
} & (
  | ({ readonly kind: 'judge'; readonly source: TextFile } & JudgeOptions)
  | { readonly kind: 'worker'; readonly source: TextFile; readonly seed: number }
  | { readonly kind: 'replay'; readonly source: TextFile; readonly scenario: ExerciseScenario }
  | ({ readonly kind: 'check-judge'; readonly samples: readonly JudgeTestSolution[] } & CheckJudgeOptions)
)

/** What the judge's process has reported so far. */
export interface JudgeJobReport extends ExerciseVerdict {
  /**
   * The mistakes of the exercise's author, such as a judge.ts that accepts a wrong solution. Only set by a
   * `check-judge` job, which tests judge.ts on solutions that are known to be right or wrong.
   */
  readonly problems?: readonly CodeErrorInfo[]
  /**
   * Whether the process has begun to read the solution's variables for display, through the learner's `machine.inspect`
   * callbacks. These may hang, so if the process dies once this is set, the job is retried with `skipsInspect`.
   */
  readonly hasBegunInspecting?: boolean
}

/**
 * Returns the name with which to start the error message if the job's child process dies. This is normally the
 * solution's file name. A `check-judge` job tests an exercise's judge on several solution files, so the exercise's id
 * is used instead.
 */
export const fileLabelForJudgeCrash = (job: JudgeJob): string =>
  job.kind === 'check-judge' ? job.exercise.id : job.source.file

/**
 * The most cores that one `judge` job uses. Each core takes a process of over 100 MB, so the limit is low. The exact
 * number is a rough choice.
 */
export const MAX_JUDGE_CORES = 3

/** The watchdog kills a judge process whose resident memory exceeds this. */
export const MAX_JUDGE_MEMORY_MB = 256

export const OUT_OF_MEMORY_MESSAGE = `The code needs more than ${MAX_JUDGE_MEMORY_MB} MB of memory; look for something that keeps growing.`
