import { pageToResume, routeToContinue } from '../../course/route/route-progress.ts'
import { lessonToContinue } from '../home/next-lesson.ts'
import type { UpdateResult } from './app-message.ts'
import type { AppModel } from './model.ts'
import { openRoutePageEffect } from './route-transitions.ts'

/**
 * Chooses what to load at start-up. Normally the app stays on the home screen, and loads the page that "Continue" leads
 * to in order to preview it. A first-time user is taken straight into the first lesson.
 */
export const openInitialScreen = (model: AppModel): UpdateResult => {
  const { course, progress } = model
  const route = routeToContinue(course, progress)
  if (route !== undefined) {
    const page = pageToResume(route, progress)
    return [model, page === null ? [] : [openRoutePageEffect(route, page, false)]]
  }
  const next = lessonToContinue(course, progress)
  const isNew = progress.lessons.size + progress.exercises.size === 0
  return [model, next === undefined ? [] : [{ type: 'open-lesson', id: next.id, shouldShow: isNew }]]
}
