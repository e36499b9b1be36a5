import { spawnSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { resolve } from 'node:path'
import type { Course } from '../course/loading/load.ts'
import { DEFAULT_SEED } from '../exercise/judge/verdict.ts'
import { runJob } from '../exercise/process/run-job.ts'
import { prepareWorkspace, startAgain } from '../exercise/workspace.ts'
import type { Message } from '../tui/app/message.ts'
import { sanitizeLine } from '../tui/plain.ts'
import type { ExerciseEffect } from '../tui/screen/effect.ts'
import type { Terminal } from '../tui/terminal/open-terminal.ts'
import { EXERCISE_FOLDER, type ExerciseChoice } from './exercise-choice.ts'

/** Runs the user's editor and waits for it. Returns what went wrong, if anything. */
const edit = (file: string, terminal: Terminal): string | null => {
  const editor = process.env.VISUAL || process.env.EDITOR
  if (!editor) return `Open ${file} in any editor. To use this key, set $EDITOR.`
  // The variable may hold arguments, so a shell reads it. The path goes through the environment and needs no escaping.
  const path = process.platform === 'win32' ? '"%NETSPLIT_FILE%"' : '"$NETSPLIT_FILE"'
  const command = `${existsSync(editor) ? `"${editor}"` : editor} ${path}`
  const env = { ...process.env, NETSPLIT_FILE: resolve(file) }
  const { status } = terminal.lend(() => spawnSync(command, { shell: true, stdio: 'inherit', env }))
  return status === 0 ? null : `The editor "${editor}" failed; check $VISUAL and $EDITOR.`
}

const notice = (text: string | null): Message => ({ type: 'noticed', sentence: text && sanitizeLine(text) })

/** Does what the screen of an exercise asks for. Throws an error whose message is for the learner. */
export const performExerciseEffect = async (
  effect: ExerciseEffect,
  course: Course,
  terminal: Terminal,
  choice: ExerciseChoice,
): Promise<Message> => {
  if (effect.type === 'open-exercise') {
    const exercise = course.exercises().find(({ id }) => id === effect.id)
    if (exercise === undefined) throw new Error(`The course has no exercise "${effect.id}".`)
    const { folder = EXERCISE_FOLDER, seed = DEFAULT_SEED, runs = exercise.runs } = choice
    const file = (choice.id === effect.id && choice.file) || prepareWorkspace(exercise, folder)
    return { type: 'exercise-opened', assignment: { exercise, file, seed, runs } }
  }
  const { exercise, file } = effect.assignment
  if (effect.type === 'edit-exercise') return notice(edit(file, terminal))
  if (effect.type === 'reset-exercise') {
    const copy = startAgain(exercise, file)
    return notice(copy && `Your version is kept as ${copy}.`)
  }
  const { text, plan } = effect
  const { replays, slip } = await runJob({ kind: 'replay', exercise, source: { file, text }, plan })
  const [replay] = replays
  return replay === undefined ? notice(slip?.text ?? null) : { type: 'exercise-replayed', text, replay }
}
