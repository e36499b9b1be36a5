import type { ExerciseSummary } from '../../course/exercises/exercise.ts'
import type { ScreenContext } from '../screen/context.ts'

/**
 * The exercises that a workshop's plan puts between its lessons. Empty unless the course has been narrowed to such a
 * plan (`isWorkshopSelection`).
 */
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

/** What the learner goes on to after finishing a lesson or an exercise: a lesson, an exercise or a track's recap. */
export interface NextActivity {
  /** Its name on the screen: a title, or a phrase such as "the exercise". */
  readonly label: string
  /** True for a lesson. Its `label` is then the lesson's title, which a crowded footer shortens to "next lesson". */
  readonly isLesson?: boolean
}

/**
 * The short footer label for the key that opens the next activity. The label is normally "next".
 *
 * If the course follows a workshop's plan (`isWorkshopSelection`), lessons and exercises are mixed, so the label names
 * the kind of activity. A lesson becomes "next lesson". Any other activity keeps its `label`, which is already a short
 * phrase such as "the exercise".
 */
export const shortLabelOfNextActivity = ({ course }: ScreenContext, { label, isLesson }: NextActivity): string => {
  if (!course.isWorkshopSelection) return 'next'
  return isLesson ? 'next lesson' : label.toLowerCase()
}
