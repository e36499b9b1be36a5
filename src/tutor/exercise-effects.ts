import { existsSync } from 'node:fs'
import type { Exercise } from '../course/exercises/exercise.ts'
import type { Course } from '../course/loading/load.ts'
import { canonicalFolderPath } from '../exercise/find-edited-solution.ts'
import { DEFAULT_JUDGE_SEED } from '../exercise/judge/verdict.ts'
import { runJudgeJob } from '../exercise/process/run-job.ts'
import { hasOutdatedInstructions, isUntouchedStarter } from '../exercise/task-comment.ts'
import {
  ignoredJsFileNotice,
  learnerSolutionPath,
  prepareWorkspace,
  resetToStarter,
  tryReadSolutionText,
} from '../exercise/workspace.ts'
import { recordRecentExerciseFolders } from '../progress/exercise-folders.ts'
import type { AppMessage } from '../tui/app/app-message.ts'
import { sanitizeLine } from '../tui/sanitize.ts'
import type { ExerciseEffect } from '../tui/screen/effect.ts'
import type { Terminal } from '../tui/terminal/open-terminal.ts'
import { openEditor } from './editor/open-editor.ts'
import type { ExerciseLaunchOptions } from './exercise-launch-options.ts'
import { resolveExerciseLocation } from './exercise-location.ts'

export interface ExerciseEffectContext {
  readonly terminal: Terminal
  readonly options: ExerciseLaunchOptions
  /** Null if nothing should be saved. */
  readonly configDir: string | null
  /** For messages after the effect has returned, for example when an editor fails later. */
  readonly send: (message: AppMessage) => void
}

const notice = (text: string | null): AppMessage => ({ type: 'notice', sentence: text && sanitizeLine(text) })

/** The task was copied into the header comment of the learner's `file`, and may have changed since. */
const changedTaskNotice = (exercise: Exercise, file: string): string | null => {
  const text = tryReadSolutionText(file) ?? ''
  if (!hasOutdatedInstructions(exercise, text)) return null
  // Suggest a reset only for an unedited file, because it would replace the learner's work.
  const remedy = isUntouchedStarter(exercise, text) ? 'Press ! twice to update it.' : 'Press r to read it.'
  return `The task has changed since your file was written. ${remedy}`
}

const openExercise = async (
  exercise: Exercise,
  pickedFolder: string | undefined,
  context: ExerciseEffectContext,
): Promise<AppMessage> => {
  const { id, title } = exercise
  const { options, configDir } = context
  const { seed = DEFAULT_JUDGE_SEED, runs = exercise.runs } = options
  const openedMessage = (file: string, ...notices: readonly (string | null)[]): AppMessage => ({
    type: 'exercise-opened',
    judgingSetup: { exercise, file, seed, runs },
    hasExplicitPath: options.id === id && file === options.file,
    notice: sanitizeLine([changedTaskNotice(exercise, file), ...notices].filter(Boolean).join(' ')),
  })
  if (
    options.file &&
    [exercise, ...exercise.earlierExercisesInProject].some(projectStage => projectStage.id === options.id)
  )
    return openedMessage(options.file)
  const chosen = pickedFolder ?? options.folder
  const {
    folder,
    newerFileElsewhere: existingPath,
    needsChoice,
  } = resolveExerciseLocation(exercise, { chosen, configDir, interactive: true })
  if (needsChoice && existingPath !== null)
    return {
      type: 'existing-solution-found',
      state: { id, title, existingPath, freshPath: learnerSolutionPath(exercise, folder) },
    }
  const file = prepareWorkspace(exercise, folder)
  if (configDir !== null) await recordRecentExerciseFolders(configDir, [canonicalFolderPath(folder)])
  return openedMessage(file, ignoredJsFileNotice(file), existingPath && `You last worked on this in ${existingPath}.`)
}

/** The text of any error thrown here is meant for the learner. */
export const performExerciseEffect = async (
  effect: ExerciseEffect,
  course: Course,
  context: ExerciseEffectContext,
): Promise<AppMessage> => {
  if (effect.type === 'open-exercise') {
    const exercise = course.exercises().find(({ id }) => id === effect.id)
    if (exercise === undefined) throw new Error(`The course has no exercise "${effect.id}".`)
    if (effect.existingPath !== undefined && !existsSync(effect.existingPath))
      return notice(
        `Your file ${effect.existingPath} is no longer there. Put it back, or open the exercise to start again.`,
      )
    return openExercise(exercise, effect.folder, context)
  }
  const { exercise, file } = effect.judgingSetup
  if (effect.type === 'edit-exercise')
    return notice(await openEditor(file, context.terminal, failure => context.send(notice(failure))))
  if (effect.type === 'reset-exercise') {
    const copy = resetToStarter(exercise, file)
    return notice(copy && `Your version is kept as ${copy}.`)
  }
  const { text, scenario } = effect
  const { replays, codeError } = await runJudgeJob({ kind: 'replay', exercise, source: { file, text }, scenario })
  const [replay] = replays
  return replay === undefined ? notice(codeError?.text ?? null) : { type: 'exercise-replayed', text, replay }
}
