import { foldProgress } from '../../../../course/learner/progress.ts'
import type { Lesson } from '../../../../course/lesson/lesson.ts'
import type { Page } from '../../../../course/lesson/page.ts'
import { showsRun } from '../../../../course/lesson/to-remember-page.ts'
import type { Lab } from '../../../../engine/lab/definition/lab.ts'
import { boxesOverlap } from '../../../stage/map/free-space.ts'
import { buildMapViewOfRun } from '../../../stage/map/map-of-run.ts'
import { layOutMap } from '../../../stage/map/place-cards.ts'
import { layOutStage } from '../../../stage/stage.ts'
import { PICTURE_LAYOUT } from '../../../widgets/screen/layout.ts'
import { initialLessonStateAt } from '../lesson-state.ts'

/** The first page on which cards of the map cover each other at 80x24. */
export const findOverlappingCards = (
  lesson: Lesson,
  lab: Lab,
): readonly { readonly page: Page; readonly problem: string }[] => {
  const width = PICTURE_LAYOUT.stageColumns
  for (const [index, page] of lesson.pages.entries()) {
    const { showList } = page
    if (page.skipped || !showsRun(page) || !showList.includes('map')) continue
    const { run } = initialLessonStateAt(lesson, lab, index, foldProgress([]), null)
    const map = layOutStage(run, PICTURE_LAYOUT, { showList }).find(({ panel }) => panel.section === 'map')
    if (map === undefined) continue
    // A map that needs more rows than the stage has gets them, and scrolls.
    const height = Math.max(map.height, map.panel.heightRange(width).min)
    const boxes = [...layOutMap(buildMapViewOfRun(run, undefined, showList), { width, height }).cards.values()]
    const count = boxes.filter(box => boxes.some(other => other !== box && boxesOverlap(box, other))).length
    if (count > 0)
      return [
        { page, problem: `at 80x24, ${count} cards of the map overlap; use fewer machines, or show a panel instead` },
      ]
  }
  return []
}
