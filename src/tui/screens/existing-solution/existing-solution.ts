import { dirname } from 'node:path'
import type { PressedKey } from '../../widgets/keymap.ts'
import type { ScreenTransition } from '../../widgets/screen/transition.ts'

/** The state of the screen that asks whether to continue an exercise that was started in another folder. */
export interface ExistingSolutionPromptState {
  readonly id: string
  readonly title: string
  readonly existingPath: string
  readonly freshPath: string
}

export const onExistingSolutionPromptKey = (
  state: ExistingSolutionPromptState,
  key: PressedKey,
): ScreenTransition<ExistingSolutionPromptState> => {
  const file = key.id === '1' ? state.existingPath : key.id === '2' ? state.freshPath : undefined
  if (file === undefined) return { state, notice: key.id === 'enter' ? 'Press 1 or 2 to choose.' : null }
  const location = { folder: dirname(file), ...(file === state.existingPath && { existingPath: file }) }
  return { state, leaves: 'back', effects: [{ type: 'open-exercise', id: state.id, ...location }] }
}
