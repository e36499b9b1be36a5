import type { ExerciseSummary } from '../../course/exercises/exercise.ts'
import { EXERCISE_FOLDER } from '../../exercise/judging-setup.ts'
import { sanitizeLine } from '../sanitize.ts'
import type { ScreenContext } from '../screen/context.ts'
import type { KeyHint } from '../screen/keys.tsx'
import { currentPageOf, isLastPage, type LessonState } from './lesson-state.ts'

type ExerciseOffer = KeyHint & { readonly id: string }

/**
 * The keys that the last page of a lesson offers for opening its coding exercise and its project (a multi-part
 * exercise). There are none while a question is open. Each offer's `id` is the first such exercise that is not yet
 * passed, or else the first of all.
 */
export const exerciseOffers = (
  state: LessonState,
  { course, progress, hasOwnFolder }: ScreenContext,
): readonly ExerciseOffer[] => {
  const { lesson, task } = state
  if (!isLastPage(state) || (task.kind === 'questions' && task.quiz !== null)) return []
  const nextOf = (isProject: boolean): ExerciseSummary | undefined => {
    const exercises = course.exercises.filter(
      ({ after, project }) => after === lesson.id && Boolean(project) === isProject,
    )
    return exercises.find(({ id }) => !progress.exercises.get(id)?.passed) ?? exercises[0]
  }
  // If the page already uses the letter as a lab key, the offer moves to ctrl plus that letter.
  const keyFor = (letter: string): string =>
    currentPageOf(state).keys.some(key => key.toLowerCase() === letter) ? `ctrl+${letter}` : letter
  const [exercise, projectStage] = [nextOf(false), nextOf(true)]
  const where = ` (writes to ${hasOwnFolder ? 'your --dir' : `${EXERCISE_FOLDER}/`})`
  return [
    exercise && { id: exercise.id, key: keyFor('e'), label: `coding exercise${where}` },
    projectStage && {
      id: projectStage.id,
      key: keyFor('b'),
      label: sanitizeLine(`${projectStage.project}${exercise ? '' : where}`),
    },
  ].flatMap(offer => offer ?? [])
}
