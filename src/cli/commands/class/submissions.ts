import { basename, dirname, join, resolve } from 'node:path'
import type { Exercise } from '../../../course/exercises/exercise.ts'
import { EXERCISE_FOLDER } from '../../../exercise/judging-setup.ts'
import { filesBelow, foldersIn } from '../../../files/list-files.ts'
import { normaliseStudentName } from '../../workshop/names-from-paths.ts'
import { createFileNameParser, exerciseNamesOf, mayBeMisnamedSolution, type ParsedFileName } from './solution-name.ts'

/** A submitted file: its path, and the exercises that it is named after. */
export interface SubmittedFile extends ParsedFileName {
  readonly file: string
}

interface Submitter {
  readonly name: string
  /** The student's solutions. Empty if the student's folder has none. */
  readonly files: readonly SubmittedFile[]
  /**
   * The folders that are named after the student. Empty if the student has no folder and is named only in file names.
   */
  readonly folders: readonly string[]
}

/** One student, with the files that they submitted. */
export interface Student extends Submitter {
  /** The student's files that are named after an exercise but have the wrong extension, such as pay-once.ts.txt. */
  readonly misnamed: readonly SubmittedFile[]
}

/** The contents of a folder of handed-in solutions, by student. */
export interface Submissions {
  /** Sorted by name. */
  readonly students: readonly Student[]
  /**
   * Files that may have been meant as solutions, but are neither in a student's folder nor .ts or .js files named after
   * an exercise.
   */
  readonly unrecognisedFiles: readonly string[]
}

/**
 * The result of treating a folder as a group's, in which each subfolder and each top-level solution belongs to a
 * student.
 */
interface FolderAttribution extends Pick<Submissions, 'unrecognisedFiles'> {
  readonly students: readonly Submitter[]
  /**
   * Whether a top-level solution has no student in its file name, as in pay-once.ts. That suggests that the whole
   * folder belongs to one student.
   */
  readonly hasAnonymousSolution: boolean
}

/**
 * Attributes the solutions in `folder` to students by their paths:
 * - FOLDER/ada-pay-once.ts and FOLDER/ada/pay-once.ts both belong to "ada";
 * - FOLDER/pay-once.ts belongs to a student named after FOLDER.
 *
 * The subfolder that netsplit itself creates (`EXERCISE_FOLDER`) is not a student's, so its files count as top-level.
 */
const attributeToStudents = (folder: string, submitted: readonly SubmittedFile[]): FolderAttribution => {
  const submittedBelow = (path: string): readonly SubmittedFile[] =>
    submitted.filter(({ file }) => file.startsWith(join(path, '/')))
  const topLevelFiles = filesBelow(folder, 0)
  const workspace = join(folder, EXERCISE_FOLDER)
  const topLevelSolutions = submitted.filter(({ file }) => topLevelFiles.includes(file) || dirname(file) === workspace)
  const folders = foldersIn(folder).filter(path => path !== workspace)
  return {
    students: [
      ...topLevelSolutions.map(solution => ({
        name: solution.rest || normaliseStudentName(basename(resolve(folder))),
        files: [solution],
        folders: [],
      })),
      ...folders.map(path => ({
        name: normaliseStudentName(basename(path)),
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

/**
 * Whether the folder holds the work of a group rather than of one student. The sign of a group is that several students
 * have solved the same exercise.
 */
const isGroup = ({ students, hasAnonymousSolution }: FolderAttribution): boolean => {
  const solved = mergeByName(students).flatMap(({ files }) => [...new Set(files.flatMap(({ exercises }) => exercises))])
  return !hasAnonymousSolution && new Set(solved).size < solved.length
}

const mergeByName = (students: readonly Submitter[]): readonly Submitter[] =>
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
 * Works out who submitted which files for the `known` exercises. If `folder` has no solutions of its own and every
 * subfolder holds a group, the students are looked for one level down. That happens after unpacking an archive, or with
 * one folder per class. With several classes, students are named CLASS/STUDENT.
 */
export const findSubmissions = (folder: string, known: readonly Exercise[]): Submissions => {
  const readName = createFileNameParser(known)
  const solutionsIn = (files: readonly string[], extension = ''): readonly SubmittedFile[] =>
    files.flatMap(file => {
      const name = readName(file + extension)
      return name === null ? [] : { ...name, file }
    })
  const withMisnamed = (owner: Submitter): Student => {
    const others = owner.folders.flatMap(path => filesBelow(path)).filter(file => readName(file) === null)
    return { ...owner, misnamed: solutionsIn(others.filter(mayBeMisnamedSolution), '.ts') }
  }
  const topLevelSolutions = solutionsIn(filesBelow(folder, 0))
  const folders = foldersIn(folder).map(path => ({ path, files: solutionsIn(filesBelow(path)) }))
  const top = attributeToStudents(folder, [...topLevelSolutions, ...folders.flatMap(({ files }) => files)])
  const groups = folders.map(({ path, files }) => ({ path, ...attributeToStudents(path, files) }))
  if (topLevelSolutions.length > 0 || groups.length === 0 || !groups.every(isGroup))
    return { students: mergeByName(top.students).map(withMisnamed), unrecognisedFiles: top.unrecognisedFiles }
  const students = groups.flatMap(({ path, students }) => {
    const group = basename(path)
    const isClass = groups.length > 1 && !known.flatMap(exerciseNamesOf).includes(group)
    return students.map(student => (isClass ? { ...student, name: `${group}/${student.name}` } : student))
  })
  return {
    students: mergeByName(students).map(withMisnamed),
    unrecognisedFiles: groups.flatMap(({ unrecognisedFiles }) => unrecognisedFiles),
  }
}
