import type { CodeErrorInfo } from '../code/code-error.ts'
import type { ExerciseRecording } from '../run/recording.ts'
import type { ExerciseScenario } from '../run/scenario.ts'

/**
 * A recording with the judge's result for that run, and with the scenario that produced it. The scenario lets the
 * learner rerun it with more faults or different code.
 */
export interface JudgedRecording extends ExerciseRecording {
  readonly scenario: ExerciseScenario
  /** The id of the broken rule, or null if the run passes. It is `CODE_ERROR_PSEUDO_RULE` if `codeError` is set. */
  readonly rule: string | null
  readonly codeError: CodeErrorInfo | null
  /**
   * A ReferenceError or TypeError that the solution has caught, and that may have caused the failure. Null in a passing
   * run.
   */
  readonly swallowedError: CodeErrorInfo | null
  /**
   * The 1-based position of the entry that breaks the rule, in the list that the exercise draws (`panel.list` in
   * exercise.yaml), such as a Raft log.
   */
  readonly offendingListPosition?: number | undefined
}

/** The judge's verdict on a solution, which is partial while the status is `judging`. */
export interface ExerciseVerdict {
  /**
   * `unusable` means that there is no verdict, and `codeError` says why: a file cannot be read or compiled, the
   * exercise's judge.ts has a mistake, a run is not repeatable, or the judge's process has died unexpectedly. Code that
   * hangs or runs out of memory counts as `failed`.
   */
  readonly status: 'judging' | 'passed' | 'failed' | 'unusable'
  /**
   * The number of runs so far. It may end up below the number requested: after a broken rule the judge has only a
   * limited budget for further runs, and after a `codeError` it stops.
   */
  readonly runs: number
  /** For each rule id, the number of runs that broke the rule. */
  readonly broken: Readonly<Record<string, number>>
  readonly codeError: CodeErrorInfo | null
  /**
   * The runs for the learner to watch, in order. If the solution fails, they are shrunk failing runs. If it passes,
   * there is at most one run, preferably with faults.
   */
  readonly replays: readonly JudgedRecording[]
}

/** The verdict before the judge has reported anything. */
export const PENDING_VERDICT: ExerciseVerdict = { status: 'judging', runs: 0, broken: {}, codeError: null, replays: [] }

/** The seed from which the judge derives its runs, unless `--seed` gives another. */
export const DEFAULT_JUDGE_SEED = 1
