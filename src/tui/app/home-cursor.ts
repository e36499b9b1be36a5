import { comingReviewOf } from '../screens/review/review.ts'
import type { AppUpdateResult } from './app-message.ts'
import type { AppModel } from './model.ts'

/** Moves the cursor of the home screen, if it is on `from`. */
export const withHomeCursorMoved = (model: AppModel, from: string, to: string): AppModel => {
  const [home, ...others] = model.screens
  if (others.length > 0 || home.kind !== 'home' || home.highlighted !== from) return model
  return { ...model, screens: [{ ...home, highlighted: to, jumps: (home.jumps ?? 0) + 1 }] }
}

/** Home's counts of the review and of ideas take every answer into account, so the first frame does without them. */
export const withCountsPending = (model: AppModel, effects: AppUpdateResult[1]): AppUpdateResult =>
  model.progress.lessons.size === 0
    ? [model, effects]
    : [{ ...model, areCountsPending: true }, [...effects, { type: 'count-progress' }]]

/** A review that is due gets the cursor, except in a workshop, which keeps to its plan. */
export const withCountsShown = (before: AppModel): AppModel => {
  const model = { ...before, areCountsPending: false }
  const isDue = model.workshop.role === 'alone' && comingReviewOf(model)?.inDays === 0
  return isDue ? withHomeCursorMoved(model, 'continue', 'review') : model
}
