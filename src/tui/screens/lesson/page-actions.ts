import { goalsOfTask } from '../../../course/play/task.ts'
import { labKeysInHelp } from '../../stage/lab-key-hints.ts'
import type { KeyAction } from '../../widgets/keymap.ts'
import type { KeyHint } from '../../widgets/screen/keys.tsx'
import { keysInPicture } from './fault-keys.ts'
import type { LessonState } from './lesson-state.ts'
import { whyWhatIfIsClosed } from './page-what-if.ts'
import { isPageLive } from './run-status.ts'
import { quizOfPage, unplayedPredictionOf } from './tasks/kinds.ts'

/** Whether the page, as it stands, has a use for the action. Its help lists no others. */
export const isActionAvailable = (state: LessonState, action: KeyAction): boolean => {
  const { task, controls, run, replacedRun } = state
  const hasRun = isPageLive(state) && !unplayedPredictionOf(state)
  if (task.kind === 'routine' && ['undo', 'redo', 'restart'].includes(action)) return action !== 'redo'
  switch (action) {
    case 'toggle-playback':
    case 'faster':
    case 'slower':
    case 'toggle-verbose':
    case 'share':
      return hasRun
    case 'next-mode':
      return isPageLive(state)
    case 'restart':
      return hasRun && (run.session.moves.length > 0 || run.session.nowUs > state.openingRun.session.nowUs)
    case 'up':
    case 'down':
    case 'left':
    case 'right':
      return hasRun || controls.switches.length > 0
    case 'undo':
    case 'redo':
      return hasRun && (run.session.moves.length > 0 || replacedRun !== null)
    case 'tip':
      return goalsOfTask(task).length > 0
    case 'what-if':
      return whyWhatIfIsClosed(state) === null
    case 'mark-sure':
    case 'mark-guess':
      return quizOfPage(state)?.feedback === null
    case 'vote-banner':
      return task.kind === 'predict'
    default:
      return true
  }
}

/** A page lists only its own letters, because the lab's others belong to other pages. */
export const pageLettersInHelp = (state: LessonState): readonly KeyHint[] =>
  labKeysInHelp(state.run.session.lab, keysInPicture(state))
