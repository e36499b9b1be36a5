import { keyPressesIn } from '../../lab/tasks/puzzle.ts'
import { pauseLab, playLab } from '../stage/stage-run.ts'
import type { LessonState } from './lesson-state.ts'
import { onPuzzleMoveKey, type PuzzleLessonState, tickPuzzle } from './puzzle-keys.ts'
import { createPuzzleRun, type PuzzleTask } from './puzzle-state.ts'

const TICK_MS = 100
/**
 * A person's assumed reaction time, in real time. `isSolvableByHand` delays the solution's key presses by this much.
 */
const REACTION_MS = 500
/** The most real time that `isSolvableByHand` allows for playback to reach the next key press or the end. */
const MAX_WATCH_MS = 60_000

/**
 * Whether a person could play the solution of a "break it" puzzle at playback speed. Whenever the solution lets time
 * pass before a key press, the simulated person presses that key `REACTION_MS` late.
 */
export const isSolvableByHand = (lessonState: LessonState, task: PuzzleTask): boolean => {
  const { settings, commands } = task.puzzle.solution
  let state: PuzzleLessonState = {
    ...lessonState,
    task,
    running: createPuzzleRun(task, settings, lessonState.running.showsBackgroundTraffic),
  }
  const watch = (forMs: number, untilUs = Number.POSITIVE_INFINITY): void => {
    for (let ms = 0; ms < forMs && state.running.playing && state.running.session.nowUs < untilUs; ms += TICK_MS)
      state = tickPuzzle(state, TICK_MS).state
  }
  let lastUs = state.running.session.nowUs
  for (const { key, atUs } of keyPressesIn(commands)) {
    if (atUs > lastUs) {
      state = { ...state, running: playLab(state.running) }
      watch(MAX_WATCH_MS, state.running.session.nowUs + atUs - lastUs)
      watch(REACTION_MS)
    }
    state = onPuzzleMoveKey({ ...state, running: pauseLab(state.running) }, key).state
    lastUs = atUs
  }
  state = { ...state, running: playLab(state.running) }
  watch(MAX_WATCH_MS)
  return state.task.best !== null
}
