import { allLessons } from '../../course/catalogue/course.ts'
import type { ExerciseSummary } from '../../course/exercises/exercise.ts'
import type { ScreenContext } from '../screen/context.ts'

/**
 * The exercises that a workshop schedules between its lessons. Empty unless the course has been narrowed to a
 * workshop's plan (`CourseIndex.isWorkshopSelection`).
 */
const exercisesOfPlan = ({ course }: ScreenContext): readonly ExerciseSummary[] =>
  course.isWorkshopSelection ? course.exercises : []

/**
 * The exercise that a workshop plan (`CourseIndex.isWorkshopSelection`) schedules next after the lesson with the id
 * `lesson`. Several may follow one lesson: this is the first of them, or the one after `finishedExercise` if that is
 * given. Undefined if there is none, or if the course is not a plan.
 */
export const nextPlannedExercise = (
  context: ScreenContext,
  lesson: string,
  finishedExercise?: string,
): ExerciseSummary | undefined => {
  const lessonExercises = exercisesOfPlan(context).filter(({ after }) => after === lesson)
  return lessonExercises[lessonExercises.findIndex(({ id }) => id === finishedExercise) + 1]
}

/** The id of the lesson after which a workshop plan schedules this exercise. Undefined if the course is not a plan. */
export const lessonBeforeExercise = (context: ScreenContext, exercise: string): string | undefined =>
  exercisesOfPlan(context).find(({ id }) => id === exercise)?.after

/**
 * The label of the enter key at the end of a lesson or exercise, for a footer that has no room for "next: " and
 * `nextTitle`.
 *
 * In a workshop plan, exercises come between the lessons, so the label says which follows. A lesson's title becomes
 * "next lesson". Any other `nextTitle`, such as "the exercise", is short already.
 */
export const shortNextLabel = ({ course }: ScreenContext, nextTitle: string): string => {
  if (!course.isWorkshopSelection) return 'next'
  return allLessons(course).some(({ title }) => title === nextTitle) ? 'next lesson' : nextTitle.toLowerCase()
}
