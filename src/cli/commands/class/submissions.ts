import { basename, dirname, join, resolve } from 'node:path'
import type { Exercise } from '../../../course/exercises/exercise.ts'
import { DEFAULT_WORKSPACE_NAME } from '../../../exercise/judging-setup.ts'
import { filesBelow, foldersIn } from '../../../files/list-files.ts'
import { normalisePersonName } from '../../workshop/names-from-paths.ts'
import {
  createSolutionFileNameParser,
  exerciseNamesOf,
  mayBeMisnamedSolution,
  type ParsedSolutionFileName,
} from './solution-file-name.ts'

/** A file that a student has handed in, with the parts of its name. `file` is its path. */
export interface SubmittedFile extends ParsedSolutionFileName {
  readonly file: string
}

interface StudentSolutions {
  readonly name: string
  readonly files: readonly SubmittedFile[]
  /** The folders that are named after the student. Empty if only file names identify the student. */
  readonly folders: readonly string[]
}

/** Everything that one student has handed in. */
export interface StudentSubmission extends StudentSolutions {
  /** The student's files that are named after an exercise but have the wrong extension, such as pay-once.ts.txt. */
  readonly misnamed: readonly SubmittedFile[]
}

/** The contents of a folder of handed-in solutions, by student. */
export interface Submissions {
  /** Sorted by name. */
  readonly students: readonly StudentSubmission[]
  /**
   * The files outside the students' folders that may have been meant as solutions, but do not count. Either the
   * extension is wrong (ada-pay-once.docx), or the exercise is missing from the name (ada.ts).
   */
  readonly unrecognisedFiles: readonly string[]
}

/** The students in a folder, assuming that each subfolder and each top-level solution belongs to one student. */
interface StudentsInFolder extends Pick<Submissions, 'unrecognisedFiles'> {
  readonly students: readonly StudentSolutions[]
  /** Whether a top-level solution has no student in its file name: pay-once.ts rather than ada-pay-once.ts. */
  readonly hasAnonymousSolution: boolean
}

/**
 * Attributes the solutions in `folder` to students by their paths:
 * - FOLDER/ada-pay-once.ts and FOLDER/ada/pay-once.ts both belong to "ada";
 * - FOLDER/pay-once.ts belongs to a student named after FOLDER.
 *
 * The subfolder that netsplit itself creates (`DEFAULT_WORKSPACE_NAME`) is not a student's, so its files count
 * as top-level.
 */
const attributeToStudents = (folder: string, submitted: readonly SubmittedFile[]): StudentsInFolder => {
  const submittedBelow = (path: string): readonly SubmittedFile[] =>
    submitted.filter(({ file }) => file.startsWith(join(path, '/')))
  const topLevelFiles = filesBelow(folder, 0)
  const workspace = join(folder, DEFAULT_WORKSPACE_NAME)
  const topLevelSolutions = submitted.filter(({ file }) => topLevelFiles.includes(file) || dirname(file) === workspace)
  const folders = foldersIn(folder).filter(path => path !== workspace)
  return {
    students: [
      ...topLevelSolutions.map(solution => ({
        name: solution.restOfName || normalisePersonName(basename(resolve(folder))),
        files: [solution],
        folders: [],
      })),
      ...folders.map(path => ({
        name: normalisePersonName(basename(path)),
        files: submittedBelow(path),
        folders: [path],
      })),
    ],
    unrecognisedFiles: topLevelFiles.filter(
      file => mayBeMisnamedSolution(file) && !topLevelSolutions.some(solution => solution.file === file),
    ),
    hasAnonymousSolution: topLevelSolutions.some(({ restOfName }) => restOfName === ''),
  }
}

/**
 * Guesses whether a folder holds the work of several students, or of one student who uses subfolders. It assumes
 * several students if the same exercise is solved under two names, as in FOLDER/ada/pay-once.ts and
 * FOLDER/bob/pay-once.ts.
 */
const holdsSeveralStudents = ({ students, hasAnonymousSolution }: StudentsInFolder): boolean => {
  // Treat the whole folder as one student's work if it directly contains a solution that is not named after anybody,
  // such as FOLDER/pay-once.ts.
  if (hasAnonymousSolution) return false
  const solved = mergeByName(students).flatMap(({ files }) => [...new Set(files.flatMap(({ exercises }) => exercises))])
  const haveTwoSolvedTheSameExercise = new Set(solved).size < solved.length
  return haveTwoSolvedTheSameExercise
}

const mergeByName = (students: readonly StudentSolutions[]): readonly StudentSolutions[] =>
  [...new Set(students.map(({ name }) => name))]
    .sort((a, b) => a.localeCompare(b, 'en', { numeric: true }))
    .map(name => {
      const sameName = students.filter(student => student.name === name)
      return {
        name,
        files: sameName.flatMap(({ files }) => files),
        folders: sameName.flatMap(({ folders }) => folders),
      }
    })

/**
 * Works out who submitted which files in `folder`. It recognises two layouts:
 * - Normally, each subfolder or top-level solution is one student's: ada/pay-once.ts or ada-pay-once.ts.
 * - Students may be grouped one level further down, as in an unpacked archive or with a folder for each class:
 *   class-a/ada/pay-once.ts. With several classes, students are named CLASS/STUDENT.
 *
 * The second layout applies only if `folder` has no solutions of its own and every subfolder holds several students.
 */
export const findSubmissions = (folder: string, knownExercises: readonly Exercise[]): Submissions => {
  const parseName = createSolutionFileNameParser(knownExercises)
  const toSubmittedFile = (file: string, name: ParsedSolutionFileName | null): SubmittedFile | [] =>
    name === null ? [] : { ...name, file }
  const solutionsIn = (files: readonly string[]) => files.flatMap(file => toSubmittedFile(file, parseName(file)))
  const withMisnamed = (owner: StudentSolutions): StudentSubmission => {
    const others = owner.folders.flatMap(path => filesBelow(path)).filter(file => parseName(file) === null)
    // The parser accepts only .ts and .js files. Appending .ts lets it find the exercise in pay-once.txt too.
    const misnamed = others
      .filter(mayBeMisnamedSolution)
      .flatMap(file => toSubmittedFile(file, parseName(`${file}.ts`)))
    return { ...owner, misnamed }
  }
  const topLevelSolutions = solutionsIn(filesBelow(folder, 0))
  const solutionsBySubfolder = foldersIn(folder).map(path => ({ path, files: solutionsIn(filesBelow(path)) }))
  const allSolutions = [...topLevelSolutions, ...solutionsBySubfolder.flatMap(({ files }) => files)]
  const ungrouped = attributeToStudents(folder, allSolutions)
  const subfolders = solutionsBySubfolder.map(({ path, files }) => ({ path, ...attributeToStudents(path, files) }))
  const areStudentsGrouped =
    topLevelSolutions.length === 0 && subfolders.length > 0 && subfolders.every(holdsSeveralStudents)
  if (!areStudentsGrouped)
    return {
      students: mergeByName(ungrouped.students).map(withMisnamed),
      unrecognisedFiles: ungrouped.unrecognisedFiles,
    }
  const students = subfolders.flatMap(({ path, students }) => {
    const subfolderName = basename(path)
    const isClass = subfolders.length > 1 && !knownExercises.flatMap(exerciseNamesOf).includes(subfolderName)
    return students.map(student => (isClass ? { ...student, name: `${subfolderName}/${student.name}` } : student))
  })
  return {
    students: mergeByName(students).map(withMisnamed),
    unrecognisedFiles: subfolders.flatMap(({ unrecognisedFiles }) => unrecognisedFiles),
  }
}
