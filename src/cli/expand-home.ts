import { existsSync } from 'node:fs'
import { homedir } from 'node:os'
import { sep } from 'node:path'
import type { Io } from './io.ts'

/**
 * A `~` in these options is not the user's home folder: `check --initial` is a value in a history, and `teach --launch`
 * is a command for other people's machines.
 */
const NON_PATH_OPTIONS = ['initial', 'launch']

/** cmd.exe and Windows PowerShell never expand `~`, and other shells do not expand it in `--dir=~/work`. */
export const expandHomeInArguments = <Args extends object>(args: Args, env: Io['env']): Args => {
  const expand = (value: unknown): unknown => {
    if (Array.isArray(value)) return value.map(expand)
    if (typeof value !== 'string' || !/^~($|[/\\])/.test(value) || existsSync(value)) return value
    const home = env.HOME || homedir()
    return value === '~' ? home : `${home}${sep}${value.slice(2)}`
  }
  return Object.fromEntries(
    Object.entries(args).map(([name, value]) => [name, NON_PATH_OPTIONS.includes(name) ? value : expand(value)]),
  ) as Args
}
