import { timedKeyPressesIn } from '../../lab/tasks/puzzle.ts'
import { pauseStageRun, playStageRun } from '../stage/stage-run.ts'
import type { LessonState } from './lesson-state.ts'
import { onLabKeyOrDigitInPuzzle, type PuzzleLessonState, tickPuzzle } from './puzzle-keys.ts'
import { createPuzzleRun, type PuzzleTaskState } from './puzzle-state.ts'

const TICK_MS = 100
/** A person's assumed reaction time. `isSolutionPlayableByHand` delays the solution's key presses by this much. */
const REACTION_MS = 500
/**
 * How long the simulated player watches the run before giving up on waiting. This is playback time as a learner would
 * experience it: `isSolutionPlayableByHand` only adds up ticks, and never sleeps.
 */
const MAX_WATCH_MS = 60_000

/**
 * Whether the author's solution to a `break` puzzle still works with a person's reaction time. Replays the solution as
 * a simulated player, who presses a key `REACTION_MS` late whenever the solution waits before that key.
 */
export const isSolutionPlayableByHand = (lessonState: LessonState, task: PuzzleTaskState): boolean => {
  const { settings, commands } = task.puzzle.solution
  let state: PuzzleLessonState = {
    ...lessonState,
    task,
    run: createPuzzleRun(task, settings, lessonState.run.showsBackgroundTraffic),
  }
  const watch = (playbackMs: number, untilSimulatedUs = Number.POSITIVE_INFINITY): void => {
    for (let ms = 0; ms < playbackMs && state.run.playing && state.run.session.nowUs < untilSimulatedUs; ms += TICK_MS)
      state = tickPuzzle(state, TICK_MS).state
  }
  let lastUs = state.run.session.nowUs
  for (const { key, atUs } of timedKeyPressesIn(commands)) {
    if (atUs > lastUs) {
      state = { ...state, run: playStageRun(state.run) }
      watch(MAX_WATCH_MS, state.run.session.nowUs + atUs - lastUs)
      watch(REACTION_MS)
    }
    state = onLabKeyOrDigitInPuzzle({ ...state, run: pauseStageRun(state.run) }, key).state
    lastUs = atUs
  }
  state = { ...state, run: playStageRun(state.run) }
  watch(MAX_WATCH_MS)
  const isSolved = state.task.fewestMoves !== null
  return isSolved
}
