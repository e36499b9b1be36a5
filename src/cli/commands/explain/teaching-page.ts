import { allLessons } from '../../../course/catalogue/course.ts'
import type { GlossaryEntry } from '../../../course/catalogue/glossary.ts'
import type { Lesson } from '../../../course/lesson/lesson.ts'
import type { Page } from '../../../course/lesson/page.ts'
import { linkTargetsOf } from '../../../course/lesson/prose.ts'
import type { Course } from '../../../course/loading/load.ts'
import { isSameTerm } from './find-entries.ts'

export interface PageWithLesson {
  readonly lesson: Lesson
  readonly page: Page
}

export const allPagesOf = (course: Course): readonly PageWithLesson[] =>
  allLessons(course.index).flatMap(({ id }) => {
    const lesson = course.lesson(id)
    return lesson.pages.map(page => ({ lesson, page }))
  })

/**
 * The page that the glossary entry's `page` field refers to, as LESSON#PAGE. Undefined if the entry names none, or it
 * is not among `pages`.
 */
export const findReferencedPage = (
  { page: name }: GlossaryEntry,
  pages: readonly PageWithLesson[],
): PageWithLesson | undefined => pages.find(({ lesson, page }) => `${lesson.id}#${page.id}` === name)

/**
 * The page that teaches a term. In order of preference:
 * - the page that the entry refers to;
 * - a page that links to the term and has it as its title;
 * - one that links to it in its prose, if possible neither an optional page nor a puzzle;
 * - one that links to it under "More", the page's further reading;
 * - any page with the term as its title.
 */
export const findTeachingPage = (
  entry: GlossaryEntry,
  pages: readonly PageWithLesson[],
): PageWithLesson | undefined => {
  const linking = pages.filter(({ page }) => linkTargetsOf([...page.blocks, ...page.more]).includes(entry.id))
  const linkingInProse = linking.filter(({ page }) => linkTargetsOf(page.blocks).includes(entry.id))
  const hasTermAsTitle = ({ page }: PageWithLesson): boolean =>
    isSameTerm(page.title, entry.term.replace(/ \(.*\)/, ''))
  return (
    findReferencedPage(entry, pages) ??
    linking.find(hasTermAsTitle) ??
    linkingInProse.find(({ page }) => !page.optional && page.task.kind !== 'puzzle') ??
    linkingInProse[0] ??
    linking[0] ??
    pages.find(hasTermAsTitle)
  )
}
