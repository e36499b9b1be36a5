import { sum } from '../../kernel/sum.ts'
import { allLessons } from '../catalogue/course.ts'
import { mainPathWithoutPuzzle } from '../lesson/core-pages.ts'
import type { Lesson } from '../lesson/lesson.ts'
import type { Course } from '../loading/load.ts'
import { totalMinutes, type WorkshopActivity } from './activities.ts'
import { type PastWorkshopEvents, pagesWithDurationsOf } from './page-times.ts'
import { applyLessonSelection, type SelectedLesson, type WorkshopSelection } from './selection.ts'
import { WORKSHOP_PLANNING_MINUTES } from './times.ts'

type ExerciseActivity = Extract<WorkshopActivity, { kind: 'exercise' }>

interface NumberedLesson {
  readonly lesson: Lesson
  readonly number: number
}

const numberedLessons = (course: Course): readonly NumberedLesson[] =>
  allLessons(course.index).map(({ id }, at) => ({ lesson: course.lesson(id), number: at + 1 }))

const mainLessonsOf = (lessons: readonly NumberedLesson[]): readonly NumberedLesson[] => {
  const mainLessons = lessons.filter(({ lesson }) => !lesson.supplementary)
  return mainLessons.length > 0 ? mainLessons : lessons
}

const minutesFor = (lesson: Lesson, selection: SelectedLesson, pastWorkshop: PastWorkshopEvents): number =>
  totalMinutes(pagesWithDurationsOf(applyLessonSelection(lesson, selection), pastWorkshop))

const hasVoteInCore = ({ lesson, number }: NumberedLesson): boolean =>
  applyLessonSelection(lesson, { number, withCorePages: true }).pages.some(
    ({ task, skipped }) => task.kind === 'predict' && !skipped,
  )

/** The last lesson comes first. One of several keeps its full pace, so that the group discusses a vote. */
const lessonsThatMayBeQuick = (lessons: readonly NumberedLesson[]): readonly NumberedLesson[] => {
  if (lessons.length === 1) return lessons
  const atFullPace = lessons.find(hasVoteInCore) ?? lessons[0]
  return lessons.filter(entry => entry !== atFullPace).reverse()
}

const minutesForCores = (
  lessons: readonly NumberedLesson[],
  quickLessons: readonly NumberedLesson[],
  pastWorkshop: PastWorkshopEvents,
): number =>
  sum(
    lessons.map(entry =>
      minutesFor(
        entry.lesson,
        { number: entry.number, withCorePages: true, isQuick: quickLessons.includes(entry) },
        pastWorkshop,
      ),
    ),
  )

/** At the quickest pace. Does not count `supplementary` lessons. */
export const minutesForCorePages = (course: Course, pastWorkshop: PastWorkshopEvents): number => {
  const lessons = mainLessonsOf(numberedLessons(course))
  return minutesForCores(lessons, lessonsThatMayBeQuick(lessons), pastWorkshop)
}

/** As few lessons as have to be quick for all the cores to fit. Undefined if they never do. */
const quickLessonsToFit = (
  lessons: readonly NumberedLesson[],
  budgetMinutes: number,
  pastWorkshop: PastWorkshopEvents,
): readonly NumberedLesson[] | undefined => {
  const candidates = lessonsThatMayBeQuick(lessons)
  return Array.from({ length: candidates.length + 1 }, (_, count) => candidates.slice(0, count)).find(
    quickLessons => minutesForCores(lessons, quickLessons, pastWorkshop) <= budgetMinutes,
  )
}

class WorkshopSelectionBuilder {
  readonly #budgetMinutes: number
  readonly #pastWorkshop: PastWorkshopEvents
  readonly #lessons = new Map<number, { readonly selection: SelectedLesson; readonly minutes: number }>()
  readonly #exercises = new Set<ExerciseActivity>()

  constructor(budgetMinutes: number, pastWorkshop: PastWorkshopEvents) {
    this.#budgetMinutes = budgetMinutes
    this.#pastWorkshop = pastWorkshop
  }

  get minutesLeft(): number {
    return this.#budgetMinutes - sum([...this.#lessons.values(), ...this.#exercises].map(({ minutes }) => minutes))
  }

