import { type CoursePart, partsToCheck } from '../../../course/loading/check-course.ts'
import type { Course } from '../../../course/loading/load.ts'
import { reservedKeys } from '../../../tui/keymap.ts'
import { crowdedPages } from '../../../tui/lesson/crowded-pages.tsx'

/** What there is to check in a folder of lessons, or in that of one lesson, by the rules of this screen. */
export const checkLessons = (folder: string, bundled?: Course): readonly CoursePart[] =>
  partsToCheck(folder, { reserved: reservedKeys, crowded: crowdedPages, ...(bundled && { bundled }) })
