import { allLessons } from '../../course/catalogue/course.ts'
import type { ExerciseSummary } from '../../course/exercises/exercise.ts'
import type { ScreenContext } from '../screen/context.ts'

/** The exercises that a workshop's plan puts between its lessons. Empty if no plan is being followed. */
const exercisesOfPlan = ({ course }: ScreenContext): readonly ExerciseSummary[] =>
  course.isWorkshopSelection ? course.exercises : []

/**
 * The next exercise that the workshop's plan puts after the lesson with the id `lesson`: the first, or the one that
 * follows `finishedExercise`. Undefined if there is none, or if no plan is being followed.
 */
export const nextPlannedExercise = (
  context: ScreenContext,
  lesson: string,
  finishedExercise?: string,
): ExerciseSummary | undefined => {
  const lessonExercises = exercisesOfPlan(context).filter(({ after }) => after === lesson)
  return lessonExercises[lessonExercises.findIndex(({ id }) => id === finishedExercise) + 1]
}

/** The id of the lesson that precedes this exercise in the workshop's plan. Undefined if no plan is being followed. */
export const lessonBeforeExercise = (context: ScreenContext, exercise: string): string | undefined =>
  exercisesOfPlan(context).find(({ id }) => id === exercise)?.after

/**
 * The short footer label for what follows a lesson or exercise. It is normally "next". A workshop's plan mixes lessons
 * and exercises, so a lesson's title then becomes "next lesson". Any other `nextLabel`, such as "the exercise", is
 * short already.
 */
export const shortNextLabel = ({ course }: ScreenContext, nextLabel: string): string => {
  if (!course.isWorkshopSelection) return 'next'
  return allLessons(course).some(({ title }) => title === nextLabel) ? 'next lesson' : nextLabel.toLowerCase()
}
