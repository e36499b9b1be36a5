import { onSpace, type RunAfterKeyPress, redo, undo } from '../../player/lab-keys.ts'
import { playStageRun } from '../../player/playback.ts'
import {
  pauseStageRun,
  restartStageRun,
  type StageRun,
  stepStoryLine,
  stepToVisibleEvent,
} from '../../player/stage-run.ts'
import type { KeyAction } from '../keymap.ts'

export const applyRunControlAction = (run: StageRun, action: KeyAction): RunAfterKeyPress => {
  const stepping = { ...run, showsResult: false, linedUp: 0 }
  switch (action) {
    case 'toggle-playback':
      return { run: onSpace(run) }
    case 'left':
    case 'right':
      return { run: stepToVisibleEvent(stepping, action === 'left' ? -1 : 1) }
    case 'up':
    case 'down':
      return { run: stepStoryLine(stepping, action === 'up' ? -1 : 1) }
    case 'undo':
      return undo(run)
    case 'redo':
      return redo(run)
    case 'restart':
      return { run: restartStageRun(run, run.session.settings), notice: 'The run starts again with the same settings.' }
    case 'toggle-verbose': {
      const toggled = { ...pauseStageRun(run), showsBackgroundTraffic: !run.showsBackgroundTraffic }
      return {
        run: run.playing ? playStageRun(toggled) : toggled,
        notice: run.showsBackgroundTraffic ? 'Background messages are hidden.' : 'Background messages are shown.',
      }
    }
    default:
      return { run }
  }
}
