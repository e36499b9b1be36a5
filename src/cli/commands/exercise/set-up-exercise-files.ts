import { dirname } from 'node:path'
import type { Exercise } from '../../../course/exercises/exercise.ts'
import { canonicalFolderPath } from '../../../exercise/find-edited-solution.ts'
import { hasOutdatedInstructions } from '../../../exercise/task-comment.ts'
import { ignoredJsFileNotice, prepareWorkspace, tryReadSolutionText } from '../../../exercise/workspace.ts'
import { configDirectory } from '../../../progress/config-directory.ts'
import { recordRecentExerciseFolders } from '../../../progress/exercise-folders.ts'
import { resolveExerciseLocation } from '../../../tutor/exercise-location.ts'
import type { CommandContext } from '../../context.ts'
import { shellQuote } from '../../shell-quote.ts'

/** Prints where the exercise's `file` is and how to judge it, and warns if it may not be the file to work on. */
const printFileLocation = (
  exercise: Exercise,
  file: string,
  newerFileElsewhere: string | null,
  context: CommandContext,
): void => {
  const path = shellQuote(file)
  const lessons = context.courseFolder === null ? '' : ` --lessons ${shellQuote(context.courseFolder)}`
  context.stdout.write(
    `The task and the code are in ${path}. To judge it:\n  netsplit exercise ${exercise.id} --check ${path}${lessons}\n`,
  )
  if (newerFileElsewhere !== null)
    context.warn(
      `you last worked on this in ${newerFileElsewhere}; to continue there, add --dir ${shellQuote(dirname(newerFileElsewhere))}`,
    )
  if (hasOutdatedInstructions(exercise, tryReadSolutionText(file) ?? ''))
    context.warn(`the task has changed since ${file} was written; to read it, get a new starter with --dir FOLDER`)
  const twin = ignoredJsFileNotice(file)
  if (twin !== null) context.warn(twin)
}

/**
 * Sets up the learner's files for `netsplit exercise ID`. `chosenFolder` is the value of `--dir`.
 * - On a terminal, it only writes the files. If the learner has newer work in another folder, it may leave even that to
 *   the tutor, which first asks which folder to use.
 * - Without a terminal, no tutor follows. So it also remembers the folder as recently used, and prints where the files
 *   are.
 *
 * Call it before the tutor opens, so that an unwritable folder ends the command with a ContentError.
 */
export const setUpExerciseFiles = async (
  exercise: Exercise,
  chosenFolder: string | undefined,
  context: CommandContext,
): Promise<void> => {
  const { interactive } = context
  const configDir = configDirectory(context.env)
  const { folder, newerFileElsewhere, needsChoice } = resolveExerciseLocation(exercise, {
    chosen: chosenFolder,
    configDir,
    interactive,
  })
  if (needsChoice) return
  const file = prepareWorkspace(exercise, folder)
  if (interactive) return
  // Without a terminal, `folder` is used without asking, even if the learner has newer work elsewhere. The tutor should
  // still ask next time, but it does not if `folder` is the most recent one. So the other folder is listed first.
  const recentFolders = newerFileElsewhere === null ? [folder] : [dirname(newerFileElsewhere), folder]
  await recordRecentExerciseFolders(configDir, recentFolders.map(canonicalFolderPath))
  printFileLocation(exercise, file, newerFileElsewhere, context)
}
