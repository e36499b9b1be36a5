import { parse } from 'node:path'
import { type Exercise, exerciseFileStem } from '../../../course/exercises/exercise.ts'
import { hasExtension } from '../../../files/list-files.ts'
import { normalisePersonName } from '../../workshop/names-from-paths.ts'

/** A file name such as ada-pay-once.ts, split into the exercise that it names (pay-once) and the rest (ada). */
export interface ParsedSolutionFileName {
  /** There can be several, because the exercises of a project share one file. */
  readonly exercises: readonly Exercise[]
  /** Usually the student's name. Empty for pay-once.ts. */
  readonly rest: string
}

/** The names by which a submitted file may refer to an exercise: the exercise's file name and its id. */
export const exerciseNamesOf = (exercise: Exercise): readonly string[] => [exerciseFileStem(exercise), exercise.id]

/**
 * Matches the files that accompany a solution: tests, type declarations, backups (pay-once.old-1.ts), and the files
 * that netsplit writes for the learner to read (pay-once.machines.ts).
 */
const COMPANION_FILE_SUFFIX = /\.(?:machines|messages|old-\d+|test|spec)(?![a-z])|\.d$/i

/** What browsers and file managers add to a second file of the same name. */
const COPY_SUFFIX = /\s*\(\d+\)$|[ -]+copy(?: \d+)?$/i

/**
 * Matches the prefix NAME_USER_FILE_ (or NAME_LATE_USER_FILE_) that the Canvas learning platform gives a submitted
 * file. USER and FILE are numeric ids. Only NAME and USER identify the student.
 */
const CANVAS_PREFIX = /^(.+?)(?:_late)?(_\d+)_\d+_$/i

const trimSeparators = (text: string): string => text.replace(/^[\s._-]+|[\s._-]+$/g, '')

const restOf = (before: string, after: string): string => {
  if (CANVAS_PREFIX.test(before) && /^(-\d+)?$/.test(after))
    return normalisePersonName(before.replace(CANVAS_PREFIX, '$1$2'))
  const parts = [normalisePersonName(before), after.replace(COPY_SUFFIX, '')]
    .map(trimSeparators)
    .filter(part => part !== '')
  return parts.join('-').normalize() || trimSeparators(after)
}

/**
 * Matches an exercise's name as whole words, in upper or lower case, with any separator or none. Exercise names need no
 * escaping in a regular expression.
 */
const patternOf = (exerciseName: string): RegExp =>
  new RegExp(`(?<![\\p{L}\\p{N}])${exerciseName.replaceAll('-', '[-_ ]?')}(?![\\p{L}\\p{N}])`, 'iu')

/** The parser returns null unless the file is a .ts or .js solution to a `known` exercise, and not a test or backup. */
export const createSolutionFileNameParser = (
  known: readonly Exercise[],
): ((file: string) => ParsedSolutionFileName | null) => {
  // The longest name wins, because one may contain another, as with `cart` and `cart-2`.
  const patterns = [...new Set(known.flatMap(exerciseNamesOf))]
    .sort((a, b) => b.length - a.length)
    .map(name => ({
      pattern: patternOf(name),
      exercises: known.filter(exercise => exerciseNamesOf(exercise).includes(name)),
    }))
  return file => {
    if (!hasExtension(file, ['.ts', '.js'])) return null
    const { name } = parse(file)
    for (const { pattern, exercises } of patterns) {
      const match = pattern.exec(name)
      if (match === null) continue
      const after = name.slice(match.index + match[0].length)
      return COMPANION_FILE_SUFFIX.test(after) ? null : { exercises, rest: restOf(name.slice(0, match.index), after) }
    }
    return null
  }
}

/**
 * Whether a file that was not recognised may have been meant as a solution, such as ada.ts (which names no exercise) or
 * ada-pay-once.docx. True for everything except data files, Markdown, and companion files such as tests.
 */
export const mayBeMisnamedSolution = (file: string): boolean =>
  !hasExtension(file, ['.json', '.jsonl', '.md', '.yaml', '.yml', '.csv']) &&
  !COMPANION_FILE_SUFFIX.test(parse(file).name)
