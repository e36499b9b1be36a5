import { allLessons } from '../../course/catalogue/course.ts'
import { exerciseStatus } from '../../course/learner/exercise-progress.ts'
import type { Context } from '../screen/context.ts'
import type { Entries } from '../screen/menu.tsx'

const SIGNS = { passed: 'event', started: 'half', new: 'open' } as const

export const exerciseEntries = ({ course, progress, theme }: Context): Entries =>
  course.exercises.map(({ id, title, about, after, minutes }) => {
    const lesson = allLessons(course).find(one => one.id === after)
    return {
      value: id,
      label: `${theme.glyph[SIGNS[exerciseStatus(progress.exercises.get(id))]]} ${title}`,
      about: `${about} About ${minutes} minutes${lesson ? `, best after the lesson "${lesson.title}"` : ''}.`,
    }
  })

/** Where the cursor starts in the list: on the first exercise that is still to do. */
export const nextExercise = ({ course: { exercises }, progress }: Context): string =>
  (exercises.find(({ id }) => !progress.exercises.get(id)?.passed) ?? exercises[0])?.id ?? ''

export const exercisesOnHome = ({ course: { exercises }, progress }: Context): Entries => {
  const passed = exercises.filter(({ id }) => progress.exercises.get(id)?.passed).length
  const label = passed === 0 ? 'Exercises' : `Exercises: ${passed} of ${exercises.length} passed`
  const about =
    'Repair a few lines of TypeScript in your own editor. netsplit puts them through hundreds of bad days, and plays the smallest one that breaks them.'
  return exercises.length === 0 ? [] : [{ value: 'exercises', label, about }]
}
