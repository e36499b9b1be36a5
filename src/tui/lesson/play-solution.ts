import { timedKeyPressesIn } from '../../lab/tasks/puzzle.ts'
import { pauseStageRun, playStageRun } from '../stage/stage-run.ts'
import type { LessonState } from './lesson-state.ts'
import { onPuzzleLabKeyOrDigit, type PuzzleLessonState, tickPuzzle } from './puzzle-keys.ts'
import { createPuzzleRun, type PuzzleTaskState } from './puzzle-state.ts'

const TICK_MS = 100
/**
 * A person's assumed reaction time, in real time. `isSolvableByHand` delays the solution's key presses by this much.
 */
const REACTION_MS = 500
/** The most real time for which `isSolvableByHand` watches the run before each key press, and after the last. */
const MAX_WATCH_MS = 60_000

/**
 * Whether a person could play the solution of a "break it" puzzle at playback speed. Whenever the solution lets time
 * pass before a key press, the simulated person presses that key `REACTION_MS` late.
 */
export const isSolvableByHand = (lessonState: LessonState, task: PuzzleTaskState): boolean => {
  const { settings, commands } = task.puzzle.solution
  let state: PuzzleLessonState = {
    ...lessonState,
    task,
    run: createPuzzleRun(task, settings, lessonState.run.showsBackgroundTraffic),
  }
  const watch = (forMs: number, untilUs = Number.POSITIVE_INFINITY): void => {
    for (let ms = 0; ms < forMs && state.run.playing && state.run.session.nowUs < untilUs; ms += TICK_MS)
      state = tickPuzzle(state, TICK_MS).state
  }
  let lastUs = state.run.session.nowUs
  for (const { key, atUs } of timedKeyPressesIn(commands)) {
    if (atUs > lastUs) {
      state = { ...state, run: playStageRun(state.run) }
      watch(MAX_WATCH_MS, state.run.session.nowUs + atUs - lastUs)
      watch(REACTION_MS)
    }
    state = onPuzzleLabKeyOrDigit({ ...state, run: pauseStageRun(state.run) }, key).state
    lastUs = atUs
  }
  state = { ...state, run: playStageRun(state.run) }
  watch(MAX_WATCH_MS)
  return state.task.fewestMoves !== null
}
