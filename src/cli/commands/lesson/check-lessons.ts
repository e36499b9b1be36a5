import { type CoursePart, coursePartsToCheck } from '../../../course/loading/check-course.ts'
import type { Course } from '../../../course/loading/load.ts'
import { keysThatLabsCannotBind } from '../../../tui/keymap.ts'
import { findPageProblems } from '../../../tui/lesson/page-problems.tsx'

/**
 * Returns `coursePartsToCheck`, with two rules of the UI added to each part's `check`: a lab must not bind a reserved
 * key, and a page must fit the screen.
 *
 * `bundled` is the course that ships with netsplit, whose glossary and misconceptions the lessons may use.
 */
export const coursePartsWithAllChecks = (folder: string, bundled?: Course): readonly CoursePart[] =>
  coursePartsToCheck(folder, { reservedKeys: keysThatLabsCannotBind, findPageProblems, ...(bundled && { bundled }) })
