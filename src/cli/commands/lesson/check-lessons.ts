import { type CoursePart, partsToCheck } from '../../../course/loading/check-course.ts'
import type { Course } from '../../../course/loading/load.ts'
import { reservedKeys } from '../../../tui/keymap.ts'
import { findPageProblems } from '../../../tui/lesson/page-problems.tsx'

/**
 * Like `partsToCheck`, but each part's `check` also applies the two rules of the UI: a lab must not bind a reserved
 * key, and a page must fit the screen.
 *
 * `bundled` is the course that ships with netsplit, whose glossary and misconceptions the lessons may use.
 */
export const partsToCheckWithUiRules = (folder: string, bundled?: Course): readonly CoursePart[] =>
  partsToCheck(folder, { reservedKeys, findPageProblems, ...(bundled && { bundled }) })
