import type { Lesson } from '../lesson/lesson.ts'
import type { Page } from '../lesson/page.ts'

/**
 * The pages that the screen counts in "page 3 of 9". When a route or a planned workshop leaves pages out, it renumbers
 * the lesson, so only the remaining pages count. Pages that an instructor's workshop file leaves out still count.
 */
export const pagesCountedForNumbering = ({ pages, isRenumbered }: Lesson): readonly Page[] =>
  isRenumbered ? pages.filter(({ skipped }) => !skipped) : pages

/**
 * The 3 in the screen's "page 3 of 9", or 0 for a page that the screen does not count. It can differ from
 * `Page.number`, which stays the same when other pages are left out.
 */
export const displayedPageNumber = (lesson: Lesson, page: Page): number =>
  pagesCountedForNumbering(lesson).findIndex(({ id }) => id === page.id) + 1
