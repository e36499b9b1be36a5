/** The exercise options from the command line. */
export interface ExerciseOptions {
  /** The exercise to open. If omitted, the list of exercises opens. */
  readonly id?: string | undefined
  /** The value of `--dir`. */
  readonly folder?: string | undefined
  /** A solution file to judge for the exercise `id`, instead of that exercise's usual file. */
  readonly file?: string | undefined
  /** The seed with which the solution is judged. The default is `DEFAULT_JUDGE_SEED`. */
  readonly seed?: number | undefined
  /** On how many runs the solution is judged. By default the exercise decides. */
  readonly runs?: number | undefined
}
