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

/** What follows a lesson or an exercise. `label` is a lesson's title, or a phrase such as "the exercise". */
export interface WhatFollowsLabel {
  readonly label: string
  readonly isLesson?: boolean
}

/**
 * The short label of the key that goes on to this activity, for a crowded footer. It is just "next", except in a
 * workshop's plan, which mixes lessons and exercises.
 */
export const shortLabelOfWhatFollows = ({ course }: ScreenContext, { label, isLesson }: WhatFollowsLabel): string => {
  if (!course.isWorkshopSelection) return 'next'
  return isLesson ? 'next lesson' : label.toLowerCase()
}
