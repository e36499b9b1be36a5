import { existsSync } from 'node:fs'
import { isLabFile } from '../course/loading/load.ts'
import { suggestion } from '../kernel/suggestion.ts'
import { sanitizeLine } from '../tui/plain.ts'
import type { Actions, RunRequest } from './actions.ts'
import { isRunCode } from './lab-rows.ts'
import { quoted, quotedPath, UsageError } from './usage-error.ts'

/** The nearest name where one is near; otherwise the command that lists them. */
export const requireKnown = (noun: string, name: string, known: readonly string[], listing: string): void => {
  if (known.includes(name)) return
  const shortened = known.find(candidate => candidate.split('/')[1] === name)
  const near = shortened === undefined ? suggestion(name, known) : `did you mean "${shortened}"?`
  const advice = near.startsWith('did you mean') ? near : `"${listing}" shows what there is`
  throw new UsageError(`there is no ${noun} ${quoted(name)}; ${sanitizeLine(advice)}`)
}

/** Throws unless the name is a track, a lesson, or a path where lessons may be. */
export const requireLessons = async (noun: string, name: string, actions: Actions): Promise<void> => {
  if (existsSync(name)) return
  if (/\.(md|ya?ml)$/i.test(name)) throw new UsageError(`there is no file ${quotedPath(name)}; check the path`)
  const known = (await actions.tracks()).flatMap(track => [...track.lessons.map(({ id }) => id), track.id])
  requireKnown(noun, name, known, 'netsplit list')
}

/** The run that the words of a command ask for. Throws for a lab that is not there. */
export const runRequest = async (
  { what, seed, settings, commands }: Omit<Extract<RunRequest, { kind: 'lab' }>, 'kind' | 'lab'> & { what: string },
  actions: Actions,
): Promise<RunRequest> => {
  if (isRunCode(what)) {
    if (seed !== null || settings !== null || commands !== null)
      throw new UsageError('a run code has its own seed, knobs and commands; leave --seed, --set and --do away')
    return { kind: 'code', code: what }
  }
  if (!isLabFile(what))
    requireKnown(
      'lab',
      what,
      (await actions.labs()).map(lab => lab.name),
      'netsplit lab --list',
    )
  return { kind: 'lab', lab: what, seed, settings, commands }
}
