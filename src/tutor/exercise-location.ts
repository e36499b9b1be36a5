import { existsSync } from 'node:fs'
import { basename, dirname, isAbsolute, relative, resolve } from 'node:path'
import type { Exercise } from '../course/exercises/exercise.ts'
import {
  canonicalFolderPath,
  findEditedSolution,
  findNewerSolutionElsewhere,
} from '../exercise/find-edited-solution.ts'
import { EXERCISE_FOLDER } from '../exercise/judging-setup.ts'
import { solutionFile } from '../exercise/workspace.ts'
import { readRecentExerciseFolders } from '../progress/exercise-folders.ts'

/** Where an exercise's files go, and whether the learner has newer work somewhere else. */
export interface ExerciseLocation {
  readonly folder: string
  /**
   * The path of the learner's file for this exercise in another folder, if it was saved more recently than any work in
   * `folder`.
   */
  readonly newerFileElsewhere: string | null
  /**
   * Whether to ask the learner, before anything is written, if they want to start in `folder` or continue
   * `newerFileElsewhere`. They are not asked if `folder` has work of theirs, or if they have already chosen that
   * folder.
   */
  readonly needsChoice: boolean
}

interface LocationOptions {
  /** The value of `--dir`, or the folder that the learner has just chosen. */
  readonly chosen: string | undefined
  /** The directory that holds progress and settings, or null if nothing should be saved. */
  readonly configDir: string | null
  /**
   * Whether a learner is at the terminal. False for a script, which cannot be asked which folder to use, and expects
   * the files below its current folder.
   */
  readonly interactive: boolean
}

/** The nearest folder named `netsplit-exercises`, searching upwards from `folder` itself. */
const findEnclosingWorkspace = (folder: string): string | null => {
  if (basename(folder) === EXERCISE_FOLDER) return folder
  return dirname(folder) === folder ? null : findEnclosingWorkspace(dirname(folder))
}

/** An absolute path as the learner would type it: relative if it is in or below the current folder. */
const shortPath = (path: string): string => {
  const relativePath = relative('.', path)
  return relativePath.startsWith('..') || isAbsolute(relativePath) ? path : relativePath || '.'
}

/**
 * Decides in which folder an exercise opens, without writing anything. The first of these that applies is used:
 *
 * 1. the `chosen` folder
 * 2. if `interactive`, a folder named `netsplit-exercises` that the learner is already inside
 * 3. `netsplit-exercises` in the current folder
 */
export const resolveExerciseLocation = (
  exercise: Exercise,
  { chosen, configDir, interactive }: LocationOptions,
): ExerciseLocation => {
  if (chosen !== undefined) return { folder: chosen, newerFileElsewhere: null, needsChoice: false }
  const enclosing = findEnclosingWorkspace(resolve())
  // A script that runs netsplit expects the files below its current folder, so only a learner gets the enclosing one.
  const folder = interactive && enclosing !== null ? shortPath(enclosing) : EXERCISE_FOLDER
  const recentFolders = configDir === null ? [] : readRecentExerciseFolders(configDir)
  const newerFileElsewhere = findNewerSolutionElsewhere(exercise, folder, [
    ...recentFolders,
    EXERCISE_FOLDER,
    ...(enclosing === null ? [] : [enclosing]),
  ])
  if (newerFileElsewhere === null) return { folder, newerFileElsewhere, needsChoice: false }
  const hasChosenHere = recentFolders[0] === canonicalFolderPath(folder) && existsSync(solutionFile(exercise, folder))
  const needsChoice = interactive && !hasChosenHere && findEditedSolution(exercise, folder) === null
  return { folder, newerFileElsewhere: shortPath(newerFileElsewhere), needsChoice }
}
