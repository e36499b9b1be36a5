import { parse } from 'node:path'
import { type Exercise, exerciseFileName } from '../../../course/exercises/exercise.ts'
import { hasExtension } from '../../../files/list-files.ts'
import { normaliseStudentName } from '../../workshop/names-from-paths.ts'

/** The parsed name of a submitted file, such as ada-pay-once.ts. */
export interface ParsedFileName {
  /** The exercises that the name fits. There can be several, because the stages of a project share a file name. */
  readonly exercises: readonly Exercise[]
  /** What is left of the name, usually the student: "ada" in ada-pay-once.ts. Empty for pay-once.ts. */
  readonly rest: string
}

/** The names by which a file may refer to an exercise: its file name (shared by a project's stages) and its id. */
export const exerciseNamesOf = (exercise: Exercise): readonly string[] => [exerciseFileName(exercise), exercise.id]

/**
 * Matches the files that accompany a solution: tests, type declarations, backups (pay-once.old-1.ts), and the files
 * that netsplit writes for the learner to read (pay-once.machines.ts).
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

/** Matches an exercise's name as whole words, in any case, with any separator or none. Such names need no escaping. */
const patternOf = (exerciseName: string): RegExp =>
  new RegExp(`(?<![\\p{L}\\p{N}])${exerciseName.replaceAll('-', '[-_ ]?')}(?![\\p{L}\\p{N}])`, 'iu')

/**
 * Returns a function that splits a file name such as ada-pay-once.ts into the exercise and the rest ("ada"). The
 * function accepts only .ts and .js solutions to the `known` exercises. It returns null for any other file, including
 * tests and backups.
 */
export const createFileNameParser = (known: readonly Exercise[]): ((file: string) => ParsedFileName | null) => {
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
