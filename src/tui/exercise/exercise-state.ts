import { CODE_ERROR_RULE, exerciseTipsFor } from '../../course/exercises/exercise.ts'
import type { Progress } from '../../course/learner/progress.ts'
import type { NewProgressEvent } from '../../course/learner/progress-event.ts'
import { NO_VERDICT, type Replay } from '../../exercise/judge/verdict.ts'
import type { ExerciseAttempt, JudgingSetup } from '../../exercise/judging-setup.ts'
import { type Playback, tickPlayback } from '../stage/playback.ts'
import { playReplayFrom, type ReplayCursor, replayDriver } from './replay-cursor.ts'

export interface ExerciseState {
  readonly assignment: JudgingSetup
  readonly attempt: ExerciseAttempt
  /**
   * What the screen shows:
   * - `task` and `solution`: the exercise's instructions, and the reference solution.
   * - `run`, `run-2` and `run-3`: the replay, each with different panels (such as the map or the variables) above its
   *   story.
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
  /** The playback as it was before each fault that the learner has added. */
  readonly undoStack: readonly Playback<ReplayCursor>[]
  /** The 1-based number of the tip that is shown, or 0 for none. */
  readonly tip: number
  /** Whether the reset key has been pressed once, and awaits confirmation. */
  readonly isResetting: boolean
  /**
   * Whether the learner is starting a later part of a multi-part exercise. Its file carries on from the previous part,
   * so it is not a starter, but its task is new to them. False if they gave the file's path on the command line, since
   * they then want its verdict.
   */
  readonly isNewProjectStage: boolean
}

/** The state of an exercise that has just opened. It shows the task, and has no verdict until the judge reports one. */
export const startExercise = (assignment: JudgingSetup, isNewProjectStage: boolean): ExerciseState => ({
  assignment,
  attempt: { version: 0, text: '', isStarter: true, verdict: NO_VERDICT },
  view: 'task',
  scroll: 0,
  playback: null,
  replayIndex: 0,
  undoStack: [],
  tip: 0,
  isResetting: false,
  isNewProjectStage,
})

/**
 * The tips for the rule that the current replay breaks. They are the general tips if it breaks none, or if the learner
 * has not yet edited the file for this exercise.
 */
export const currentExerciseTips = ({
  assignment,
  attempt,
  playback,
  isNewProjectStage,
}: ExerciseState): readonly string[] =>
  exerciseTipsFor(
    assignment.exercise,
    attempt.isStarter || (isNewProjectStage && attempt.version === 1) ? null : playback?.replay.rule,
  )

/** Whether the screen shows full-width text (the task, a step's details or the solution) instead of the run. */
export const isTextView = ({ view }: ExerciseState): boolean =>
  view === 'task' || view === 'step' || view === 'solution'

export const isExercisePlaying = (state: ExerciseState): boolean =>
  !isTextView(state) && state.playback?.playing === true

/**
 * Whether the learner's code is judged in at least as many runs as the exercise asks for, which `--runs` can lower. A
 * pass in fewer runs may have missed every run that breaks the code.
 */
export const hasEnoughRuns = ({ exercise, runs }: JudgingSetup): boolean => runs >= exercise.runs

/** Whether the file on the screen passes in enough runs, or the learner has passed the exercise before. */
export const hasPassedExercise = ({ assignment, attempt }: ExerciseState, { exercises }: Progress): boolean =>
  (attempt.verdict.status === 'passed' && hasEnoughRuns(assignment)) ||
  exercises.get(assignment.exercise.id)?.passed === true

/** Advances the playback of the replay by `elapsedMs` of real time. */
export const tickExercise = (state: ExerciseState, elapsedMs: number): ExerciseState => ({
  ...state,
  playback: state.playback && tickPlayback(replayDriver, state.playback, elapsedMs),
})

/**
 * Plays one of the verdict's replays with its condensed story, and discards the faults that the learner has added. If
 * the learner's code failed with an error, the replay opens at its end, where the error happens.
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
 * Applies a report from the judge, on either a newly saved version of the file or the current one. A new version
 * switches the screen to the run, unless the learner has not yet edited the file for this exercise.
 */
export const withAttempt = (state: ExerciseState, attempt: ExerciseAttempt): ExerciseState => {
  const isNew = attempt.version !== state.attempt.version
  const staysOnTask = attempt.isStarter || (state.isNewProjectStage && attempt.version === 1)
  const view = isNew && (!staysOnTask || state.view === 'step') ? 'run' : state.view
  const next = { ...state, attempt, view, tip: isNew ? 0 : state.tip }
  // The judge may first report a violated rule, and only later find that the learner's code fails with an error. The
  // replay on the stage is then replaced.
  const hasNewError = attempt.verdict.codeError !== null && state.attempt.verdict.codeError === null
  return isNew || hasNewError || state.playback === null ? withReplay(next, 0) : next
}

/**
 * Plays the run with the fault that the learner has just added, starting just before that fault. `text` is the code
 * that the replay ran; if the file has changed since, the replay is ignored.
 */
export const withLearnerFault = (state: ExerciseState, text: string, replay: Replay): ExerciseState => {
  if (text !== state.attempt.text || state.playback === null) return state
  const faultUs = (replay.scenario.faults.at(-1)?.atMs ?? 0) * 1000
  const playback = playReplayFrom(
    replay,
    replay.steps.findLastIndex(({ atUs }) => atUs < faultUs),
    state.playback.isFolded,
  )
  return { ...state, playback, undoStack: [...state.undoStack, state.playback] }
}

/**
 * The progress event to record for a verdict, if it tells anything new. That is either the first pass with enough runs,
 * or a failure that breaks a different rule from last time. Verdicts on the untouched starter, and all verdicts after a
 * recorded pass, are ignored.
 */
export const progressEventsOfAttempt = (
  assignment: JudgingSetup,
  { verdict, isStarter }: ExerciseAttempt,
  progress: Progress,
): readonly NewProgressEvent[] => {
  const { exercise } = assignment
  const recorded = progress.exercises.get(exercise.id)
  if (verdict.status === 'judging' || verdict.status === 'unusable' || isStarter || recorded?.passed) return []
  const rule = verdict.status === 'passed' ? null : (verdict.replays[0]?.rule ?? CODE_ERROR_RULE)
  const shouldRecord = rule === null ? hasEnoughRuns(assignment) : rule !== recorded?.stoppedBy
  return shouldRecord ? [{ kind: 'exercise-judged', exercise: exercise.id, rule }] : []
}
