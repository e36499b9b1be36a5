import { existsSync } from 'node:fs'

/** Splits `fallacies:1-3` into `fallacies` and `1-3`. The name of an existing file is never split. */
export const splitOffSelectionSuffix = (argument: string): { readonly base: string; readonly selection?: string } => {
  const [, base, selection] = /^(.+):(\d[\w.-]*)$/.exec(argument) ?? []
  return base === undefined || selection === undefined || existsSync(argument)
    ? { base: argument }
    : { base, selection }
}
