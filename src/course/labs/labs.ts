import { formatSuggestion } from '../../kernel/suggestion.ts'
import type { Lab } from '../../lab/definition/lab.ts'
import { presetsOf } from '../atlas/system.ts'
import { allLessons } from '../catalogue/course.ts'
import { puzzleLabId } from '../lesson/lesson.ts'
import { ContentError } from '../loading/content-error.ts'
import { labOf } from '../loading/lab-runner.ts'
import type { Course } from '../loading/load.ts'
import { RETIRED_LESSON } from '../migrations/retired-lesson.ts'

/** A lab that the commands `lab` and `run` accept by name. */
export interface LabListing {
  /**
   * A lesson's id, the name of a sandbox lab for playing with one protocol (kind `protocol`), or the id of the lab of a
   * real system in the atlas (kind `system`).
   */
  readonly name: string
  readonly kind: 'lesson' | 'protocol' | 'system'
  readonly title: string
}

/**
 * The labs of all lessons, then the sandbox labs (one per protocol), then the labs of the atlas's real systems. The
 * labs of puzzles are not included.
 */
export const listLabs = (course: Course): readonly LabListing[] => [
  ...allLessons(course.index).map((lesson): LabListing => ({ name: lesson.id, kind: 'lesson', title: lesson.title })),
  ...course.labs.map(({ name, lab }): LabListing => ({ name, kind: 'protocol', title: lab.title })),
  ...presetsOf(course.atlas()).map(({ lab }): LabListing => ({ name: lab.id, kind: 'system', title: lab.title })),
]

/**
 * Finds a lab by name. Besides the names in `listLabs`, it accepts those of puzzles, and that of the only lesson that
 * has been removed (`RETIRED_LESSON`), because users' scripts may still run its lab. Throws ContentError, with a
 * suggestion, if there is no such lab.
 */
export const findLab = (course: Course, name: string): Lab => {
  const sandbox = course.labs.find(lab => lab.name === name)
  if (sandbox) return labOf(sandbox.lab)
  if (allLessons(course.index).some(lesson => lesson.id === name)) return labOf(course.lesson(name).lab)
  const owner = allLessons(course.index).find(({ id }) => puzzleLabId(id) === name)
  const puzzle = owner && course.lesson(owner.id).puzzle
  if (puzzle) return labOf(puzzle)
  const preset = presetsOf(course.atlas()).find(({ lab }) => lab.id === name)
  if (preset) return labOf(preset.lab)
  const retired = name === RETIRED_LESSON && course.legacyLabs().find(({ lab }) => lab.id === name)
  if (retired) return labOf(retired.lab)
  throw new ContentError(
    { file: name },
    `there is no such lab; ${formatSuggestion(
      name,
      listLabs(course).map(row => row.name),
    )}`,
  )
}
