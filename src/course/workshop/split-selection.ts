import { existsSync } from 'node:fs'

/**
 * Splits a command-line argument such as `fallacies:1-3` into the `base` (`fallacies`) and the `selection` (`1-3`,
 * meaning lessons 1 to 3). A selection always starts with a lesson number.
 *
 * If the argument has no selection, or is the name of an existing file, the whole argument is returned as `base`.
 */
export const splitOffSelectionSuffix = (argument: string): { readonly base: string; readonly selection?: string } => {
  const [, base, selection] = /^(.+):(\d[\w.-]*)$/.exec(argument) ?? []
  return base === undefined || selection === undefined || existsSync(argument)
    ? { base: argument }
    : { base, selection }
}
