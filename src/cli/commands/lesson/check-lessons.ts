import { type CoursePart, partsToCheck } from '../../../course/loading/check-course.ts'
import type { Course } from '../../../course/loading/load.ts'
import { reservedKeys } from '../../../tui/keymap.ts'
import { findPageProblems } from '../../../tui/lesson/page-problems.tsx'

/**
 * Every lesson and route in `folder`, and its sandbox labs, each with a `check` to call. The checks include the two
 * rules of the UI: a lab must not bind a reserved key, and a page must fit the screen.
 *
 * `bundled` is the course that ships with netsplit, whose glossary and misconceptions the lessons may use.
 */
export const partsToCheckWithUiRules = (folder: string, bundled?: Course): readonly CoursePart[] =>
  partsToCheck(folder, { reservedKeys, findPageProblems, ...(bundled && { bundled }) })
