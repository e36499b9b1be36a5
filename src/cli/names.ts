import { existsSync } from 'node:fs'
import { puzzleLabId } from '../course/lesson/lesson.ts'
import { type Course, looksLikeLabFilePath } from '../course/loading/load.ts'
import { RETIRED_LESSON_ID, RETIRED_LESSON_SUCCESSOR } from '../course/migrations/retired-lesson.ts'
import { splitOffSelectionSuffix } from '../course/workshop/split-selection.ts'
import { formatSuggestion } from '../kernel/suggestion.ts'
import { sanitizeLine } from '../tui/sanitize.ts'
import { quoted, quotedPath, UsageError } from './usage-error.ts'

/**
 * Whether an argument has a colon, which no lab name has, and is neither a lab file nor a Windows path such as
 * `C:\labs`. The run code's parser does the real validation.
 */
export const looksLikeRunCode = (word: string): boolean =>
  word.includes(':') && !looksLikeLabFilePath(word) && !/^[a-z]:[\\/]/i.test(word)

/**
 * The error for a `name` that is not in `known`. `noun` is the kind of thing expected, such as "lab". The message
 * suggests a similar name or, if there is none, `listingCommand`, which prints all the names.
 */
export const unknownNameError = (
  noun: string,
  name: string,
  known: readonly string[],
  listingCommand: string,
): UsageError => {
  // If the user left out a lesson's track, as in `cp-or-ap` for `cap/cp-or-ap`, suggest the full id.
  const fullName = known.find(candidate => candidate.split('/')[1] === name)
  const advice = formatSuggestion(fullName ?? name, known, `"${listingCommand}" lists the choices`)
  return new UsageError(`there is no ${noun} ${quoted(name)}; ${sanitizeLine(advice)}`)
}

/**
 * Throws UsageError unless `name` is in `known`. The message calls the missing thing a `noun`, such as "lab", and may
 * suggest `listingCommand`, such as "netsplit lab --list".
 */
export const requireKnownName = (
  noun: string,
  name: string,
  known: readonly string[],
  listingCommand: string,
): void => {
  if (!known.includes(name)) throw unknownNameError(noun, name, known, listingCommand)
}

/**
 * Throws the load error of the route `name`, if that route failed to load. Does nothing if a track or a working route
 * has the same id.
 */
export const throwIfBrokenRoute = (name: string | null, { index }: Course): void => {
  const broken = index.brokenRoutes?.find(({ id }) => id === name)
  if (broken && ![...index.tracks, ...index.routes].some(({ id }) => id === name)) throw broken.error
}

/**
 * Throws unless the argument is something that `netsplit learn` opens: a track, a lesson, a route or an existing path.
 * A selection of lessons after a colon, as in `fallacies:1-3`, is not checked. `noun` says in the error what was
 * expected, such as "track or lesson".
 */
export const requireLearnTarget = (noun: string, argument: string, course: Course): void => {
  const { base: name } = splitOffSelectionSuffix(argument)
  throwIfBrokenRoute(name, course)
  if (existsSync(name)) return
  if (/\.(md|ya?ml)$/i.test(name)) throw new UsageError(`there is no file ${quotedPath(name)}; check the path`)
  const known = course.index.tracks.flatMap(track => [...track.lessons.map(({ id }) => id), track.id])
  requireKnownName(noun, name, [...known, ...course.index.routes.map(({ id }) => id)], 'netsplit list')
}

/** Each track's id, followed by the ids of its lessons. */
export const idsOfTracksAndLessons = ({ index }: Course): readonly string[] =>
  index.tracks.flatMap(track => [track.id, ...track.lessons.map(({ id }) => id)])

/** The names of the labs that `netsplit lab --list` shows, and those of the lessons' puzzles. */
export const loadNamesOfAllLabs = async (course: Course): Promise<readonly string[]> => {
  const { listLabs } = await import('../course/labs/labs.ts')
  const puzzles = course.index.tracks.flatMap(({ lessons }) => lessons.filter(({ hasPuzzle }) => hasPuzzle))
  return [...listLabs(course).map(({ name }) => name), ...puzzles.map(({ id }) => puzzleLabId(id))]
}

/**
 * Validates a command's lab argument, and throws UsageError if the argument is an unknown lab name. A run code or the
 * path of a lab file is accepted without being read.
 */
export const requireLab = async (argument: string, course: Course): Promise<void> => {
  if (looksLikeRunCode(argument) || looksLikeLabFilePath(argument)) return
  // Also accept the unlisted lab of `start/how-to-use-the-lab` (`RETIRED_LESSON_ID`). That lesson was removed from the
  // course, but users' scripts may still run its lab.
  if (argument !== RETIRED_LESSON_ID)
    requireKnownName('lab', argument, await loadNamesOfAllLabs(course), 'netsplit lab --list')
}

/**
 * Keeps old command lines working that name `start/how-to-use-the-lab`, the only lesson ever removed from the bundled
 * course. Returns the id of the replacement lesson for that name, and any other name unchanged.
 *
 * A user's own course may have a lesson with the old id, or lack the replacement. The name is then unchanged too.
 */
export const redirectRetiredLessonId = (name: string, course: Course): string => {
  const ids = idsOfTracksAndLessons(course)
  const successor = RETIRED_LESSON_SUCCESSOR
  return name === RETIRED_LESSON_ID && !ids.includes(name) && ids.includes(successor) ? successor : name
}
