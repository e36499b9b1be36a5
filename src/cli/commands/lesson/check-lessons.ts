import { type CoursePart, coursePartsToCheck } from '../../../course/loading/check-course.ts'
import type { Course } from '../../../course/loading/load.ts'
import { keysThatLabsCannotBind } from '../../../tui/keymap.ts'
import { findPageProblems } from '../../../tui/lesson/page-problems.ts'

/**
 * Lists the lessons, routes and sandbox labs in `folder` for `netsplit lesson check`. Each entry has a `check` function
 * that looks for errors in that part of the course.
 *
 * This wraps `coursePartsToCheck` to add the rules that need the UI's code: a lab must not bind a reserved key, and a
 * page must fit the screen.
 *
 * `bundled` is the course that ships with netsplit, whose glossary and misconceptions the lessons may use.
 */
export const loadCoursePartsForLessonCheck = (folder: string, bundled?: Course): readonly CoursePart[] =>
  coursePartsToCheck(folder, { reservedKeys: keysThatLabsCannotBind, findPageProblems, ...(bundled && { bundled }) })
