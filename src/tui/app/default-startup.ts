import { routePageToContinue, routeToContinue } from '../../course/route/route-progress.ts'
import { lessonToContinue } from '../home/next-lesson.ts'
import type { AppUpdateResult } from './app-message.ts'
import type { AppModel } from './model.ts'
import { effectToOpenRoutePage } from './route-transitions.ts'

/**
 * Returns the app's first update for when the command line names nothing to open. A first-time user goes straight into
 * the first lesson. Anybody who has saved progress or is on a route stays on the home screen.
 *
 * For the home screen, `shouldShow: false` loads the page that "Continue" leads to without leaving the menu, so that
 * the menu can show a preview of the page.
 */
export const openDefaultStartScreen = (model: AppModel): AppUpdateResult => {
  const { course, progress } = model
  const route = routeToContinue(course, progress)
  if (route !== undefined) {
    const page = routePageToContinue(route, progress)
    return [model, page === null ? [] : [{ ...effectToOpenRoutePage(route, page), shouldShow: false }]]
  }
  const next = lessonToContinue(course, progress)
  const isFirstTimeUser = progress.lessons.size + progress.exercises.size === 0
  return [model, next === undefined ? [] : [{ type: 'open-lesson', id: next.id, shouldShow: isFirstTimeUser }]]
}
