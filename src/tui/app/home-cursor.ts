import { dueQuestions } from '../../course/review/due.ts'
import type { AppUpdateResult } from './app-message.ts'
import type { AppModel } from './model.ts'
import { openReview } from './open.ts'

const withCursorMovedIfReviewIsDue = (model: AppModel, from: string, to: string): AppModel => {
  const [home, ...others] = model.screens
  const isDue = dueQuestions(model.schedule, model.nowMs).length > 0
  const isCursorOnFrom = others.length === 0 && home.kind === 'home' && home.highlighted === from
  if (!isDue || !isCursorOnFrom) return model
  return { ...model, screens: [{ ...home, highlighted: to, jumps: (home.jumps ?? 0) + 1 }] }
}

/** Home's counts of the review and of ideas take every answer into account, so the first frame does without them. */
export const withCountsPending = (model: AppModel, effects: AppUpdateResult[1]): AppUpdateResult => {
  const { progress } = model
  if (progress.lessons.size === 0) return [model, effects]
  return [
    { ...model, areCountsPending: true },
    [...effects, { type: 'schedule-review', progress, startsReview: false }],
  ]
}

/**
 * A review that starts moves the cursor back to "Continue", even if more questions will be due after it. One that is
 * only due moves it to "Review", except in a workshop, which keeps to its plan.
 */
export const onReviewScheduled = (model: AppModel, startsReview: boolean): AppUpdateResult => {
  if (startsReview) return openReview(withCursorMovedIfReviewIsDue(model, 'review', 'continue'))
  return [model.workshop.role === 'alone' ? withCursorMovedIfReviewIsDue(model, 'continue', 'review') : model, []]
}
