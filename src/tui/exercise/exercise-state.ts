import { CODE_ERROR_RULE, exerciseTipsFor } from '../../course/exercises/exercise.ts'
import type { Progress } from '../../course/learner/progress.ts'
import type { NewProgressEvent } from '../../course/learner/progress-event.ts'
import { PENDING_VERDICT, type Replay } from '../../exercise/judge/verdict.ts'
import type { ExerciseAttempt, JudgingSetup } from '../../exercise/judging-setup.ts'
import { type Playback, tickPlayback } from '../stage/playback.ts'
import { playReplayFrom, type ReplayCursor, replayDriver } from './replay-cursor.ts'

export interface ExerciseState {
  readonly judgingSetup: JudgingSetup
  readonly attempt: ExerciseAttempt
  /**
   * What the screen shows:
   * - `task`: the exercise's instructions.
   * - `solution`: the reference solution.
   * - `run`, `run-2` and `run-3`: one and the same replay, with the first, second or third group of panels above its
   *   story (see `statePanelGroupsOf`).
   * - `timeline`: the replay as a space-time diagram.
   * - `step`: the details of the replay's current step.
   */
  readonly view: 'task' | 'run' | 'run-2' | 'run-3' | 'timeline' | 'step' | 'solution'
  /** The first visible row, in the views that show a full-width text (see `isTextView`). */
  readonly scroll: number
  /** The replay on the stage and the position in it. Null while the verdict has no replay. */
  readonly playback: Playback<ReplayCursor> | null
  /** The index into `attempt.verdict.replays` of the replay that is on the stage. */
  readonly replayIndex: number
  /**
   * Earlier values of `playback`. One is pushed whenever the learner injects a fault into the run, so that undo can
   * restore it.
   */
  readonly undoStack: readonly Playback<ReplayCursor>[]
  /** The 1-based number of the tip that is shown, or 0 for none. */
  readonly tip: number
  readonly awaitsResetConfirmation: boolean
  /**
   * Whether the learner is starting an exercise with the file from the previous exercise of the same project (a series
   * of exercises on one file).
   *
   * An exercise normally skips its instructions if the file differs from the starter code. An inherited file always
   * differs, so this flag keeps the instructions open until the learner first edits it.
   */
  readonly inheritsPreviousFile: boolean
}

/** The state of an exercise that has just opened. It shows the instructions, and has no verdict yet. */
export const startExercise = (judgingSetup: JudgingSetup, inheritsPreviousFile: boolean): ExerciseState => ({
  judgingSetup,
  attempt: { version: 0, text: '', isStarter: true, verdict: PENDING_VERDICT },
  view: 'task',
  scroll: 0,
  playback: null,
  replayIndex: 0,
  undoStack: [],
  tip: 0,
  awaitsResetConfirmation: false,
  inheritsPreviousFile,
})

/**
 * The tips to offer now. These are normally the tips for the rule that the current replay breaks. The exercise's
 * general tips are used if no rule is broken, if that rule has no tips, or if the learner has yet to edit the file for
 * this exercise.
 */
export const currentExerciseTips = ({
  judgingSetup,
  attempt,
  playback,
  inheritsPreviousFile,
}: ExerciseState): readonly string[] =>
  exerciseTipsFor(
    judgingSetup.exercise,
    attempt.isStarter || (inheritsPreviousFile && attempt.version === 1) ? null : playback?.replay.rule,
  )

/** Whether the screen shows full-width text (the task, a replay step's details or the solution) instead of the run. */
export const isTextView = ({ view }: ExerciseState): boolean =>
  view === 'task' || view === 'step' || view === 'solution'

export const isExerciseReplayPlaying = (state: ExerciseState): boolean =>
  !isTextView(state) && state.playback?.playing === true

/**
 * Whether the judge tries at least as many runs as the exercise asks for. With the `--runs` flag, the judge may try
 * fewer, and so miss every run that breaks the code.
 */
export const hasEnoughRuns = ({ exercise, runs }: JudgingSetup): boolean => runs >= exercise.runs

