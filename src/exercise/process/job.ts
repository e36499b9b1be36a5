import type { Exercise, SampleSolution } from '../../course/exercises/exercise.ts'
import type { TextFile } from '../../course/loading/read-content-file.ts'
import type { CodeError } from '../code/code-error.ts'
import type { JudgeOptions } from '../judge/judge.ts'
import type { JudgeValidationOptions } from '../judge/validate-judge.ts'
import type { ExerciseVerdict } from '../judge/verdict.ts'
import type { ExerciseScenario } from '../run/scenario.ts'

/**
 * A task for the judge's process, which reads it from standard input:
 * - `judge`: judges a solution
 * - `worker`: makes runs in parallel for another judge process; see `SearchWorkerPool`
 * - `replay`: records the run of one given scenario
 * - `validate`: tests the exercise itself, with `validateJudge`
 */
export type JudgeJob = {
  readonly exercise: Exercise
  /**
   * Whether to skip reading the solution's variables for display. The learner's `machine.inspect` callback can hang or
   * exhaust the memory, so a job whose process dies after calling it is retried with this flag.
   */
  readonly skipsInspect?: boolean
  /** How many cores the search for a failing run may use (default: all, up to three). */
  readonly cores?: number
} & (
  | ({ readonly kind: 'judge'; readonly source: TextFile } & JudgeOptions)
  | { readonly kind: 'worker'; readonly source: TextFile; readonly seed: number }
  | { readonly kind: 'replay'; readonly source: TextFile; readonly scenario: ExerciseScenario }
  | ({ readonly kind: 'validate'; readonly samples: readonly SampleSolution[] } & JudgeValidationOptions)
)

/**
 * What the judge's process has reported about a job so far.
 *
 * Each update is a line on standard output, serialised by V8 and encoded in Base64. Unlike JSON, that preserves Maps,
 * Sets and shared objects in a recording. The exception is the watchdog thread's error report, which is JSON.
 */
export interface JobReport extends ExerciseVerdict {
  /** For a `validate` job, the mistakes found in the exercise's files. */
  readonly problems?: readonly CodeError[]
  /**
   * Whether the process has begun to call `machine.inspect` callbacks. If it dies after that, the job is retried
   * without them.
   */
  readonly hasInspected?: boolean
}

/** The file to blame when a job has to be stopped. A `validate` job runs many files, so it gets the exercise's id. */
export const fileToBlame = (job: JudgeJob): string => (job.kind === 'validate' ? job.exercise.id : job.source.file)

/** The watchdog kills a judge process whose resident memory exceeds this. */
export const MAX_JUDGE_MEMORY_MB = 256

export const OUT_OF_MEMORY_MESSAGE = `The code needs more than ${MAX_JUDGE_MEMORY_MB} MB of memory; look for something that keeps growing.`
