import { showsRun } from '../../../course/lesson/to-remember-page.ts'
import { inheritsRun } from '../../../course/play/opened-page.ts'
import { currentPageOf } from '../../../course/play/page-position.ts'
import type { SharedWork } from '../../../engine/kernel/sliced.ts'
import { canPause } from '../../../engine/player/lab-keys.ts'
import { isComputing } from '../../../engine/player/playback-state.ts'
import { searchForUndo } from '../../../engine/player/ways.ts'
import type { PressedKey } from '../../widgets/keymap.ts'
import { gameOf, isMoveKey, type LessonState } from './lesson-state.ts'
import { isMidRun } from './page-status.ts'
import { kindOf } from './tasks/kinds.ts'

// A key that acts on the result of a simulation is held until the ticks have computed that result. The learner can
// leave in the meantime, and what the key does is the same on a slow machine as on a fast one.

export const isPreparing = ({ opening, pendingSwitch }: LessonState): boolean =>
  opening !== undefined || pendingSwitch !== undefined

/** The unfinished search that the key needs. */
export const searchForKey = (state: LessonState, { action }: PressedKey): SharedWork<unknown> | null => {
  const search = action === 'undo' && !isPreparing(state) ? searchForUndo(gameOf(state), state.run) : null
  return search?.result === undefined ? search : null
}

/** Whether enter turns the page whatever its run turns out to be, and the next page has no use for that run. */
const canLeaveWhileOpening = (state: LessonState): boolean => {
  const page = currentPageOf(state)
  const mayPlay = page.stops !== undefined || showsRun(page)
  const hasNothingToDo = page.task.kind === 'answer' || (page.task.kind === 'read' && !mayPlay)
  return hasNothingToDo && !inheritsRun(state.lesson, state.page + 1)
}

export const mustHoldKey = (state: LessonState, key: PressedKey): boolean => {
  const { action } = key
  const { run, task } = state
  if (action === 'previous') return state.opening !== undefined && task.kind === 'questions'
  if (state.opening) return action !== 'search' && !(action === 'next' && canLeaveWhileOpening(state))
  if (state.pendingSwitch || searchForKey(state, key)) return true
  if (!isComputing(run)) return false
  if (action === 'next') return isMidRun(state) || state.replacedRun !== null
  if (action !== undefined && kindOf(state).actionsThatNeedResult?.includes(action)) return true
  return action === 'toggle-playback' ? !canPause(run) : isMoveKey(state, key)
}
