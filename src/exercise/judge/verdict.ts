import type { CodeError } from '../code/code-error.ts'
import type { ExerciseRecording } from '../run/recording.ts'
import type { ExerciseScenario } from '../run/scenario.ts'

/** A recorded run that can be watched, and rerun with more faults or different code. */
export interface Replay extends ExerciseRecording {
  readonly scenario: ExerciseScenario
  /** The id of the broken rule, or null if the run passes. It is `CODE_ERROR_RULE` if `codeError` is set. */
  readonly rule: string | null
  readonly codeError: CodeError | null
  /** In a failing run, a ReferenceError or TypeError that the code has caught, and that may be the cause. */
  readonly swallowedError: CodeError | null
  /** If the exercise draws a list, such as a Raft log: the 1-based position of the entry that breaks the rule. */
  readonly offendingListPosition?: number | undefined
}

/** The judge's verdict on a solution, which is partial while the status is `judging`. */
export interface ExerciseVerdict {
  /**
   * `unusable` means that there is no verdict, and `codeError` says why: a file cannot be read or compiled, the
   * exercise's judge.ts has a mistake, a run is not repeatable, or the judge's process has died.
   */
  readonly status: 'judging' | 'passed' | 'failed' | 'unusable'
  /** The number of runs executed. After a failure, the judge goes on only within a budget; a code error stops it. */
  readonly runs: number
  /** For each rule id, the number of runs that broke the rule. */
  readonly broken: Readonly<Record<string, number>>
  readonly codeError: CodeError | null
  /**
   * The runs for the learner to watch, in order. After a failure, they are shrunk failing runs. After a pass, there is
   * at most one: a passing run, preferably with faults.
   */
  readonly replays: readonly Replay[]
}

export const PENDING_VERDICT: ExerciseVerdict = { status: 'judging', runs: 0, broken: {}, codeError: null, replays: [] }

/** The seed from which the judge derives its runs, unless `--seed` gives another. */
export const DEFAULT_JUDGE_SEED = 1
