import type { Lesson } from '../lesson/lesson.ts'
import type { Page } from '../lesson/page.ts'

/**
 * The pages that have a page number on the screen and in print. A workshop or route may skip some pages of a lesson.
 * Skipped pages keep their numbers, which leaves gaps, unless the lesson `isRenumbered` to close the gaps.
 */
export const numberedPages = ({ pages, isRenumbered }: Lesson): readonly Page[] =>
  isRenumbered ? pages.filter(({ skipped }) => !skipped) : pages

/** The 1-based page number that the participants see; 0 for a skipped page that has no number. */
export const displayedPageNumber = (lesson: Lesson, page: Page): number =>
  numberedPages(lesson).findIndex(({ id }) => id === page.id) + 1
