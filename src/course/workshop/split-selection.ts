import { existsSync } from 'node:fs'

/**
 * Splits a command-line argument such as `fallacies:1-3` into a base (a track, lesson or file path) and a selection of
 * lessons and pages (see `formatWorkshopSelection`). The argument is left whole if no digit follows the colon, or if a
 * file has that exact name.
 */
export const splitOffSelectionSuffix = (argument: string): { readonly base: string; readonly selection?: string } => {
  const [, base, selection] = /^(.+):(\d[\w.-]*)$/.exec(argument) ?? []
  return base === undefined || selection === undefined || existsSync(argument)
    ? { base: argument }
    : { base, selection }
}
