import { allLessons } from '../catalogue/course.ts'
import type { ExerciseSummary } from '../exercises/exercise.ts'
import { corePageCandidates, corePagesOf } from '../lesson/core-pages.ts'
import { excerptOf } from '../lesson/excerpt.ts'
import type { Lesson } from '../lesson/lesson.ts'
import { toSelectedPage } from '../lesson/selected-page.ts'
import { ContentError } from '../loading/content-error.ts'
import type { Course } from '../loading/load.ts'

/**
 * A lesson chosen for a workshop. It is included whole, with its puzzle, unless `withCorePages` or `upToPage` is set.
 * With both, it keeps every page up to `upToPage`, plus the core pages after it.
 */
export interface SelectedLesson {
  /** The lesson's 1-based position among the lessons being selected from, such as those of a track. */
  readonly number: number
  readonly withCorePages?: boolean
  /**
   * Includes the lesson's pages up to and including the one with this `Page.number`. The screen may show another
   * number, because an excerpt is renumbered.
   */
  readonly upToPage?: number | undefined
}

/**
 * The lessons and exercises that a workshop takes from a track. They are listed explicitly, rather than derived from a
 * time budget, so that the command on a printed handout keeps its meaning if the time estimates change.
 */
export interface WorkshopSelection {
  readonly lessons: readonly SelectedLesson[]
  /** 1-based positions in the course's list of exercises. */
  readonly exercises: readonly number[]
}

const pageSuffixOf = ({ withCorePages, upToPage }: SelectedLesson): string =>
  `${withCorePages ? 'c' : ''}${upToPage === undefined ? '' : `p${upToPage}`}`

/**
 * Formats a workshop's choice of lessons and exercises for the command line, without any character that a shell
 * interprets. Dots separate the parts, so `1.2c.3-5cp4.e3` means:
 * - `1`: all of lesson 1;
 * - `2c`: the core pages (the short version) of lesson 2;
 * - `3-5cp4`: the core pages of lessons 3 to 5, each extended by its pages 1 to 4;
 * - `e3`: exercise 3.
 */
export const formatWorkshopSelection = ({ lessons, exercises }: WorkshopSelection): string => {
  const ranges: { from: number; to: number; suffix: string }[] = []
  for (const lesson of lessons) {
    const [last, suffix] = [ranges.at(-1), pageSuffixOf(lesson)]
    if (last?.to === lesson.number - 1 && last.suffix === suffix) last.to = lesson.number
    else ranges.push({ from: lesson.number, to: lesson.number, suffix })
  }
  return [
    ...ranges.map(({ from, to, suffix }) => `${from}${to > from ? `-${to}` : ''}${suffix}`),
    ...exercises.map(number => `e${number}`),
  ].join('.')
}

/**
 * The lesson with the selected pages renumbered, and the others and the puzzle skipped. The result `isExcerpt` unless
 * only the puzzle is skipped. A lesson that is selected whole is returned unchanged.
 */
export const applyLessonSelection = (lesson: Lesson, { withCorePages, upToPage }: SelectedLesson): Lesson => {
  if (!withCorePages && upToPage === undefined) return lesson
  const candidates = corePageCandidates(lesson.pages)
  const firstPages = candidates.slice(0, candidates.findIndex(({ number }) => number === upToPage) + 1)
  const corePages = withCorePages ? corePagesOf(lesson) : []
  const laterCorePages = corePages.filter(({ pageId }) => !firstPages.some(({ id }) => id === pageId))
  // A core page among `firstPages` needs no `introduction`, because no page before it is skipped.
  const kept = [...firstPages.map(({ id }) => toSelectedPage(id)), ...laterCorePages]
  const skipsOnlyPuzzle = candidates.every(({ id }) => kept.some(({ pageId }) => pageId === id))
  if (!skipsOnlyPuzzle) return excerptOf(lesson, kept)
  const pages = lesson.pages.map(page => ({ ...page, skipped: page.task.kind === 'puzzle' }))
  return { ...lesson, pages, isRenumbered: true }
}

const LESSON_RANGE = /^(\d{1,3})(?:-(\d{1,3}))?(c)?(?:p(\d{1,3}))?$/
const EXERCISE = /^e(\d{1,3})$/

/**
 * Returns the lessons or excerpts, and the exercises, that a selection names. Dots separate its items, so `1.3-5c` is
 * lesson 1 and the core pages (`c`) of lessons 3 to 5. `formatWorkshopSelection` has the syntax.
 *
 * Throws ContentError, quoting the whole command-line `argument`, if the selection does not match `course`.
 */
export const resolveWorkshopSelection = (
  text: string,
  course: Course,
  argument: string,
): { readonly lessons: readonly Lesson[]; readonly exercises: readonly ExerciseSummary[] } => {
  const all = allLessons(course.index)
  const lessons: Lesson[] = []
  const exercises: ExerciseSummary[] = []
  let previousLesson = 0
  for (const word of text.toLowerCase().split('.')) {
    const error = new ContentError(
      { file: argument },
      `"${word}" does not match these lessons; compare the command with the handout, or print that again with "netsplit teach"`,
    )
    const exercise = course.index.exercises[Number(EXERCISE.exec(word)?.[1]) - 1]
    if (exercise !== undefined && !exercises.includes(exercise)) {
      exercises.push(exercise)
      continue
    }
    const [, first = '0', last = first, core, page] = LESSON_RANGE.exec(word) ?? []
    const [from, to, upToPage] = [Number(first), Number(last), page === undefined ? undefined : Number(page)]
    if (from <= previousLesson || to < from || to > all.length) throw error
    for (const [at, { id }] of all.slice(from - 1, to).entries()) {
      const lesson = course.lesson(id)
      if (upToPage !== undefined && !corePageCandidates(lesson.pages).some(({ number }) => number === upToPage))
        throw error
      lessons.push(applyLessonSelection(lesson, { number: from + at, withCorePages: core !== undefined, upToPage }))
    }
    previousLesson = to
  }
  return { lessons, exercises }
}
