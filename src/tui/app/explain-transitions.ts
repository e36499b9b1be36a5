import type { ExplainState } from '../screens/explain/explain-state.ts'
import type { ScreenTransition } from '../widgets/screen/transition.ts'
import type { AppUpdateResult } from './app-message.ts'
import { applyScreenTransition } from './apply-screen-transition.ts'
import { type AppModel, popScreen } from './model.ts'
import { leaveStop } from './route-transitions.ts'

/** A route goes on whether the learner has answered its cards or declined them. */
export const applyExplainTransition = (
  model: AppModel,
  transition: ScreenTransition<ExplainState>,
): AppUpdateResult => {
  const { stop } = transition.state
  return stop && transition.leaves
    ? leaveStop(popScreen(model), stop.route, stop.lesson)
    : applyScreenTransition(model, transition)
}
