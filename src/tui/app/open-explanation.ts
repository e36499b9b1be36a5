import type { ExplainingPage } from '../../course/catalogue/course.ts'
import type { Lesson } from '../../course/lesson/lesson.ts'
import type { Lab } from '../../engine/lab/definition/lab.ts'
import { finishOpening, openPage } from '../screens/lesson/open-page.ts'
import { requiredUnlockCode } from '../screens/workshop/workshop.ts'
import { type AppModel, pushScreen } from './model.ts'

/** Opens the page even if a workshop's plan skips it, because no other page would explain the answer. */
export const openExplanation = (
  model: AppModel,
  lesson: Lesson,
  lab: Lab,
  { id, isUnderMore }: ExplainingPage,
): AppModel => {
  const pages = lesson.pages.map(page => (page.skipped ? { ...page, skipped: false } : page))
  const index = pages.findIndex(page => page.id === id)
  const lookedUp: Lesson = { ...lesson, pages, isLookUp: true, pageShownSolved: id }
  const state = openPage(lookedUp, lab, Math.max(0, index), model.progress, 'solved')
  if (!isUnderMore || requiredUnlockCode(state, model.workshop) !== null)
    return { ...pushScreen(model, { kind: 'lesson', state }), notice: 'Esc leads back to your mistakes.' }
  // The page is simulated at once, because "More" draws its picture and a covered page gets no ticks.
  const opened = pushScreen(model, { kind: 'lesson', state: finishOpening(state, model.progress).state })
  return pushScreen(opened, { kind: 'more', highlighted: '', openText: 'further-reading' })
}
