import { sum } from '../../kernel/sum.ts'
import { allLessons, type CourseIndex, NO_PRECEDING_LESSON_ID } from '../catalogue/course.ts'
import type { Exercise, ExerciseSummary } from '../exercises/exercise.ts'
import { INCIDENT_CAUSES } from '../incidents/causes.ts'
import type { Lesson } from '../lesson/lesson.ts'
import type { ChosenCourse } from './chosen-course.ts'
import { type PageWithDuration, type PastWorkshopEvents, pagesWithDurationsOf } from './page-times.ts'
import { WORKSHOP_PLANNING_MINUTES } from './times.ts'

/** The part of a workshop that is spent on a lesson's pages, or on the puzzle that ends the lesson. */
export interface LessonOrPuzzleActivity {
  readonly kind: 'lesson' | 'puzzle'
  readonly lesson: Lesson
  /** The lesson's 1-based position in the workshop. */
  readonly number: number
  readonly pages: readonly PageWithDuration[]
  /**
   * True if the lesson was split in two because the workshop runs out of time. Set on both parts: the first is in
   * `WorkshopPlan.schedule`, and the second in `WorkshopPlan.leftOut`.
   */
  readonly isPartialLesson?: boolean
  readonly minutes: number
}

/** One thing that a workshop can spend time on. */
export type WorkshopActivity =
  | LessonOrPuzzleActivity
  | {
      readonly kind: 'exercise'
      readonly exercise: Exercise
      /** The exercise's position in the course's list of exercises, from 1. */
      readonly number: number
      /** The lesson that the exercise follows in this workshop, or `NO_PRECEDING_LESSON_ID` if it comes first. */
      readonly afterLessonId: string
      readonly minutes: number
    }
  /** `number` is the incident's 1-based position in `INCIDENT_CAUSES`. */
  | { readonly kind: 'incident'; readonly number: number; readonly minutes: number }
  | { readonly kind: 'break'; readonly minutes: number }

export const totalMinutes = (parts: readonly { readonly minutes: number }[]): number =>
  sum(parts.map(({ minutes }) => minutes))

/**
 * The course's exercises, except those of a project. A project is a series of exercises that takes hours, which is too
 * long to add to a workshop unasked.
 */
const nonProjectExercises = ({ index }: ChosenCourse): readonly ExerciseSummary[] =>
  index.exercises.filter(({ project }) => project === undefined)

/** The `candidates` that belong to this lesson, as activities with added time for discussing each. */
const exerciseActivitiesOfLesson = (
  afterLessonId: string,
  candidates: readonly ExerciseSummary[],
  course: ChosenCourse,
): readonly WorkshopActivity[] =>
  candidates
    .filter(({ after }) => after === afterLessonId)
    .flatMap(({ id, minutes }) => {
      const exercise = course.exercises().find(candidate => candidate.id === id)
      if (exercise === undefined) return []
      const number = course.index.exercises.findIndex(summary => summary.id === id) + 1
      return { kind: 'exercise', exercise, number, afterLessonId, minutes: minutes + WORKSHOP_PLANNING_MINUTES.debrief }
    })

/**
 * Everything that a workshop on `course` could do if time were unlimited. Each lesson is followed by its puzzle and its
 * exercises. Page times measured in `pastWorkshop` replace the estimates.
 */
export const candidateActivitiesOf = (
  course: ChosenCourse,
  pastWorkshop: PastWorkshopEvents,
): readonly WorkshopActivity[] => {
  const exercises = course.listedExercises ?? nonProjectExercises(course)
  const lessons = allLessons(course.index).flatMap(({ id }, at) => {
    const lesson = course.lesson(id)
    const timed = pagesWithDurationsOf(lesson, pastWorkshop)
    const parts = (['lesson', 'puzzle'] as const).flatMap(kind => {
      const pages = timed.filter(({ page }) => (page.task.kind === 'puzzle') === (kind === 'puzzle'))
      return pages.length === 0 ? [] : { kind, lesson, number: at + 1, pages, minutes: totalMinutes(pages) }
    })
    return [...parts, ...exerciseActivitiesOfLesson(id, exercises, course)]
  })
  return [...exerciseActivitiesOfLesson(NO_PRECEDING_LESSON_ID, exercises, course), ...lessons]
}

/**
 * The exercises that can fill spare time in a workshop that gets as far as `lesson`: those of that lesson and of all
 * earlier ones. The most recently taught lesson comes first. Exercises of a project are left out, because a project
 * takes hours.
 *
 * The order of lessons comes from `fullIndex`, because `course` may list only the workshop's lessons.
 */
export const exerciseActivitiesUpToLesson = (
  lesson: string,
  course: ChosenCourse,
  fullIndex: CourseIndex,
): readonly WorkshopActivity[] => {
  const ids = allLessons(fullIndex).map(({ id }) => id)
  const coveredIds = ids.slice(0, ids.indexOf(lesson) + 1).reverse()
  return coveredIds.flatMap(id => exerciseActivitiesOfLesson(id, nonProjectExercises(course), course))
}

/**
 * The numbers of the incidents (simulated outages) that the activity's lesson pages ask the learner to solve. A page
 * sets that task with a line such as `incidents: 1 2 3`. Only lessons and puzzles have pages.
 */
export const incidentNumbersOnPagesOf = (activity: WorkshopActivity): readonly number[] =>
  'pages' in activity
    ? activity.pages.flatMap(({ page: { task } }) => (task.kind === 'incidents' ? task.incidents.map(Number) : []))
    : []

/**
 * Creates an activity for each incident, except those that a lesson page in `activities` already asks the learner to
 * solve.
 */
export const activitiesForUnusedIncidents = (activities: readonly WorkshopActivity[]): readonly WorkshopActivity[] => {
  const allNumbers = INCIDENT_CAUSES.map((_, at) => at + 1)
  const usedNumbers = activities.flatMap(incidentNumbersOnPagesOf)
  return allNumbers
    .filter(number => !usedNumbers.includes(number))
    .map(number => ({ kind: 'incident', number, minutes: WORKSHOP_PLANNING_MINUTES.incident }))
}
