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

/** A submitted file: its path, and the exercises that it is named after. */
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
   * The files outside the students' folders that may have been meant as solutions, but have the wrong extension or name
   * no exercise.
   */
  readonly unrecognisedFiles: readonly string[]
}

/** The students in a folder, assuming that each subfolder and each top-level solution belongs to one student. */
interface StudentsInFolder extends Pick<Submissions, 'unrecognisedFiles'> {
  readonly students: readonly StudentSolutions[]
  /** Whether a top-level file names no student, as with pay-once.ts. */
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
        name: solution.rest || normalisePersonName(basename(resolve(folder))),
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
    hasAnonymousSolution: topLevelSolutions.some(({ rest }) => rest === ''),
  }
}

const holdsSeveralStudents = ({ students, hasAnonymousSolution }: StudentsInFolder): boolean => {
  // A top-level solution that names no student marks the whole folder, subfolders included, as one person's.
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
 * Works out who submitted which files for the `known` exercises.
 *
 * Normally each subfolder is one student's: ada/pay-once.ts. An unpacked archive, or a folder per class or exercise,
 * adds a level: class-a/ada/pay-once.ts. That layout is assumed if `folder` has no solutions of its own, and
 * `attributeToStudents` finds several students for one exercise in every subfolder. With several classes, students are
 * named CLASS/STUDENT.
 */
export const findSubmissions = (folder: string, known: readonly Exercise[]): Submissions => {
  const parseName = createSolutionFileNameParser(known)
  const solutionsIn = (files: readonly string[], extension = ''): readonly SubmittedFile[] =>
    files.flatMap(file => {
      const name = parseName(file + extension)
      return name === null ? [] : { ...name, file }
    })
  const withMisnamed = (owner: StudentSolutions): StudentSubmission => {
    const others = owner.folders.flatMap(path => filesBelow(path)).filter(file => parseName(file) === null)
    return { ...owner, misnamed: solutionsIn(others.filter(mayBeMisnamedSolution), '.ts') }
  }
  const topLevelSolutions = solutionsIn(filesBelow(folder, 0))
  const folders = foldersIn(folder).map(path => ({ path, files: solutionsIn(filesBelow(path)) }))
  const top = attributeToStudents(folder, [...topLevelSolutions, ...folders.flatMap(({ files }) => files)])
  const subfolders = folders.map(({ path, files }) => ({ path, ...attributeToStudents(path, files) }))
  if (topLevelSolutions.length > 0 || subfolders.length === 0 || !subfolders.every(holdsSeveralStudents))
    return { students: mergeByName(top.students).map(withMisnamed), unrecognisedFiles: top.unrecognisedFiles }
  const students = subfolders.flatMap(({ path, students }) => {
    const subfolderName = basename(path)
    const isClass = subfolders.length > 1 && !known.flatMap(exerciseNamesOf).includes(subfolderName)
    return students.map(student => (isClass ? { ...student, name: `${subfolderName}/${student.name}` } : student))
  })
  return {
    students: mergeByName(students).map(withMisnamed),
    unrecognisedFiles: subfolders.flatMap(({ unrecognisedFiles }) => unrecognisedFiles),
  }
}