/**
 * Whether the learner has passed the exercise, either earlier or with the current file. The current file counts only if
 * it was judged on at least `Exercise.runs` runs.
 */
export const hasPassedExercise = ({ judgingSetup, attempt }: ExerciseState, { exercises }: Progress): boolean =>
  (attempt.verdict.status === 'passed' && hasEnoughRuns(judgingSetup)) ||
  exercises.get(judgingSetup.exercise.id)?.passed === true

export const tickExercise = (state: ExerciseState, elapsedMs: number): ExerciseState => ({
  ...state,
  playback: state.playback && tickPlayback(replayDriver, state.playback, elapsedMs),
})

/**
 * Starts playing the judge's recorded run at `replayIndex`, with its story shortened to a summary. Any faults that the
 * learner has injected into the previous replay are discarded. If the learner's code failed with an error, the replay
 * opens at its end, where the error happens.
 */
export const withReplay = (state: ExerciseState, replayIndex: number): ExerciseState => {
  const replay = state.attempt.verdict.replays[replayIndex]
  return {
    ...state,
    replayIndex,
    undoStack: [],
    playback: replay ? playReplayFrom(replay, replay.codeError ? Infinity : 0, true) : null,
  }
}

/**
 * Stores a saved version of the learner's file (`attempt`), with the judge's verdict so far.
 *
 * A new version switches the screen to the verdict and its replay (the `run` view). An unedited file, whether starter
 * or inherited, leaves the instructions open.
 */
export const withAttempt = (state: ExerciseState, attempt: ExerciseAttempt): ExerciseState => {
  const isNew = attempt.version !== state.attempt.version
  const staysOnTask = attempt.isStarter || (state.inheritsPreviousFile && attempt.version === 1)
  const view = isNew && (!staysOnTask || state.view === 'step') ? 'run' : state.view
  const next = { ...state, attempt, view, tip: isNew ? 0 : state.tip }
  // The judge may first report a violated rule, and only later find that the learner's code fails with an error. The
  // replay on the stage is then replaced.
  const hasNewError = attempt.verdict.codeError !== null && state.attempt.verdict.codeError === null
  return isNew || hasNewError || state.playback === null ? withReplay(next, 0) : next
}

/**
 * Switches to a replay that includes the fault that the learner has just injected, and plays it from just before that
 * fault. `sourceCode` is the code from which the replay was recorded. If the learner's file has changed since, the
 * replay is ignored.
 */
export const playReplayWithAddedFault = (state: ExerciseState, sourceCode: string, replay: Replay): ExerciseState => {
  if (sourceCode !== state.attempt.text || state.playback === null) return state
  const faultUs = (replay.scenario.faults.at(-1)?.atMs ?? 0) * 1000
  const playback = playReplayFrom(
    replay,
    replay.steps.findLastIndex(({ atUs }) => atUs < faultUs),
    state.playback.isFolded,
  )
  return { ...state, playback, undoStack: [...state.undoStack, state.playback] }
}

/**
 * The progress events to record for a verdict. There is at most one event, and none for the starter code or once the
 * exercise has been passed.
 * - A pass is recorded unless `--runs` made the judge try too few runs.
 * - A failure is recorded if it breaks a different rule from the last recorded failure.
 */
export const progressEventsOfAttempt = (
  judgingSetup: JudgingSetup,
  { verdict, isStarter }: ExerciseAttempt,
  progress: Progress,
): readonly NewProgressEvent[] => {
  const { exercise } = judgingSetup
  const recorded = progress.exercises.get(exercise.id)
  if (verdict.status === 'judging' || verdict.status === 'unusable' || isStarter || recorded?.passed) return []
  const rule = verdict.status === 'passed' ? null : (verdict.replays[0]?.rule ?? CODE_ERROR_RULE)
  const shouldRecord = rule === null ? hasEnoughRuns(judgingSetup) : rule !== recorded?.stoppedBy
  return shouldRecord ? [{ kind: 'exercise-judged', exercise: exercise.id, rule }] : []
}
