import { estimatedMinutes } from '../workshop/page-times.ts'
import type { ExcerptPage } from './excerpt-page.ts'
import type { Lesson } from './lesson.ts'
import { areInSameOptionalGroup, inReadingOrder, mainPath } from './main-path.ts'
import type { Page } from './page.ts'
import type { Block } from './prose.ts'

/**
 * Whether a workshop or route shows the page at index `at`, given the indexes that it lists in `chosen`. A prediction
 * page and the answer page after it go together: choosing either selects both.
 */
export const isPageChosen = ({ task }: Page, at: number, chosen: readonly number[]): boolean =>
  chosen.includes(at) ||
  (task.kind === 'predict' && chosen.includes(at + 1)) ||
  (task.kind === 'answer' && chosen.includes(at - 1))

/**
 * Makes the `promoted` pages non-optional, along with the consecutive optional pages around each, and re-estimates
 * `minutes`. The pages come back in file order; `inReadingOrder` moves the remaining optional ones to the end.
 */
export const promoteToMainPath = (lesson: Lesson, promoted: readonly Page[]): Lesson => {
  const pages = lesson.pages
    .map(page =>
      promoted.some(promotedPage => areInSameOptionalGroup(lesson.pages, promotedPage, page))
        ? { ...page, optional: false }
        : page,
    )
    .sort((a, b) => a.line - b.line)
  return { ...lesson, pages, minutes: Math.round(estimatedMinutes(lesson, mainPath(pages))) }
}

const paragraph = (text: string | undefined): readonly Block[] =>
  text === undefined ? [] : [{ kind: 'paragraph', text: [{ text }] }]

/**
 * A copy of the lesson that shows only the selected pages, in the lesson's order. Each gets its bridging text (`scene`
 * and `closing`). Selected optional pages join the pages that everybody reads.
 *
 * The other pages are kept and marked `skipped`, because a selected page may continue their run. The copy's `minutes`
 * still includes the skipped pages; use `pageTimes` for the selected ones.
 */
export const excerptOf = (lesson: Lesson, selection: readonly ExcerptPage[]): Lesson => {
  const entryFor = ({ id }: Page): ExcerptPage | undefined => selection.find(({ page }) => page === id)
  const promoted = promoteToMainPath(lesson, lesson.pages.filter(entryFor))
  const chosen = promoted.pages.flatMap((page, at) => (entryFor(page) ? at : []))
  const pages = promoted.pages.map(
    (page, at): Page => ({
      ...page,
      skipped: !isPageChosen(page, at, chosen),
      blocks: [...paragraph(entryFor(page)?.scene), ...page.blocks, ...paragraph(entryFor(page)?.closing)],
    }),
  )
  const isShortened = mainPath(lesson.pages).some(({ id }) => pages.some(page => page.id === id && page.skipped))
  return { ...promoted, pages: inReadingOrder(pages), isShortened, isRenumbered: true }
}
