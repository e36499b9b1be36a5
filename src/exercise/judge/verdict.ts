import type { CodeErrorInfo } from '../code/code-error.ts'
import type { ExerciseRecording } from '../run/recording.ts'
import type { ExerciseScenario } from '../run/scenario.ts'

/** The scenario lets the learner repeat the run with more faults or different code. */
export interface JudgedRecording extends ExerciseRecording {
  readonly scenario: ExerciseScenario
  /** The id of the broken rule, or null if the run passes. It is `CODE_ERROR_PSEUDO_RULE` if `codeError` is set. */
  readonly rule: string | null
  readonly codeError: CodeErrorInfo | null
  /** A caught ReferenceError or TypeError that may have caused the failure. Null in a passing run. */
  readonly swallowedError: CodeErrorInfo | null
  /** When the events that the verdict names happened, the most telling first. */
  readonly evidenceUs: readonly number[]
  /**
   * The 1-based position of the item that breaks the rule, in the array that `panel.list` draws, such as a Raft log.
   */
  readonly offendingListPosition?: number | undefined
}

/** Partial while the status is `judging`. */
export interface ExerciseVerdict {
  /**
   * - `judging`: the judge is still working.
   * - `passed`: the solution survived every run.
   * - `failed`: the solution broke a rule, threw an uncaught error, hung or ran out of memory.
   * - `unusable`: the solution could not be judged, for example because the file does not compile.
   */
  readonly status: 'judging' | 'passed' | 'failed' | 'unusable'
  /**
   * The number of runs so far. A failing solution may get fewer runs than were requested, because the judge stops soon
   * after a broken rule, and at once after a code error.
   */
  readonly runs: number
  /** How many runs have broken each rule, by the rule's id. Rules that no run has broken are absent. */
  readonly broken: Readonly<Record<string, number>>
  /**
   * The error that stopped the judging, if any. Usually an error in the solution, but the cause can also be a mistake
   * in the exercise or the death of the judge's process.
   */
  readonly codeError: CodeErrorInfo | null
  /**
   * The runs for the learner to watch, in order. If the solution fails, they are shrunk failing runs. If it passes,
   * there is at most one run, preferably with faults.
   */
  readonly replays: readonly JudgedRecording[]
}

export const PENDING_VERDICT: ExerciseVerdict = { status: 'judging', runs: 0, broken: {}, codeError: null, replays: [] }

export const DEFAULT_JUDGE_SEED = 1
