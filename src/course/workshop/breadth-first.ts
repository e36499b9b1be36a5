import { sum } from '../../kernel/sum.ts'
import { allLessons } from '../catalogue/course.ts'
import { corePageCandidates } from '../lesson/core-pages.ts'
import type { Lesson } from '../lesson/lesson.ts'
import type { Course } from '../loading/load.ts'
import { type Activity, totalMinutes } from './activities.ts'
import { type PastWorkshopEvents, pageTimes } from './page-times.ts'
import { type LessonSelection, shortenLesson, type WorkshopSelection } from './selection.ts'
import { ACTIVITY_MINUTES } from './times.ts'

type ExerciseActivity = Extract<Activity, { kind: 'exercise' }>

interface NumberedLesson {
  readonly lesson: Lesson
  readonly number: number
}

const numberedLessons = (course: Course): readonly NumberedLesson[] =>
  allLessons(course.index).map(({ id }, at) => ({ lesson: course.lesson(id), number: at + 1 }))

/**
 * The lessons that a short workshop should cover: those not marked `supplementary`. If every lesson is marked, it
 * returns them all.
 */
const essentialLessons = (lessons: readonly NumberedLesson[]): readonly NumberedLesson[] => {
  const essential = lessons.filter(({ lesson }) => !lesson.supplementary)
  return essential.length > 0 ? essential : lessons
}

const minutesFor = (lesson: Lesson, selection: LessonSelection, pastWorkshop: PastWorkshopEvents): number =>
  totalMinutes(pageTimes(shortenLesson(lesson, selection), pastWorkshop))

/**
 * How many minutes a group needs for the core pages (those shown in a short workshop) of all lessons that are not
 * marked `supplementary`.
 */
export const minutesForCorePages = (course: Course, pastWorkshop: PastWorkshopEvents): number =>
  sum(
    essentialLessons(numberedLessons(course)).map(({ lesson, number }) =>
      minutesFor(lesson, { number, includesCorePages: true }, pastWorkshop),
    ),
  )

/** Collects the lessons and exercises for a workshop, without exceeding a time budget. */
class SelectionBuilder {
  readonly #budgetMinutes: number
  readonly #pastWorkshop: PastWorkshopEvents
  readonly #lessons = new Map<number, { readonly selection: LessonSelection; readonly minutes: number }>()
  readonly #exercises = new Set<ExerciseActivity>()

  constructor(budgetMinutes: number, pastWorkshop: PastWorkshopEvents) {
    this.#budgetMinutes = budgetMinutes
    this.#pastWorkshop = pastWorkshop
  }

  get minutesLeft(): number {
    return this.#budgetMinutes - sum([...this.#lessons.values(), ...this.#exercises].map(({ minutes }) => minutes))
  }

  /**
   * Selects the given pages of a lesson, in place of any selected before. An empty `extent` selects the whole lesson.
   * Returns false, and changes nothing, if that exceeds the budget or adds less than `minAddedMinutes`.
   */
  trySelect({ lesson, number }: NumberedLesson, extent: Omit<LessonSelection, 'number'>, minAddedMinutes = 0): boolean {
    const selection = { number, ...extent }
    const minutes = minutesFor(lesson, selection, this.#pastWorkshop)
    const addedMinutes = minutes - (this.#lessons.get(number)?.minutes ?? 0)
    const fits = addedMinutes >= minAddedMinutes && addedMinutes <= this.minutesLeft
    if (fits) this.#lessons.set(number, { selection, minutes })
    return fits
  }

  /**
   * Selects as many pages from the start of a lesson as the time budget allows, but never a prediction without its
   * answer. Returns false, and changes nothing, if that would add less than `ACTIVITY_MINUTES.minLessonPart`.
   */
  trySelectFirstPages(entry: NumberedLesson, includesCorePages: boolean): boolean {
    return corePageCandidates(entry.lesson.pages)
      .toReversed()
      .some(
        ({ task, number }) =>
          task.kind !== 'predict' &&
          this.trySelect(entry, { includesCorePages, upToPage: number }, ACTIVITY_MINUTES.minLessonPart),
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
 * Chooses what to keep of an agenda that exceeds the time budget. It prefers a little of every lesson to all of a few.
 * In order of priority:
 * 1. the core pages of each lesson (those that its author chose for a short workshop);
 * 2. one exercise;
 * 3. the core pages of lessons marked `supplementary`, which the subject can do without;
 * 4. full lessons, with their puzzles and exercises.
 */
export const selectBreadthFirst = (
  course: Course,
  agenda: readonly Activity[],
  budgetMinutes: number,
  pastWorkshop: PastWorkshopEvents,
): WorkshopSelection => {
  const builder = new SelectionBuilder(budgetMinutes, pastWorkshop)
  const lessons = numberedLessons(course)
  const essential = essentialLessons(lessons)
  const exercisesOf = ({ lesson }: NumberedLesson): readonly ExerciseActivity[] =>
    agenda.flatMap(activity => (activity.kind === 'exercise' && activity.after === lesson.id ? activity : []))

  // Select each lesson's core pages (its short version). Stop at the first lesson that exceeds the time budget, because
  // later lessons build on earlier ones.
  const firstOverBudget = essential.find(entry => !builder.trySelect(entry, { includesCorePages: true }))
  if (firstOverBudget !== undefined) {
    if (firstOverBudget === essential[0]) builder.trySelectFirstPages(firstOverBudget, false)
    return builder.selection
  }
  // The shortest exercise is the easiest for people who have seen only the short version of its lesson. If there is
  // only one lesson, completing it takes priority over its exercise.
  const [shortest] = essential.flatMap(exercisesOf).sort((a, b) => a.minutes - b.minutes)
  if (shortest !== undefined && lessons.length > 1) builder.selectExerciseIfItFits(shortest)
  const included = lessons.filter(
    entry => essential.includes(entry) || builder.trySelect(entry, { includesCorePages: true }),
  )

  const incompleteLessons = included.filter(entry => {
    // Try the whole lesson, and then the lesson without its puzzle. Either counts as complete.
    const isComplete =
      builder.trySelect(entry, {}) ||
      builder.trySelect(entry, { upToPage: corePageCandidates(entry.lesson.pages).at(-1)?.number })
    if (isComplete) for (const exercise of exercisesOf(entry)) builder.selectExerciseIfItFits(exercise)
    return !isComplete
  })
  // Spend the remaining time on one lesson that has only its core pages so far, by adding pages from its start. Use the
  // first lesson that gains at least `minLessonPart` minutes.
  incompleteLessons.some(entry => builder.trySelectFirstPages(entry, true))
  return builder.selection
}
