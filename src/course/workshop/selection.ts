import { ContentError } from '../../files/content-error.ts'
import { allLessons } from '../catalogue/course.ts'
import type { Course } from '../catalogue/course-content.ts'
import type { ExerciseSummary } from '../exercises/exercise.ts'
import { corePagesOf, isQuickPage, mainPathWithoutPuzzle, shortPagesOf } from '../lesson/core-pages.ts'
import { displayedPageNumber } from '../lesson/counted-pages.ts'
import { excerptOf } from '../lesson/excerpt.ts'
import type { Lesson } from '../lesson/lesson.ts'
import type { Page } from '../lesson/page.ts'
import { toSelectedPage } from '../lesson/selected-page.ts'
import { withBreakPage } from './break-pages.ts'

/**
 * The whole lesson is shown by default. `{withCorePages: true, upToPage: 3}` shows pages 1 to 3 plus any later core
 * pages.
 */
export interface SelectedLesson {
  /** The lesson's 1-based position among the lessons being selected from, such as those of a track. */
  readonly number: number
  /** Includes the core pages, which are the lesson's short version. */
  readonly withCorePages?: boolean
  /** Shows only the pages of `workshop.short`. */
  readonly isShort?: boolean
  /** As the screen numbers the pages of the whole lesson, inclusive. */
  readonly upToPage?: number | undefined
  readonly isQuick?: boolean
}

/** Participants pass the selection on the command line, as in `netsplit learn fallacies:1-3.e2`. */
export interface WorkshopSelection {
  readonly lessons: readonly SelectedLesson[]
  /** 1-based positions in the course's `index.exercises`. */
  readonly exercises: readonly number[]
  /** Whether each lesson includes its page on which everybody breaks something. */
  readonly hasBreakPages?: boolean | undefined
}

const pageSuffixOf = ({ withCorePages, isShort, upToPage, isQuick }: SelectedLesson): string =>
  `${isShort ? 's' : withCorePages ? 'c' : ''}${upToPage === undefined ? '' : `p${upToPage}`}${isQuick ? 'q' : ''}`

/**
 * Formats a workshop's choice of lessons and exercises for the command line, without any character that a shell
 * interprets. Dots separate the parts, so `1.2cq.3-5cp4.e3` means:
 * - `1`: all of the course's first lesson;
 * - `2cq`: the core pages (the short version) of lesson 2, at a quick pace (`q`);
 * - `3-5cp4`: from each of lessons 3 to 5, the core pages (`c`) and all pages up to page 4 (`p4`);
 * - `e3`: exercise 3.
 *
 * `s` in place of `c` stands for the short version, and a last part `b` for `hasBreakPages`.
 */
export const formatWorkshopSelection = ({ lessons, exercises, hasBreakPages }: WorkshopSelection): string => {
  const ranges: { from: number; to: number; suffix: string }[] = []
  for (const lesson of lessons) {
    const [last, suffix] = [ranges.at(-1), pageSuffixOf(lesson)]
    if (last?.to === lesson.number - 1 && last.suffix === suffix) last.to = lesson.number
    else ranges.push({ from: lesson.number, to: lesson.number, suffix })
  }
  return [
    ...ranges.map(({ from, to, suffix }) => `${from}${to > from ? `-${to}` : ''}${suffix}`),
    ...exercises.map(number => `e${number}`),
    ...(hasBreakPages ? ['b'] : []),
  ].join('.')
}

