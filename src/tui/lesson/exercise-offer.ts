import type { ExerciseSummary } from '../../course/exercises/exercise.ts'
import { DEFAULT_WORKSPACE_NAME } from '../../exercise/judging-setup.ts'
import { sanitizeLine } from '../sanitize.ts'
import type { ScreenContext } from '../screen/context.ts'
import type { KeyHint } from '../screen/keys.tsx'
import { currentPageOf, isAtEndOfMainPathOrLesson, type LessonState } from './lesson-state.ts'

type ExerciseKeyHint = KeyHint & { readonly id: string }

/**
 * The keys that open a lesson's coding exercise and its project (a series of exercises), with their footer labels. They
 * appear on the last page of the main path and on the last optional page, but not during a quiz question.
 *
 * Each offer has the `id` of the exercise that its key opens, so the app also looks a pressed key up here.
 */
export const exerciseKeyOffers = (
  state: LessonState,
  { course, progress, hasExplicitExerciseFolder }: ScreenContext,
): readonly ExerciseKeyHint[] => {
  const { lesson, task } = state
  if (!isAtEndOfMainPathOrLesson(state) || (task.kind === 'questions' && task.quiz !== null)) return []
  const ofLesson = course.exercises.filter(({ after }) => after === lesson.id)
  const firstUnsolvedOrFirst = (exercises: readonly ExerciseSummary[]): ExerciseSummary | undefined =>
    exercises.find(({ id }) => !progress.exercises.get(id)?.passed) ?? exercises[0]
  // If the page already binds the letter, offer ctrl plus that letter instead.
  const keyFor = (letter: string): string =>
    currentPageOf(state).offeredKeys.some(key => key.toLowerCase() === letter) ? `ctrl+${letter}` : letter
  const exercise = firstUnsolvedOrFirst(ofLesson.filter(({ project }) => !project))
  const projectExercise = firstUnsolvedOrFirst(ofLesson.filter(({ project }) => project))
  const where = ` (writes to ${hasExplicitExerciseFolder ? 'your --dir' : `${DEFAULT_WORKSPACE_NAME}/`})`
  return [
    exercise && { id: exercise.id, key: keyFor('e'), label: `coding exercise${where}` },
    projectExercise && {
      id: projectExercise.id,
      key: keyFor('b'),
      label: sanitizeLine(`${projectExercise.project}${exercise ? '' : where}`),
    },
  ].flatMap(hint => hint ?? [])
}
