import { existsSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { fileNamesIn, isFolder, listFolder } from './list-files.ts'

/**
 * Expands a folder or a glob pattern to a sorted list of files; null if the path is neither. A folder expands to its
 * files with these extensions. Patterns (`*` and `?`) are expanded here because cmd.exe and PowerShell leave that to
 * the program.
 */
export const expandFolderOrGlob = (path: string, extensions: readonly string[]): readonly string[] | null => {
  if (!isFolder(path) && !isGlobPattern(path)) return null
  return matchesOf(path)
    .flatMap(match => (isFolder(match) ? fileNamesIn(match, extensions).map(name => join(match, name)) : match))
    .filter(file => !isFolder(file))
}

export const isGlobPattern = (path: string): boolean => /[*?]/.test(path) && !existsSync(path)

const matchesOf = (path: string): readonly string[] => {
  if (!isGlobPattern(path) || dirname(path) === path) return existsSync(path) ? [path] : []
  const pattern = patternOf(basename(path))
  return matchesOf(dirname(path)).flatMap(folder =>
    listFolder(folder).flatMap(name => (pattern.test(name.normalize()) ? join(folder, name) : [])),
  )
}

/** Ignores case, as Windows does. */
const patternOf = (name: string): RegExp => {
  const escaped = name.normalize().replace(/[\\^$.+()[\]{}|]/g, '\\$&')
  return new RegExp(`^${escaped.replaceAll('?', '.').replace(/\*+/g, '.*')}$`, 'iu')
}
