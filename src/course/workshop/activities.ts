import { sum } from '../../kernel/sum.ts'
import { allLessons, type CourseIndex, NO_PRECEDING_LESSON_ID } from '../catalogue/course.ts'
import type { Exercise, ExerciseSummary } from '../exercises/exercise.ts'
import { INCIDENT_CAUSES } from '../incidents/causes.ts'
import type { Lesson } from '../lesson/lesson.ts'
import type { ChosenCourse } from './chosen-course.ts'
import { type PastEventsByParticipant, type TimedPage, timedPagesOf } from './page-times.ts'
import { WORKSHOP_PLANNING_MINUTES } from './times.ts'

/** `number` is the lesson's 1-based position in the workshop. */
export interface LessonOrPuzzleActivity {
  readonly kind: 'lesson' | 'puzzle'
  readonly lesson: Lesson
  readonly number: number
  readonly pages: readonly TimedPage[]
  /**
   * Whether the lesson was split in two because time runs out during it. Both halves have this flag: the activity with
   * the pages that fit, and the activity with the pages that are left out.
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
      /** The lesson that the exercise follows in this workshop, or `NO_PRECEDING_LESSON_ID`. */
      readonly afterLessonId: string
      readonly minutes: number
    }
  /** `number` is the incident's 1-based position in `INCIDENT_CAUSES`. */
  | { readonly kind: 'incident'; readonly number: number; readonly minutes: number }
  | { readonly kind: 'break'; readonly minutes: number }

export const totalMinutes = (parts: readonly { readonly minutes: number }[]): number =>
  sum(parts.map(({ minutes }) => minutes))

/** A project (a series of exercises) takes hours, so a workshop includes it only if asked to. */
const nonProjectExercises = ({ index }: ChosenCourse): readonly ExerciseSummary[] =>
  index.exercises.filter(({ project }) => project === undefined)

/** The `candidates` that follow this lesson, as activities with added time for discussing each. */
const exercisesAfter = (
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
  pastWorkshop: PastEventsByParticipant,
): readonly WorkshopActivity[] => {
  const exercises = course.prescribedExercises ?? nonProjectExercises(course)
  const lessons = allLessons(course.index).flatMap(({ id }, at) => {
    const lesson = course.lesson(id)
    const timed = timedPagesOf(lesson, pastWorkshop)
    const parts = (['lesson', 'puzzle'] as const).flatMap(kind => {
      const pages = timed.filter(({ page }) => (page.task.kind === 'puzzle') === (kind === 'puzzle'))
      return pages.length === 0 ? [] : { kind, lesson, number: at + 1, pages, minutes: totalMinutes(pages) }
    })
    return [...parts, ...exercisesAfter(id, exercises, course)]
  })
  return [...exercisesAfter(NO_PRECEDING_LESSON_ID, exercises, course), ...lessons]
}

/**
 * The exercises of `lesson`, then those of the lesson before it, and so on, except those that belong to a project. The
 * order of lessons comes from `fullIndex`, because `course` may list only the workshop's lessons.
 */
export const exerciseActivitiesBackFromLesson = (
  lesson: string,
  course: ChosenCourse,
  fullIndex: CourseIndex,
): readonly WorkshopActivity[] => {
  const ids = allLessons(fullIndex).map(({ id }) => id)
  const coveredIds = ids.slice(0, ids.indexOf(lesson) + 1).reverse()
  return coveredIds.flatMap(id => exercisesAfter(id, nonProjectExercises(course), course))
}

/** The incidents listed under `incidents:`. Empty for an `incident` activity, which has no pages. */
export const incidentNumbersOnPagesOf = (activity: WorkshopActivity): readonly number[] =>
  'pages' in activity
    ? activity.pages.flatMap(({ page: { task } }) => (task.kind === 'incidents' ? task.incidents.map(Number) : []))
    : []

/** Creates an `incident` activity for each incident that no page of `activities` offers. */
export const activitiesForUnusedIncidents = (activities: readonly WorkshopActivity[]): readonly WorkshopActivity[] =>
  INCIDENT_CAUSES.flatMap((_, at) =>
    activities.flatMap(incidentNumbersOnPagesOf).includes(at + 1)
      ? []
      : { kind: 'incident', number: at + 1, minutes: WORKSHOP_PLANNING_MINUTES.incident },
  )
