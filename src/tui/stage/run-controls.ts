import { runToCompletion } from '../../engine/kernel/sliced.ts'
import { hasMoves } from '../../engine/player/direction.ts'
import { type Game, restartGame } from '../../engine/player/game.ts'
import { onSpace, type RunAfterKeyPress, redo, replaysOnSpace } from '../../engine/player/lab-keys.ts'
import { playStageRun } from '../../engine/player/playback.ts'
import { isPlaying } from '../../engine/player/playback-state.ts'
import { pauseStageRun, type StageRun, stepStoryLine, stepToVisibleEvent } from '../../engine/player/stage-run.ts'
import { goBack } from '../../engine/player/ways.ts'
import type { KeyAction } from '../widgets/keymap.ts'

/** The actions that only change what is shown of a run. */
export const applyViewAction = (run: StageRun, action: KeyAction): RunAfterKeyPress => {
  switch (action) {
    case 'left':
    case 'right':
      return { run: stepToVisibleEvent(run, action === 'left' ? -1 : 1) }
    case 'up':
    case 'down':
      return { run: stepStoryLine(run, action === 'up' ? -1 : 1) }
    case 'toggle-verbose': {
      const toggled = { ...pauseStageRun(run), showsBackgroundTraffic: !run.showsBackgroundTraffic }
      return {
        run: isPlaying(run) ? playStageRun(toggled) : toggled,
        notice: run.showsBackgroundTraffic ? 'Background messages are hidden.' : 'Background messages are shown.',
      }
    }
    default:
      return { run }
  }
}

export const applyGameAction = (game: Game, run: StageRun, action: KeyAction): RunAfterKeyPress => {
  if (action === 'undo') return runToCompletion(goBack(game, run))
  if (action === 'restart')
    return { run: restartGame(game, run), notice: 'The run starts again with the same switches.' }
  if (action === 'redo') return redo(run)
  if (action !== 'toggle-playback') return applyViewAction(run, action)
  const isReplay = hasMoves(run.direction) && replaysOnSpace(run)
  return { run: onSpace(run), ...(isReplay && { notice: 'The run plays again from its start.' }) }
}
