import type { Lesson } from '../lesson/lesson.ts'
import type { Page } from '../lesson/page.ts'

/** The pages that the screen counts in "page 3 of 9". Skipped pages count too, unless the lesson `isRenumbered`. */
export const pagesCountedForNumbering = ({ pages, isRenumbered }: Lesson): readonly Page[] =>
  isRenumbered ? pages.filter(({ skipped }) => !skipped) : pages

/**
 * The page's place in the lesson as the screen shows it, from 1. Unlike `Page.number`, an author cannot set it. A
 * skipped page of a renumbered lesson gets 0, which `netsplit class report` prints as its `position` in JSON.
 */
export const displayedPageNumber = (lesson: Lesson, page: Page): number =>
  pagesCountedForNumbering(lesson).findIndex(({ id }) => id === page.id) + 1
