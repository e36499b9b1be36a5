import { parse } from 'node:path'
import { type Exercise, exerciseFileName } from '../../../course/exercises/exercise.ts'
import { hasExtension } from '../../../files/list-files.ts'
import { normaliseStudentName } from '../../workshop/names-from-paths.ts'

/** The parsed name of a submitted file, such as ada-pay-once.ts. */
export interface ParsedFileName {
  /** The exercises that the name fits. The parts of a multi-part project share a file name, so there can be several. */
  readonly exercises: readonly Exercise[]
  /** The rest of the name: "ada" in ada-pay-once.ts and pay-once_ada.js. Empty for pay-once.ts. */
  readonly rest: string
}

/**
 * The names by which a file may refer to an exercise: its file name (shared by all parts of a multi-part project) and
 * its id.
 */
export const exerciseNamesOf = (exercise: Exercise): readonly string[] => [exerciseFileName(exercise), exercise.id]

/**
 * Matches the names of files that accompany a solution: tests, type declarations, netsplit's reference files and
 * backups (pay-once.old-1.ts).
 */
const COMPANION_FILE_SUFFIX = /\.(?:machines|messages|old-\d+|test|spec)(?![a-z])|\.d$/i

/** What browsers and file managers add to a second file of the same name. */
const COPY_SUFFIX = /\s*\(\d+\)$|[ -]+copy(?: \d+)?$/i

/**
 * The Canvas LMS prefixes a file with NAME_USER_FILE_, and adds LATE after the name for a late submission. USER and
 * FILE are numbers, and only USER is the same for all of a student's files.
 */
const CANVAS_PREFIX = /^(.+?)(?:_late)?(_\d+)_\d+_$/i

const trimSeparators = (text: string): string => text.replace(/^[\s._-]+|[\s._-]+$/g, '')

const restOf = (before: string, after: string): string => {
  if (CANVAS_PREFIX.test(before) && /^(-\d+)?$/.test(after))
    return normaliseStudentName(before.replace(CANVAS_PREFIX, '$1$2'))
  const parts = [normaliseStudentName(before), after.replace(COPY_SUFFIX, '')]
    .map(trimSeparators)
    .filter(part => part !== '')
  return parts.join('-').normalize() || trimSeparators(after)
}

/**
 * A pattern that matches a name as whole words, in any case, with any separator or none. Ids contain no characters that
 * need escaping.
 */
const patternOf = (name: string): RegExp =>
  new RegExp(`(?<![\\p{L}\\p{N}])${name.replaceAll('-', '[-_ ]?')}(?![\\p{L}\\p{N}])`, 'iu')

/**
 * Returns a function that splits a file name such as ada-pay-once.ts into the exercise and the rest ("ada"). The
 * function accepts only .ts and .js solutions to the `known` exercises. It returns null for any other file, including
 * tests and backups.
 */
export const createFileNameParser = (known: readonly Exercise[]): ((file: string) => ParsedFileName | null) => {
  // The longest name wins, in case an instructor has exercises such as `cart` and `cart-2`, where one name contains the
  // other.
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
 * Whether a file that is not a solution may have been meant as one, such as ada.ts or ada-pay-once.docx. True for
 * everything except data files, Markdown, and companion files such as tests.
 */
export const mayBeMisnamedSolution = (file: string): boolean =>
  !hasExtension(file, ['.json', '.jsonl', '.md', '.yaml', '.yml', '.csv']) &&
  !COMPANION_FILE_SUFFIX.test(parse(file).name)
