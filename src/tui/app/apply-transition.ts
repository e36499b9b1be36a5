import type { Transition } from '../screen/transition.ts'
import type { UpdateResult } from './app-message.ts'
import { goBack } from './go-back.ts'
import type { AppModel, AppScreen, StateByScreen } from './model.ts'
import { pushScreen, replaceScreen } from './model.ts'

/**
 * Applies the transition that the current screen, whose kind is `kind`, has returned, and gives the next model and the
 * effects to perform.
 */
export const applyTransition = <Kind extends keyof StateByScreen>(
  model: AppModel,
  kind: Kind,
  transition: Transition<StateByScreen[Kind], AppScreen>,
): UpdateResult => {
  const { state, notice = model.notice, focus = model.focus, events = [], runCodeToShare, opens, leaves } = transition
  // A run code that is copied to the clipboard is shown as well, because not every terminal has a clipboard.
  let next = replaceScreen({ ...model, notice, focus, shareDialogueCode: runCodeToShare ?? model.shareDialogueCode }, {
    kind,
    state,
  } as AppScreen)
  if (leaves !== undefined) next = leaves === 'back' ? goBack(next) : { ...next, screens: [next.screens[0]] }
  if (opens !== undefined) next = pushScreen(next, opens)
  const effects = [...(transition.effects ?? [])]
  if (events.length > 0) effects.unshift({ type: 'record', events })
  if (runCodeToShare !== undefined) effects.push({ type: 'copy', text: runCodeToShare })
  return [next, effects]
}
