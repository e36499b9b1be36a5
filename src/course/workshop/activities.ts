import { sum } from '../../kernel/sum.ts'
import { allLessons, type CourseIndex } from '../catalogue/course.ts'
import type { Exercise, ExerciseSummary } from '../exercises/exercise.ts'
import { INCIDENT_CAUSES } from '../incidents/causes.ts'
import type { Lesson } from '../lesson/lesson.ts'
import type { ChosenCourse } from './chosen-course.ts'
import { type PastWorkshopEvents, pageTimes, type TimedPage } from './page-times.ts'
import { ACTIVITY_MINUTES } from './times.ts'

/**
 * An activity that covers pages of a lesson, or its puzzle. `number` is the lesson's position in the workshop, from 1.
 */
export interface PagesActivity {
  readonly kind: 'lesson' | 'puzzle'
  readonly lesson: Lesson
  readonly number: number
  readonly pages: readonly TimedPage[]
  /** Whether the lesson is split, and these are only some of its pages. */
  readonly isPart?: boolean
  readonly minutes: number
}

/** One item on a workshop's agenda. */
export type Activity =
  | PagesActivity
  | {
      readonly kind: 'exercise'
      readonly exercise: Exercise
      /** The exercise's position in the course's list of exercises, from 1. */
      readonly number: number
      /** The id of the lesson that the exercise follows in this workshop. */
      readonly after: string | undefined
      readonly minutes: number
    }
  | { readonly kind: 'incident'; readonly number: number; readonly minutes: number }
  | { readonly kind: 'break'; readonly minutes: number }

export const totalMinutes = (parts: readonly { readonly minutes: number }[]): number =>
  sum(parts.map(({ minutes }) => minutes))

/**
 * The exercises that do not belong to a project, which is a series of exercises that build on each other. A project
 * takes hours, so it is planned only if a workshop file names its exercises.
 */
const standaloneExercises = ({ index }: ChosenCourse): readonly ExerciseSummary[] =>
  index.exercises.filter(({ project }) => project === undefined)

/** The exercises as activities, each with added time for discussing it afterwards. */
const exercisesOf = (course: ChosenCourse, wanted: readonly ExerciseSummary[]): readonly Activity[] =>
  wanted.flatMap(({ id, after, minutes }) => {
    const exercise = course.exercises().find(candidate => candidate.id === id)
    const number = course.index.exercises.findIndex(summary => summary.id === id) + 1
    return exercise ? { kind: 'exercise', exercise, number, after, minutes: minutes + ACTIVITY_MINUTES.debrief } : []
  })

/**
 * All activities of a course, regardless of the time available: each lesson, followed by its puzzle and its exercises.
 * Exercises that follow no lesson come first. A page takes as long as it did in `pastWorkshop`, where that is known.
 */
export const agendaOf = (course: ChosenCourse, pastWorkshop: PastWorkshopEvents): readonly Activity[] => {
  const exercisesAfter = (id: string): readonly Activity[] =>
    exercisesOf(
      course,
      (course.prescribedExercises ?? standaloneExercises(course)).filter(({ after }) => after === id),
    )
  const lessons = allLessons(course.index).flatMap(({ id }, at) => {
    const lesson = course.lesson(id)
    const timed = pageTimes(lesson, pastWorkshop)
    const parts = (['lesson', 'puzzle'] as const).flatMap(kind => {
      const pages = timed.filter(({ page }) => (page.task.kind === 'puzzle') === (kind === 'puzzle'))
      return pages.length === 0 ? [] : { kind, lesson, number: at + 1, pages, minutes: totalMinutes(pages) }
    })
    return [...parts, ...exercisesAfter(id)]
  })
  return [...exercisesAfter(''), ...lessons]
}

/**
 * The exercises that a group is ready for once it has done `lesson`: those that follow it or any earlier lesson. The
 * exercises of later lessons come first, and multi-part projects are left out.
 *
 * `course` may list only the workshop's lessons, so the order of lessons comes from `fullIndex`, which lists them all.
 */
export const exercisesUpTo = (lesson: string, course: ChosenCourse, fullIndex: CourseIndex): readonly Activity[] => {
  const ids = allLessons(fullIndex).map(({ id }) => id)
  const coveredIds = ids.slice(0, ids.indexOf(lesson) + 1).reverse()
  return exercisesOf(
    course,
    coveredIds.flatMap(id => standaloneExercises(course).filter(({ after }) => after === id)),
  )
}

/** The numbers of the incidents that the pages of an activity offer. */
export const incidentsIn = (activity: Activity): readonly number[] =>
  'pages' in activity
    ? activity.pages.flatMap(({ page: { task } }) => (task.kind === 'incidents' ? task.incidents.map(Number) : []))
    : []

/**
 * An activity for each incident that no page on the agenda offers. Incidents are numbered from 1, in the order of
 * `INCIDENT_CAUSES`.
 */
export const incidentsNotOnAgenda = (agenda: readonly Activity[]): readonly Activity[] =>
  INCIDENT_CAUSES.flatMap((_, at) =>
    agenda.flatMap(incidentsIn).includes(at + 1)
      ? []
      : { kind: 'incident', number: at + 1, minutes: ACTIVITY_MINUTES.incident },
  )