/** A shortened lesson has no puzzle, and its pages are renumbered from 1. */
export const applyLessonSelection = (
  whole: Lesson,
  { withCorePages, isShort, upToPage, isQuick }: SelectedLesson,
): Lesson => {
  const lesson = isQuick ? { ...whole, isQuick } : whole
  if (isShort) return excerptOf(lesson, shortPagesOf(lesson))
  if (!withCorePages && upToPage === undefined) return lesson
  const pagesBeforePuzzle = mainPathWithoutPuzzle(lesson.pages)
  const firstPages = pagesBeforePuzzle.filter(page => displayedPageNumber(lesson, page) <= (upToPage ?? 0))
  const corePages = withCorePages ? corePagesOf(lesson) : []
  const laterCorePages = corePages.filter(({ pageId }) => !firstPages.some(({ id }) => id === pageId))
  // An `introduction` makes up for skipped pages, and nothing is skipped before or between `firstPages`.
  const firstPagesWithoutIntroductions = firstPages.map(({ id }) => toSelectedPage(id))
  const kept = [...firstPagesWithoutIntroductions, ...laterCorePages]
  const skipsOnlyPuzzle = pagesBeforePuzzle.every(({ id }) => kept.some(({ pageId }) => pageId === id))
  if (!skipsOnlyPuzzle) return excerptOf(lesson, kept)
  // Avoid `excerptOf`, because reading an excerpt never counts as finishing the lesson. `isRenumbered` keeps the puzzle
  // out of the total in "page 3 of 9".
  const pages = lesson.pages.map(page => ({ ...page, skipped: page.task.kind === 'puzzle' }))
  return { ...lesson, pages, isRenumbered: true }
}

/** A story keeps every page, because each builds on the last. Only a puzzle goes at the quick pace. */
const applyPaceOfStory = (whole: Lesson, isQuick: boolean): Lesson => {
  if (!isQuick) return whole
  const lesson = { ...whole, isQuick }
  const isDropped = (page: Page): boolean => page.task.kind === 'puzzle' && isQuickPage(lesson, page)
  return { ...lesson, pages: lesson.pages.map(page => (isDropped(page) ? { ...page, skipped: true } : page)) }
}

const canEndAt = (lesson: Lesson, number: number): boolean =>
  mainPathWithoutPuzzle(lesson.pages).some(page => displayedPageNumber(lesson, page) === number)

const LESSON_RANGE = /^(\d{1,3})(?:-(\d{1,3}))?(?:(s)|(c)?(?:p(\d{1,3}))?)(q)?$/
const EXERCISE = /^e(\d{1,3})$/

/**
 * The inverse of `formatWorkshopSelection`. If the text does not match `course`, throws a ContentError that quotes
 * `wholeArgument`, such as `fallacies:1-3`.
 */
export const resolveWorkshopSelection = (
  selectionText: string,
  course: Course,
  wholeArgument: string,
): { readonly lessons: readonly Lesson[]; readonly exercises: readonly ExerciseSummary[] } => {
  const all = allLessons(course.index)
  const lessons: Lesson[] = []
  const exercises: ExerciseSummary[] = []
  let previousLesson = 0
  const words = selectionText.toLowerCase().split('.')
  const hasBreakPages = words.length > 1 && words.at(-1) === 'b'
  for (const word of hasBreakPages ? words.slice(0, -1) : words) {
    const error = new ContentError(
      { file: wholeArgument },
      `"${word}" does not match these lessons; compare the command with the handout, or print that again with "netsplit teach"`,
    )
    const exercise = course.index.exercises[Number(EXERCISE.exec(word)?.[1]) - 1]
    if (exercise !== undefined && !exercises.includes(exercise)) {
      exercises.push(exercise)
      continue
    }
    const [, first = '0', last = first, short, core, page, quick] = LESSON_RANGE.exec(word) ?? []
    const [from, to] = [Number(first), Number(last)]
    if (from <= previousLesson || to < from || to > all.length) throw error
    if (course.index.story && (hasBreakPages || (short ?? core ?? page) !== undefined)) throw error
    for (const [at, { id }] of all.slice(from - 1, to).entries()) {
      if (course.index.story) {
        lessons.push(applyPaceOfStory(course.lesson(id), quick !== undefined))
        continue
      }
      const lesson = hasBreakPages ? withBreakPage(course.lesson(id)) : course.lesson(id)
      const upToPage = page === undefined ? undefined : Number(page)
      if (upToPage !== undefined && !canEndAt(lesson, upToPage)) throw error
      lessons.push(
        applyLessonSelection(lesson, {
          number: from + at,
          withCorePages: core !== undefined,
          isShort: short !== undefined,
          upToPage,
          isQuick: quick !== undefined,
        }),
      )
    }
    previousLesson = to
  }
  return { lessons, exercises }
}
