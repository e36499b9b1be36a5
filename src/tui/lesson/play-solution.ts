import { timedKeyPressesIn } from '../../lab/tasks/puzzle.ts'
import { pauseStageRun, playStageRun } from '../stage/stage-run.ts'
import type { LessonState } from './lesson-state.ts'
import { onLabKeyOrDigitInPuzzle, type PuzzleLessonState, tickPuzzle } from './puzzle-keys.ts'
import { createPuzzleRun, type PuzzleTaskState } from './puzzle-state.ts'

const TICK_MS = 100
/** A person's assumed reaction time. */
const REACTION_MS = 500
/** The longest that the simulated player watches the run while waiting to press a key, or for the run to end. */
const MAX_WATCH_MS = 60_000

/**
 * Whether a person could carry out the author's solution to a `break` puzzle. Replays the solution with `REACTION_MS`
 * added to every wait between key presses, and checks that the puzzle still gets solved.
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
      // Wait as long as the solution does between the two key presses, and then for the player's reaction time.
      watch(MAX_WATCH_MS, state.run.session.nowUs + atUs - lastUs)
      watch(REACTION_MS)
    }
    state = onLabKeyOrDigitInPuzzle({ ...state, run: pauseStageRun(state.run) }, key).state
    lastUs = atUs
  }
  state = { ...state, run: playStageRun(state.run) }
  watch(MAX_WATCH_MS)
  // Solving the puzzle records a score in `fewestMoves`. This check assumes that `task` started without a score.
  const isSolved = state.task.fewestMoves !== null
  return isSolved
}
