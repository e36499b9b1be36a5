import { existsSync } from 'node:fs'
import { basename, dirname, isAbsolute, relative, resolve } from 'node:path'
import type { Exercise } from '../course/exercises/exercise.ts'
import {
  canonicalFolderPath,
  findEditedSolution,
  findNewerSolutionElsewhere,
} from '../exercise/find-edited-solution.ts'
import { DEFAULT_WORKSPACE_NAME } from '../exercise/judging-setup.ts'
import { learnerSolutionPath } from '../exercise/workspace.ts'
import { readRecentExerciseFolders } from '../progress/exercise-folders.ts'

/** The folder in which an exercise would open, and whether the learner has more recent work on it in another folder. */
export interface ExerciseLocation {
  readonly folder: string
  /**
   * The path of a solution in another folder that the learner edited more recently than any solution in `folder`, or
   * null. The search covers the recently used folders, and `netsplit-exercises` in or above the current folder.
   */
  readonly newerFileElsewhere: string | null
  /** Whether to ask the learner which to use: `folder`, or the more recent solution at `newerFileElsewhere`. */
  readonly needsChoice: boolean
}

interface LocationOptions {
  /** The value of `--dir`, or the folder that the learner has just chosen. */
  readonly chosen: string | undefined
  /** The directory that holds progress and settings, or null if nothing should be saved. */
  readonly configDir: string | null
  /**
   * Whether a learner is at the terminal. False when a shell script or another program runs netsplit, as it cannot be
   * asked which folder to use.
   */
  readonly interactive: boolean
}

/** The nearest folder named `netsplit-exercises`, searching upwards from `folder` itself. */
const findEnclosingExerciseFolder = (folder: string): string | null => {
  if (basename(folder) === DEFAULT_WORKSPACE_NAME) return folder
  return dirname(folder) === folder ? null : findEnclosingExerciseFolder(dirname(folder))
}

/** An absolute path as the learner would type it: relative if it is in or below the current folder. */
const shortPath = (path: string): string => {
  const relativePath = relative('.', path)
  return relativePath.startsWith('..') || isAbsolute(relativePath) ? path : relativePath || '.'
}

/**
 * Decides in which folder an exercise opens, without writing anything. A `chosen` folder always wins. The default is
 * `netsplit-exercises` in the current folder or, for an interactive user, an enclosing folder of that name.
 *
 * The result also says whether another folder has a more recently edited solution, and whether to ask the learner which
 * of the two folders to use.
 */
export const resolveExerciseLocation = (
  exercise: Exercise,
  { chosen, configDir, interactive }: LocationOptions,
): ExerciseLocation => {
  if (chosen !== undefined) return { folder: chosen, newerFileElsewhere: null, needsChoice: false }
  const enclosingFolder = findEnclosingExerciseFolder(resolve())
  // A non-interactive caller, such as a shell script, expects the files below its current folder. So a
  // `netsplit-exercises` folder further up is used only for an interactive user.
  const folder = interactive && enclosingFolder !== null ? shortPath(enclosingFolder) : DEFAULT_WORKSPACE_NAME
  const recentFolders = configDir === null ? [] : readRecentExerciseFolders(configDir)
  const newerFileElsewhere = findNewerSolutionElsewhere(exercise, folder, [
    ...recentFolders,
    DEFAULT_WORKSPACE_NAME,
    ...(enclosingFolder === null ? [] : [enclosingFolder]),
  ])
  if (newerFileElsewhere === null) return { folder, newerFileElsewhere, needsChoice: false }
  // Do not ask which folder to use if `folder` is the most recently used folder and already has this exercise's file.
  // The learner has evidently decided to work there.
  const [lastOpenedFolder] = recentFolders
  const isAlreadyWorkingHere =
    lastOpenedFolder === canonicalFolderPath(folder) && existsSync(learnerSolutionPath(exercise, folder))
  const needsChoice = interactive && !isAlreadyWorkingHere && findEditedSolution(exercise, folder) === null
  return { folder, newerFileElsewhere: shortPath(newerFileElsewhere), needsChoice }
}
