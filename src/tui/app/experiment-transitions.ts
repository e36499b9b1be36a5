import { isPlaying } from '../../engine/player/playback-state.ts'
import { beginsAttack } from '../screens/experiment/attack-keys.ts'
import { onExperimentKey } from '../screens/experiment/experiment-keys.ts'
import { type ExperimentTransition, hasBegun } from '../screens/experiment/experiment-state.ts'
import { initialExperimentState } from '../screens/experiment/opening.ts'
import { isFaultKey, ownFaultsOf, whyExperimentIsClosed } from '../screens/lesson/fault-keys.ts'
import { arriveForMove, makeMoveAt } from '../screens/lesson/lesson-keys.ts'
import type { LessonState } from '../screens/lesson/lesson-state.ts'
import { isExperimentKey } from '../screens/lesson/page-scene.ts'
import { turnPage } from '../screens/lesson/turn-page.ts'
import type { PressedKey } from '../widgets/keymap.ts'
import type { AppUpdateResult } from './app-message.ts'
import { applyScreenTransition } from './apply-screen-transition.ts'
import { goBack } from './go-back.ts'
import { applyLessonTransition } from './lesson-transitions.ts'
import { type AppModel, pushScreen } from './model.ts'

export const applyExperimentTransition = (model: AppModel, transition: ExperimentTransition): AppUpdateResult => {
  const { state, whatIf, forPage, leaves } = transition
  const [home, ...others] = model.screens
  // An event means that the experiment may have reached the page's goal, so the lesson below gets the updated page.
  const withPage: AppModel = transition.events
    ? { ...model, screens: [home, ...others.with(-2, { kind: 'lesson', state: state.page })] }
    : model
  const [next, effects] = applyScreenTransition(withPage, {
    ...transition,
    ...(whatIf && { opens: { kind: 'what-if', state: whatIf } }),
  })
  if (forPage?.kind === 'move' || forPage?.kind === 'turn') {
    const onPage =
      forPage.kind === 'move'
        ? makeMoveAt(state.page, forPage.key, forPage.session, model.progress)
        : turnPage(state.page, forPage.by, model.progress)
    const [changed, more] = applyLessonTransition(next, onPage)
    return [changed, [...effects, ...more]]
  }
  const left: AppModel = leaves && hasBegun(state) ? { ...next, leftExperiment: state } : next
  return [forPage?.kind === 'close' ? goBack(left) : left, effects]
}

const openExperiment = (model: AppModel, page: LessonState, key: PressedKey): AppUpdateResult => {
  const state = initialExperimentState(page)
  return applyExperimentTransition(pushScreen(model, { kind: 'experiment', state }), onExperimentKey(state, key))
}

/** Opens an experiment, or says why the page has none. Null if the page handles the key itself. */
export const openExperimentFrom = (model: AppModel, page: LessonState, key: PressedKey): AppUpdateResult | null => {
  const { leftExperiment } = model
  // Redo reopens the experiment that the learner has left on this page, unless the page has a move to redo.
  const wasLeftHere = leftExperiment?.page.openingRun === page.openingRun
  if (key.action === 'redo' && wasLeftHere && !page.run.session.canRedo)
    return [pushScreen(model, { kind: 'experiment', state: { ...leftExperiment, page } }), []]
  if (!isExperimentKey(page, key.id) && !beginsAttack(page, key)) return null
  const own = isFaultKey(page, key.id) ? ownFaultsOf(page, key.id, page.run.session) : []
  if (own.length === 1) return null
  const notice = own.length > 0 ? null : whyExperimentIsClosed(page)
  if (notice !== null) return [{ ...model, notice }, []]
  if (own.length === 0 || !isPlaying(page.run)) return openExperiment(model, page, key)
  // A page's move acts at the next stop, so that typing speed never changes a run. Its list opens there too.
  const arrived = arriveForMove(page, model.progress)
  const [stopped, effects] = applyLessonTransition(model, arrived)
  const [opened, more] = openExperiment(stopped, arrived.state, key)
  return [opened, [...effects, ...more]]
}
