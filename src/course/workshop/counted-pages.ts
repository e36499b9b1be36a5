import type { Lesson } from '../lesson/lesson.ts'
import type { Page } from '../lesson/page.ts'

/**
 * The pages that `displayedPageNumber` counts. Pages that a workshop or route skips still count, and so leave gaps in
 * the numbers, unless `Lesson.isRenumbered`.
 */
export const pagesCountedForNumbering = ({ pages, isRenumbered }: Lesson): readonly Page[] =>
  isRenumbered ? pages.filter(({ skipped }) => !skipped) : pages

/**
 * The 1-based page number that the participants see. A page that is not among `pagesCountedForNumbering` gets 0, which
 * the JSON of `netsplit class report` shows as its `position`.
 */
export const displayedPageNumber = (lesson: Lesson, page: Page): number =>
  pagesCountedForNumbering(lesson).findIndex(({ id }) => id === page.id) + 1
