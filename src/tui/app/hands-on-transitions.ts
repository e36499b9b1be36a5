import { onHandsOnKey } from '../hands-on/hands-on-keys.ts'
import type { HandsOnTransition } from '../hands-on/hands-on-state.ts'
import { hasBegun, initialHandsOnState } from '../hands-on/hands-on-state.ts'
import { isHandsOnKey, whyHandsOnIsClosed } from '../hands-on/page-scene.ts'
import type { PressedKey } from '../keymap.ts'
import type { LessonState } from '../lesson/lesson-state.ts'
import { offeredKeyFor } from '../lesson/lesson-state.ts'
import type { AppUpdateResult } from './app-message.ts'
import { applyScreenTransition } from './apply-screen-transition.ts'
import type { AppModel } from './model.ts'
import { pushScreen } from './model.ts'

export const applyHandsOnTransition = (model: AppModel, transition: HandsOnTransition): AppUpdateResult => {
  const { state, whatIf, keyForPage, leaves } = transition
  const [home, ...others] = model.screens
  // The experiment may have reached the page's goal.
  const withPage: AppModel = transition.events
    ? { ...model, screens: [home, ...others.with(-2, { kind: 'lesson', state: state.page })] }
    : model
  const [next, effects] = applyScreenTransition(withPage, 'hands-on', {
    ...transition,
    ...(whatIf && { opens: { kind: 'what-if', state: whatIf } }),
  })
  return [
    {
      ...next,
      ...(leaves && hasBegun(state) && { leftExperiment: state }),
      ...(keyForPage && { heldKeys: [{ id: keyForPage }, ...(next.heldKeys ?? [])] }),
    },
    effects,
  ]
}

/** Null if the key is the page's own. Redo returns to the experiment that the learner has just left. */
export const openHandsOnFrom = (model: AppModel, page: LessonState, key: PressedKey): AppUpdateResult | null => {
  const { leftExperiment } = model
  if (key.action === 'redo' && leftExperiment?.page.openingRun === page.openingRun && !page.run.session.canRedo)
    return [pushScreen(model, { kind: 'hands-on', state: { ...leftExperiment, page } }), []]
  if (!isHandsOnKey(page, key.id)) return null
  const notice = whyHandsOnIsClosed(page)
  if (notice !== null) return offeredKeyFor(page, key.id) === undefined ? [{ ...model, notice }, []] : null
  const state = initialHandsOnState(page)
  return applyHandsOnTransition(pushScreen(model, { kind: 'hands-on', state }), onHandsOnKey(state, key))
}
