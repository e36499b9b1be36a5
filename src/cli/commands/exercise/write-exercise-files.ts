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

/**
 * Writes the files for `netsplit exercise ID` and, without a terminal, prints where they are. `chosenFolder` is the
 * value of `--dir`. Call it before the tutor opens, so that an unwritable folder ends the command with a ContentError.
 *
 * Nothing is written if the tutor first has to ask whether to continue the learner's work in another folder.
 */
export const writeExerciseFiles = async (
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
  // If `folder` heads the list of recent folders, `resolveExerciseLocation` takes it as the learner's choice and stops
  // asking about `newerFileElsewhere`. Nobody has chosen here, so list the other folder first.
  await recordRecentExerciseFolders(
    configDir,
    [...(newerFileElsewhere === null ? [] : [dirname(newerFileElsewhere)]), folder].map(canonicalFolderPath),
  )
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
