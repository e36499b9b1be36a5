import { allLessons, type LessonSummary } from '../../course/catalogue/course.ts'
import type { PressedKey } from '../keymap.ts'
import type { ScreenContext } from '../screen/context.ts'
import type { ScreenTransition } from '../screen/transition.ts'

/**
 * Opens the exercise whose number was typed, so that "e2" opens the second exercise. If there is no such exercise, the
 * input is reset to "e".
 */
const goToExercise = (typed: string, { course }: ScreenContext): ScreenTransition<string> => {
  const exercise = course.exercises[Number(typed.slice(1)) - 1]
  return exercise === undefined
    ? { state: 'e', notice: 'Type the number of an exercise from the list.' }
    : { state: typed, leaves: 'home', effects: [{ type: 'open-exercise', id: exercise.id }] }
}

/** The highest page number that the lesson shows. */
const lastPageNumberOf = (lesson: LessonSummary): number => {
  // A workshop that hides pages renumbers the rest. Otherwise the optional pages, if any, follow the main path.
  if (lesson.shownPagePositions !== undefined) return lesson.shownPagePositions.length
  return lesson.optionalPages.at(-1)?.position ?? lesson.mainPageCount
}

/** Opens the page that was typed: "2.5" is the page that the second lesson shows as page 5. */
const goToPage = (typed: string, context: ScreenContext): ScreenTransition<string> => {
  const lessons = allLessons(context.course)
  const [number = 0, page = 1] = typed.split('.').filter(Boolean).map(Number)
  const lesson = lessons[number - 1]
  const lastPage = lesson === undefined ? 0 : lastPageNumberOf(lesson)
  if (lesson !== undefined && page >= 1 && page <= lastPage) {
    const positionInFullLesson = lesson.shownPagePositions?.[page - 1] ?? page
    return {
      state: typed,
      leaves: 'home',
      effects: [{ type: 'open-lesson', id: lesson.id, page: positionInFullLesson }],
    }
  }
  const notice = lesson
    ? `Lesson ${number} has pages 1 to ${lastPage}.`
    : 'Begin with the number of a lesson from the list.'
  return { state: '', notice }
}

/**
 * Handles a key press on the "Go to" screen. Its state, `input`, is the text typed so far, such as "2.5" for page 5 of
 * lesson 2, or "e2" for exercise 2. A space or a comma types the dot.
 */
export const onGoToKey = (
  input: string,
  { id, action }: PressedKey,
  context: ScreenContext,
): ScreenTransition<string> => {
  if (action === 'next') return (input.startsWith('e') ? goToExercise : goToPage)(input, context)
  const typed = action === 'previous' ? input.slice(0, -1) : input + id.toLowerCase().replace(/^(space|,)$/, '.')
  return { state: isPrefixOfPageOrExerciseNumber(typed) ? typed : input }
}

/**
 * Whether the text, even if empty, could begin what is typed after `@`: "2.5" (lesson 2, page 5) or "e2" (exercise 2).
 */
export const isPrefixOfPageOrExerciseNumber = (typed: string): boolean => /^(e\d?\d?|\d\d?(\.\d?\d?)?)?$/.test(typed)
