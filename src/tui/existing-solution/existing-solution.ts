import { dirname } from 'node:path'
import type { PressedKey } from '../keymap.ts'
import type { ScreenTransition } from '../screen/transition.ts'

/** The state of the screen that asks whether to continue an exercise that was started in another folder. */
export interface ExistingSolutionPromptState {
  readonly id: string
  readonly title: string
  /** The solution file that the learner has already worked on, in another folder. */
  readonly existingPath: string
  /** Where the solution file goes if the learner starts afresh. */
  readonly freshPath: string
}

/**
 * Handles a key on the screen that offers the learner's earlier file. `1` continues with that file, and `2` starts the
 * exercise afresh.
 */
export const onExistingSolutionPromptKey = (
  state: ExistingSolutionPromptState,
  key: PressedKey,
): ScreenTransition<ExistingSolutionPromptState> => {
  const file = key.id === '1' ? state.existingPath : key.id === '2' ? state.freshPath : undefined
  if (file === undefined) return { state, notice: key.id === 'enter' ? 'Press 1 or 2 to choose.' : null }
  const location = { folder: dirname(file), ...(file === state.existingPath && { existingPath: file }) }
  // Close this prompt, and open the exercise in the chosen file's folder. The exercise determines the file's name.
  return { state, leaves: 'back', effects: [{ type: 'open-exercise', id: state.id, ...location }] }
}
