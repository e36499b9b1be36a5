import type { ExerciseSummary } from '../../course/exercises/exercise.ts'
import { EXERCISE_FOLDER } from '../../exercise/judging-setup.ts'
import { sanitizeLine } from '../sanitize.ts'
import type { ScreenContext } from '../screen/context.ts'
import type { KeyHint } from '../screen/keys.tsx'
import { currentPageOf, isLastPageOfSection, type LessonState } from './lesson-state.ts'

type ExerciseKeyHint = KeyHint & { readonly id: string }

/**
 * The key hints with which a lesson's last page opens its coding exercise and its project (a series of exercises). Each
 * hint's `id` is the first exercise not yet passed, or the first if all are. Empty during a quiz question.
 */
export const exerciseKeyHints = (
  state: LessonState,
  { course, progress, hasExplicitExerciseFolder }: ScreenContext,
): readonly ExerciseKeyHint[] => {
  const { lesson, task } = state
  if (!isLastPageOfSection(state) || (task.kind === 'questions' && task.quiz !== null)) return []
  const nextOf = (isProject: boolean): ExerciseSummary | undefined => {
    const exercises = course.exercises.filter(
      ({ after, project }) => after === lesson.id && Boolean(project) === isProject,
    )
    return exercises.find(({ id }) => !progress.exercises.get(id)?.passed) ?? exercises[0]
  }
  // If the page already binds the letter, use it with ctrl.
  const keyFor = (letter: string): string =>
    currentPageOf(state).keys.some(key => key.toLowerCase() === letter) ? `ctrl+${letter}` : letter
  const [exercise, projectStage] = [nextOf(false), nextOf(true)]
  const where = ` (writes to ${hasExplicitExerciseFolder ? 'your --dir' : `${EXERCISE_FOLDER}/`})`
  return [
    exercise && { id: exercise.id, key: keyFor('e'), label: `coding exercise${where}` },
    projectStage && {
      id: projectStage.id,
      key: keyFor('b'),
      label: sanitizeLine(`${projectStage.project}${exercise ? '' : where}`),
    },
  ].flatMap(hint => hint ?? [])
}
