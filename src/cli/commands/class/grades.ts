import { extname, sep } from 'node:path'
import type { Exercise } from '../../../course/exercises/exercise.ts'
import type { TextFile } from '../../../course/loading/read-content-file.ts'
import { type CodeErrorInfo, UnusableCodeError } from '../../../exercise/code/code-error.ts'
import type { ExerciseVerdict } from '../../../exercise/judge/verdict.ts'
import { isUntouchedStarter } from '../../../exercise/task-comment.ts'
import { readLearnerSolution, tryReadSolutionText } from '../../../exercise/workspace.ts'
import { UNREADABLE_FOLDER_MESSAGE, unreadableFolders } from '../../../files/list-files.ts'
import type { StudentSubmission, SubmittedFile } from './submissions.ts'

/**
 * One student's result in one exercise. `class grade --format json` prints these, so existing fields must not change.
 */
export interface ExerciseGrade {
  readonly student: string
  readonly exercise: string
  /**
   * - `error`: the code throws or hangs.
   * - `unusable`: the file or its folder cannot be read, or the code does not compile.
   * - `untouched`: the file is still the starter code. `missing`: there is no file.
   * - `unjudged`: the judge has not finished, for example because the instructor pressed ctrl+c.
   */
  readonly status: 'passed' | 'failed' | 'error' | 'unusable' | 'untouched' | 'missing' | 'unjudged'
  readonly passed: boolean
  readonly file: string | null
  /**
   * The student's other files for this exercise, which were not judged. If `file` is null, these are files with the
   * right name but the wrong extension.
   */
  readonly otherFiles: readonly string[]
  readonly runs: number
  /**
   * The exercise's rules. Each entry's `broken` counts the runs that broke the rule. Null unless the status is `passed`
   * or `failed`, because code that did not run cannot be said to keep any rule.
   */
  readonly rules: readonly { readonly id: string; readonly text: string; readonly broken: number }[] | null
  readonly error: CodeErrorInfo | null
}

/** One student and one exercise, whether or not a file was handed in. With `codeToJudge`, `grade` is a placeholder. */
export interface GradingEntry {
  readonly exercise: Exercise
  readonly grade: ExerciseGrade
  readonly codeToJudge?: TextFile
}

const isStarter = (exercise: Exercise, text: string): boolean =>
  isUntouchedStarter(exercise, text) || text.trim() === exercise.files.starter.text.trim()

/** Sorts a student's files so that the likeliest solution comes first. Earlier penalties outrank later ones. */
const rankCandidates = (exercise: Exercise, files: readonly SubmittedFile[]): readonly string[] => {
  const penaltiesOf = ({ file, rest, exercises }: SubmittedFile): readonly number[] => {
    const text = tryReadSolutionText(file)
    const isUnedited = text !== null && (text.trim() === '' || isStarter(exercise, text))
    // pay-once.ts beats pay-once-v2.ts, and a file named after one exercise beats one named after its whole project.
    const hasMoreInName = rest !== ''
    const matchingExerciseCount = exercises.length
    const depth = file.split(sep).length
    const isJavaScript = extname(file).toLowerCase() === '.js'
    return [isUnedited, hasMoreInName, matchingExerciseCount, depth, isJavaScript, file.length].map(Number)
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

/** Chooses and reads a student's file for an exercise, without running it. */
export const prepareForGrading = (
  { name, files, folders, misnamed }: StudentSubmission,
  exercise: Exercise,
): GradingEntry => {
  const isForExercise = ({ exercises }: SubmittedFile): boolean => exercises.includes(exercise)
  const [file = null, ...others] = rankCandidates(exercise, files.filter(isForExercise))
  const otherFiles = file === null ? misnamed.filter(isForExercise).map(submitted => submitted.file) : others
  const entry = (status: ExerciseGrade['status'], error: CodeErrorInfo | null = null): GradingEntry => ({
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
    const codeToJudge = readLearnerSolution(file)
    return isStarter(exercise, codeToJudge.text) ? entry('untouched') : { ...entry('unjudged'), codeToJudge }
  } catch (error) {
    if (error instanceof UnusableCodeError) return entry('unusable', error.codeError)
    throw error
  }
}

/** The solution's grade, given the judge's verdict. It stays `unjudged` if the judge was interrupted. */
export const gradeFromVerdict = (
  { exercise, grade }: GradingEntry,
  { status, runs, broken, codeError }: ExerciseVerdict,
): ExerciseGrade => {
  if (status === 'judging') return grade
  if (status === 'unusable') return { ...grade, status, error: codeError }
  if (codeError !== null) return { ...grade, status: 'error', runs, error: codeError }
  const rules = Object.entries(exercise.rules).map(([id, text]) => ({ id, text, broken: broken[id] ?? 0 }))
  return { ...grade, status, passed: status === 'passed', runs, rules }
}
