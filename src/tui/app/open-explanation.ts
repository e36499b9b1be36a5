import type { ExplainingPage } from '../../course/catalogue/course.ts'
import type { Lesson } from '../../course/lesson/lesson.ts'
import type { Lab } from '../../lab/definition/lab.ts'
import { finishOpening, openPage } from '../lesson/open-page.ts'
import { requiredUnlockCode } from '../workshop/workshop.ts'
import { type AppModel, pushScreen } from './model.ts'

/** Opens the page even if a workshop's plan skips it, because no other page would explain the answer. */
export const openExplanation = (
  model: AppModel,
  lesson: Lesson,
  lab: Lab,
  { id, isUnderMore }: ExplainingPage,
): AppModel => {
  const pages = lesson.pages.map(page => (page.skipped ? { ...page, skipped: false } : page))
  const index = Math.max(
    0,
    pages.findIndex(page => page.id === id),
  )
  const state = openPage(
    { ...lesson, pages, isLookUp: true, pageShownSolved: id },
    lab,
    index,
    model.progress,
    'solved',
  )
  if (!isUnderMore || requiredUnlockCode(state, model.workshop) !== null)
    return { ...pushScreen(model, { kind: 'lesson', state }), notice: 'Esc leads back to your mistakes.' }
  // "More" draws the page's picture, but a page that it covers gets no ticks in which to prepare one.
  const opened = pushScreen(model, { kind: 'lesson', state: finishOpening(state, model.progress).state })
  return pushScreen(opened, { kind: 'more', highlighted: '', openText: 'further-reading' })
}
