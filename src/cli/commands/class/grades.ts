import { extname, sep } from 'node:path'
import type { Exercise } from '../../../course/exercises/exercise.ts'
import type { TextFile } from '../../../course/loading/read-content-file.ts'
import { type CodeError, UnusableCode } from '../../../exercise/code/code-error.ts'
import type { ExerciseVerdict } from '../../../exercise/judge/verdict.ts'
import { isUntouchedStarter } from '../../../exercise/task-comment.ts'
import { readSolution, tryReadSolutionText } from '../../../exercise/workspace.ts'
import { UNREADABLE_FOLDER_MESSAGE, unreadableFolders } from '../../../files/list-files.ts'
import type { Student, SubmittedFile } from './submissions.ts'

/** One student's result in one exercise. `class grade --format json` prints these, so fields are only ever added. */
export interface Grade {
  readonly student: string
  readonly exercise: string
  /**
   * `error`: the code throws or hangs. `unusable`: the file or its folder cannot be read, or it does not compile.
   * `untouched`: the file is still the starter code that the exercise begins with. `unjudged`: it has no verdict yet,
   * or ctrl+c came first.
   */
  readonly status: 'passed' | 'failed' | 'error' | 'unusable' | 'untouched' | 'missing' | 'unjudged'
  readonly passed: boolean
  readonly file: string | null
  /**
   * The student's other files for this exercise, which were not judged. If `file` is null, these are files with the
   * right name but the wrong extension.
   */
  readonly otherFiles: readonly string[]
  /** How many simulated runs the judge tried. */
  readonly runs: number
  /**
   * Each rule, with the number of runs that broke it. Null unless the status is `passed` or `failed`, because code that
   * did not run cannot be said to keep any rule.
   */
  readonly rules: readonly { readonly id: string; readonly text: string; readonly broken: number }[] | null
  readonly error: CodeError | null
}

/**
 * A student's solution to one exercise, with its provisional grade. `source` is set if the solution still has to be
 * judged.
 */
export interface GradingEntry {
  readonly exercise: Exercise
  readonly grade: Grade
  readonly source?: TextFile
}

const isStarter = (exercise: Exercise, text: string): boolean =>
  isUntouchedStarter(exercise, text) || text.trim() === exercise.files.starter.text.trim()

/**
 * Sorts a student's files so that the likeliest solution comes first. In order of priority, prefers a file that:
 * - has been edited;
 * - has only the exercise in its name;
 * - has a name that fits the fewest exercises (the parts of a multi-part project share a file name);
 * - is least deeply nested;
 * - is TypeScript;
 * - has the shortest path.
 */
const rankCandidates = (exercise: Exercise, files: readonly SubmittedFile[]): readonly string[] => {
  const penaltiesOf = ({ file, rest, exercises }: SubmittedFile): readonly number[] => {
    const text = tryReadSolutionText(file)
    const isUnedited = text !== null && (text.trim() === '' || isStarter(exercise, text))
    const isJavaScript = extname(file).toLowerCase() === '.js'
    return [isUnedited, rest !== '', exercises.length, file.split(sep).length, isJavaScript, file.length].map(Number)
  }
  return files
    .map(submitted => ({ file: submitted.file, penalties: penaltiesOf(submitted) }))
    .sort(
      (a, b) =>
        a.penalties.map((penalty, index) => penalty - (b.penalties[index] ?? 0)).find(difference => difference !== 0) ??
        0,
    )
    .map(({ file }) => file)
}

/**
 * Chooses and reads a student's file for an exercise, without running it. If there is nothing to judge, as with a
 * missing file, the entry has no `source` and its grade is final.
 */
export const createGradingEntry = ({ name, files, folders, misnamed }: Student, exercise: Exercise): GradingEntry => {
  const isForExercise = ({ exercises }: SubmittedFile): boolean => exercises.includes(exercise)
  const [file = null, ...others] = rankCandidates(exercise, files.filter(isForExercise))
  const otherFiles = file === null ? misnamed.filter(isForExercise).map(submitted => submitted.file) : others
  const entry = (status: Grade['status'], error: CodeError | null = null): GradingEntry => ({
    exercise,
    grade: {
      student: name,
      exercise: exercise.id,
      status,
      passed: false,
      file,
      otherFiles,
      runs: 0,
      rules: null,
      error,
    },
  })
  if (file === null) {
    const [unreadable] = folders.flatMap(folder => unreadableFolders(folder))
    if (unreadable === undefined) return entry('missing')
    return entry('unusable', { file: unreadable, line: null, text: `this folder ${UNREADABLE_FOLDER_MESSAGE}` })
  }
  try {
    const source = readSolution(file)
    return isStarter(exercise, source.text) ? entry('untouched') : { ...entry('unjudged'), source }
  } catch (error) {
    if (error instanceof UnusableCode) return entry('unusable', error.codeError)
    throw error
  }
}

/** Completes an entry's grade with the judge's verdict. An unfinished verdict leaves it `unjudged`. */
export const gradeFromVerdict = (
  { exercise, grade }: GradingEntry,
  { status, runs, broken, codeError }: ExerciseVerdict,
): Grade => {
  if (status === 'judging') return grade
  if (status === 'unusable') return { ...grade, status, error: codeError }
  if (codeError !== null) return { ...grade, status: 'error', runs, error: codeError }
  const rules = Object.entries(exercise.rules).map(([id, text]) => ({ id, text, broken: broken[id] ?? 0 }))
  return { ...grade, status, passed: status === 'passed', runs, rules }
}
