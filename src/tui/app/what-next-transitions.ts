import type { ThingToDo } from '../screens/home/what-next.ts'
import type { ScreenTransition } from '../widgets/screen/transition.ts'
import type { AppUpdateResult } from './app-message.ts'
import { applyScreenTransition } from './apply-screen-transition.ts'
import { type AppModel, type AppScreen, currentScreen, popScreen } from './model.ts'
import { openReview } from './open.ts'
import { openNextStep } from './route-list-transitions.ts'

/** For the screens that say what is next: Progress, and the end of a round, to which there is no way back. */
export const applyTransitionToWhatIsNext = (
  model: AppModel,
  transition: ScreenTransition<unknown, AppScreen> & { readonly leadsTo?: ThingToDo },
): AppUpdateResult => {
  if (transition.leadsTo === undefined) return applyScreenTransition(model, transition)
  const left = currentScreen(model).kind === 'round' ? popScreen(model) : model
  return transition.leadsTo.kind === 'review' ? [openReview(left), []] : openNextStep(left)
}
