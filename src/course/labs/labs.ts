import { formatSuggestion } from '../../kernel/suggestion.ts'
import type { Lab } from '../../lab/definition/lab.ts'
import { presetsOf } from '../atlas/system.ts'
import { allLessons } from '../catalogue/course.ts'
import { puzzleLabId } from '../lesson/lesson.ts'
import { ContentError } from '../loading/content-error.ts'
import { resolveLabWithBuiltIns } from '../loading/lab-evaluator.ts'
import type { Course } from '../loading/load.ts'
import { RETIRED_LESSON_ID } from '../migrations/retired-lesson.ts'

/** A lab that `netsplit lab` and `netsplit run` accept by name. */
export interface LabListing {
  /** The name to give on the command line. For a lesson's lab, it is the lesson's id. */
  readonly name: string
  /** Whether the lab belongs to a lesson, is a protocol's sandbox, or models a real system in the atlas. */
  readonly kind: 'lesson' | 'protocol' | 'system'
  readonly title: string
}

/** The labs of the lessons (but not of their puzzles), then the protocols' sandboxes, then the atlas's labs. */
export const listLabs = (course: Course): readonly LabListing[] => [
  ...allLessons(course.index).map((lesson): LabListing => ({ name: lesson.id, kind: 'lesson', title: lesson.title })),
  ...course.sandboxLabs.map(({ name, lab }): LabListing => ({ name, kind: 'protocol', title: lab.title })),
  ...presetsOf(course.atlas()).map(({ lab }): LabListing => ({ name: lab.id, kind: 'system', title: lab.title })),
]

/**
 * Finds a lab by name: one from `listLabs`, or a puzzle's lab. The lab of a lesson that has been removed from the
 * course (`RETIRED_LESSON_ID`) is found too, because users' scripts may still run it. Throws ContentError, with a
 * suggestion, if there is no such lab.
 */
export const loadLabByName = (course: Course, name: string): Lab => {
  const sandbox = course.sandboxLabs.find(lab => lab.name === name)
  if (sandbox) return resolveLabWithBuiltIns(sandbox.lab)
  if (allLessons(course.index).some(lesson => lesson.id === name))
    return resolveLabWithBuiltIns(course.lesson(name).lab)
  const owner = allLessons(course.index).find(({ id }) => puzzleLabId(id) === name)
  const puzzle = owner && course.lesson(owner.id).puzzle
  if (puzzle) return resolveLabWithBuiltIns(puzzle)
  const preset = presetsOf(course.atlas()).find(({ lab }) => lab.id === name)
  if (preset) return resolveLabWithBuiltIns(preset.lab)
  const retired = name === RETIRED_LESSON_ID && course.firstReleaseLabs().find(({ lab }) => lab.id === name)
  if (retired) return resolveLabWithBuiltIns(retired.lab)
  throw new ContentError(
    { file: name },
    `there is no such lab; ${formatSuggestion(
      name,
      listLabs(course).map(row => row.name),
    )}`,
  )
}
