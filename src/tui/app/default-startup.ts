import { routePageToContinue, routeToContinue } from '../../course/route/route-progress.ts'
import { lessonToContinue } from '../home/next-lesson.ts'
import type { AppUpdateResult } from './app-message.ts'
import type { AppModel } from './model.ts'
import { effectToOpenRoutePage } from './route-transitions.ts'

/**
 * Starts the app when the command line names nothing to open. The home screen appears, and previews the lesson page
 * that "Continue" leads to. A first-time user who is not on a route skips the home screen, and goes straight to that
 * page.
 */
export const defaultStartup = (model: AppModel): AppUpdateResult => {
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