  /**
   * Replaces the pages selected from the lesson so far. Returns false, and changes nothing, if that would exceed the
   * budget or add less than `minAddedMinutes`.
   */
  #trySelect(
    { lesson, number }: NumberedLesson,
    pageFilter: Omit<SelectedLesson, 'number'>,
    minAddedMinutes = 0,
  ): boolean {
    const selection = { number, ...pageFilter }
    const minutes = minutesFor(lesson, selection, this.#pastWorkshop)
    const addedMinutes = minutes - (this.#lessons.get(number)?.minutes ?? 0)
    const fits = addedMinutes >= minAddedMinutes && addedMinutes <= this.minutesLeft
    if (fits) this.#lessons.set(number, { selection, minutes })
    return fits
  }

  trySelectCorePages(entry: NumberedLesson, { isQuick = false } = {}): boolean {
    return this.#trySelect(entry, { withCorePages: true, isQuick })
  }

  trySelectWhole(entry: NumberedLesson): boolean {
    return this.#trySelect(entry, {})
  }

  trySelectWithoutPuzzle(entry: NumberedLesson): boolean {
    const lastPageBeforePuzzle = mainPathWithoutPuzzle(entry.lesson.pages).at(-1)
    return this.#trySelect(entry, { upToPage: lastPageBeforePuzzle?.number })
  }

  /**
   * Selects as many pages from the start of a lesson as the budget allows, excluding the puzzle. The last page is never
   * a prediction, because its answer would be cut off. `withCorePages` also selects the later core pages.
   *
   * Returns false, and changes nothing, if fewer than `minLessonPart` minutes would be added. An empty plan with room
   * for that many takes even less, because the next page may be too long for it.
   */
  trySelectFirstPages(entry: NumberedLesson, { withCorePages }: { readonly withCorePages: boolean }): boolean {
    const pagesBeforePuzzle = mainPathWithoutPuzzle(entry.lesson.pages)
    const { minLessonPart } = WORKSHOP_PLANNING_MINUTES
    const minAddedMinutes = this.#lessons.size === 0 && this.minutesLeft >= minLessonPart ? 0 : minLessonPart
    return pagesBeforePuzzle
      .toReversed()
      .some(
        ({ task, number }) =>
          task.kind !== 'predict' && this.#trySelect(entry, { withCorePages, upToPage: number }, minAddedMinutes),
      )
  }

  selectExerciseIfItFits(exercise: ExerciseActivity): void {
    if (exercise.minutes <= this.minutesLeft) this.#exercises.add(exercise)
  }

  get selection(): WorkshopSelection {
    return {
      lessons: [...this.#lessons.values()].map(({ selection }) => selection).sort((a, b) => a.number - b.number),
      exercises: [...this.#exercises].map(({ number }) => number).sort((a, b) => a - b),
    }
  }
}

/**
 * Chooses what to keep of a workshop's `candidates` if they exceed the time budget. It prefers a little of every
 * lesson to all of a few. In order of priority:
 * 1. the core pages (the author's short version) of each lesson that is not marked `supplementary`;
 * 2. the shortest exercise of those lessons;
 * 3. the core pages of the `supplementary` lessons;
 * 4. full lessons, with their puzzles and exercises.
 *
 * The last lessons become quick if that makes room for 1 or 2. Page times measured in `pastWorkshop` replace the
 * estimates.
 */
export const selectActivitiesWithinBudget = (
  course: Course,
  candidates: readonly WorkshopActivity[],
  budgetMinutes: number,
  pastWorkshop: PastWorkshopEvents,
): WorkshopSelection => {
  const builder = new WorkshopSelectionBuilder(budgetMinutes, pastWorkshop)
  const lessons = numberedLessons(course)
  const mainLessons = mainLessonsOf(lessons)
  const exercisesOf = ({ lesson }: NumberedLesson): readonly ExerciseActivity[] =>
    candidates.flatMap(activity =>
      activity.kind === 'exercise' && activity.afterLessonId === lesson.id ? activity : [],
    )

  const [shortest] = mainLessons.flatMap(exercisesOf).sort((a, b) => a.minutes - b.minutes)
  // In a single-lesson course, finishing the lesson takes priority over an exercise.
  const exercise = lessons.length > 1 ? shortest : undefined
  const quickLessons =
    quickLessonsToFit(mainLessons, budgetMinutes - (exercise?.minutes ?? 0), pastWorkshop) ??
    quickLessonsToFit(mainLessons, budgetMinutes, pastWorkshop) ??
    []

  for (const entry of mainLessons) {
    if (builder.trySelectCorePages(entry, { isQuick: quickLessons.includes(entry) })) continue
    // If not even the first core fits, make it quick or take only its first pages, so that the plan is not empty.
    if (entry === mainLessons[0] && !builder.trySelectCorePages(entry, { isQuick: true }))
      builder.trySelectFirstPages(entry, { withCorePages: false })
    // Select nothing more, because later lessons build on the lesson that did not fit.
    return builder.selection
  }
  if (exercise !== undefined) builder.selectExerciseIfItFits(exercise)

  const included: NumberedLesson[] = []
  for (const entry of lessons)
    if (mainLessons.includes(entry) || builder.trySelectCorePages(entry)) included.push(entry)

  const withOnlyCorePages: NumberedLesson[] = []
  for (const entry of included) {
    const fitsInFull = builder.trySelectWhole(entry) || builder.trySelectWithoutPuzzle(entry)
    if (fitsInFull) for (const exercise of exercisesOf(entry)) builder.selectExerciseIfItFits(exercise)
    else withOnlyCorePages.push(entry)
  }
  // Use any remaining time to extend one shortened lesson with as many of its opening pages as will fit.
  for (const entry of withOnlyCorePages) if (builder.trySelectFirstPages(entry, { withCorePages: true })) break
  return builder.selection
}
