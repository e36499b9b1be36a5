import { pageToResume, routeToContinue } from '../../course/route/route-progress.ts'
import { lessonToContinue } from '../home/next-lesson.ts'
import type { UpdateResult } from './app-message.ts'
import type { AppModel } from './model.ts'
import { openRoutePageEffect } from './route-transitions.ts'

/**
 * Loads the page behind "Continue" at start-up. Normally the home screen only previews that page, but a first-time user
 * is taken straight into the first lesson.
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
