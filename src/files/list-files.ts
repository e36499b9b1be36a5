import { existsSync, lstatSync, readdirSync, statSync } from 'node:fs'
import { extname, join } from 'node:path'

/** The extensions must be in lower case and include the dot. */
export const hasExtension = (path: string, extensions: readonly string[]): boolean =>
  extensions.includes(extname(path).toLowerCase())

/**
 * The sorted names in a folder; empty if it cannot be listed. Hidden names are omitted, because macOS (`._lab.yaml`)
 * and editors (`.#lab.yaml`) put their own files next to the user's.
 */
export const listFolder = (folder: string): readonly string[] => {
  try {
    return readdirSync(folder)
      .filter(name => !name.startsWith('.'))
      .sort()
  } catch {
    return []
  }
}

export const fileNamesIn = (folder: string, extensions: readonly string[]): readonly string[] =>
  listFolder(folder).filter(name => hasExtension(name, extensions))

/** Ignores case, so that Linux behaves like Windows and macOS. */
export const findFile = (folder: string, name: string): string | null => {
  if (existsSync(join(folder, name))) return join(folder, name)
  const found = listFolder(folder).find(entry => entry.toLowerCase() === name.toLowerCase())
  return found === undefined ? null : join(folder, found)
}

export const isFolder = (path: string): boolean => existsSync(path) && statSync(path).isDirectory()

/** Folders that npm, Python and macOS archives add among a user's own files. */
const IGNORED_FOLDERS = ['node_modules', '__MACOSX', '__pycache__', '__pypackages__', 'site-packages']

/** What a Python virtual environment consists of. `python -m venv .` puts it beside the user's files. */
const PART_OF_ENVIRONMENT = /^(?:bin|etc|include|Include|lib|Lib|lib64|man|Scripts|share|pyvenv\.cfg|CACHEDIR\.TAG)$/

const isVirtualEnvironment = (folder: string): boolean => existsSync(join(folder, 'pyvenv.cfg'))

const ownNamesIn = (folder: string): readonly string[] => {
  const names = listFolder(folder).filter(name => !IGNORED_FOLDERS.includes(name))
  return isVirtualEnvironment(folder) ? names.filter(name => !PART_OF_ENVIRONMENT.test(name)) : names
}

const isOnlyEnvironment = (path: string): boolean =>
  existsSync(join(path, 'conda-meta')) || (isVirtualEnvironment(path) && ownNamesIn(path).length === 0)

export const environmentsIn = (folder: string): readonly string[] =>
  ownNamesIn(folder)
    .map(name => join(folder, name))
    .filter(isOnlyEnvironment)

const DEFAULT_SUBFOLDER_DEPTH = 6

const pathsIn = (folder: string): readonly string[] =>
  ownNamesIn(folder)
    .map(name => join(folder, name))
    .filter(path => !isOnlyEnvironment(path))

export const foldersIn = (folder: string): readonly string[] => pathsIn(folder).filter(isFolder)

/** Skips hidden names, `IGNORED_FOLDERS` and Python's environments, and does not follow symbolic links to folders. */
export const filesBelow = (folder: string, depth = DEFAULT_SUBFOLDER_DEPTH): readonly string[] =>
  pathsIn(folder).flatMap(path => {
    if (!isFolder(path)) return path
    return depth === 0 || lstatSync(path).isSymbolicLink() ? [] : filesBelow(path, depth - 1)
  })

const isReadable = (folder: string): boolean => {
  try {
    // The "/." makes this fail for a folder that may be listed but not entered.
    readdirSync(`${folder}/.`)
    return true
  } catch {
    return false
  }
}

/** The folders that `filesBelow` cannot look into, possibly including `folder` itself. */
export const unreadableFolders = (folder: string, depth = DEFAULT_SUBFOLDER_DEPTH): readonly string[] => {
  if (!isReadable(folder)) return [folder]
  const below = depth === 0 ? [] : foldersIn(folder).filter(path => !lstatSync(path).isSymbolicLink())
  return below.flatMap(path => unreadableFolders(path, depth - 1))
}

export const UNREADABLE_FOLDER_MESSAGE = 'cannot be read; check its permissions'
