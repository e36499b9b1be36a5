import { existsSync } from 'node:fs'
import { mkdir, rm } from 'node:fs/promises'
import { isAbsolute, join } from 'node:path'
import type { LockOptions } from 'proper-lockfile'
import { parseJsonWithComments } from '../../files/json-with-comments.ts'
import { decodeTextOrThrow, readUserFile, UnreadableFileError } from '../../files/read-file.ts'
import { writeFileDurably } from './write-file-durably.ts'

const MAX_FOLDERS = 20
const MAX_BYTES = 2 ** 20

/** Kept out of the journal, which people export, because paths belong to one machine and often contain a name. */
const pathOf = (configFolder: string): string => join(configFolder, 'exercise-folders.json')

/** Most recent first. A list that cannot be read counts as empty. */
export const readRecentExerciseFolders = (configFolder: string): readonly string[] => {
  try {
    const list = parseJsonWithComments(
      decodeTextOrThrow(readUserFile(pathOf(configFolder), MAX_BYTES) ?? Buffer.alloc(0)),
    )
    return Array.isArray(list) ? list.filter(folder => typeof folder === 'string' && isAbsolute(folder)) : []
  } catch (error) {
    if (error instanceof UnreadableFileError) return []
    throw error
  }
}

/** A lock that is `stale` ms old was left by a killed process. The retries outlast it. */
const LOCK_OPTIONS: LockOptions = {
  realpath: false,
  stale: 2000,
  retries: { retries: 100, minTimeout: 10, maxTimeout: 50 },
  // By default a lost lock ends the program. At worst, it costs the list one folder.
  onCompromised: () => {},
}

/** `openedFolders` are absolute paths. Never rejects, because exercises work without the list. */
export const recordRecentExerciseFolders = async (
  configFolder: string,
  openedFolders: readonly string[],
): Promise<void> => {
  const { lock } = await import('proper-lockfile')
  await mkdir(configFolder, { recursive: true, mode: 0o700 })
    .then(() => lock(join(configFolder, 'exercise-folders'), LOCK_OPTIONS))
    .then(release => prepend(configFolder, openedFolders).finally(release))
    .catch(() => {})
}

const prepend = async (configFolder: string, openedFolders: readonly string[]): Promise<void> => {
  const known = readRecentExerciseFolders(configFolder)
  if (openedFolders.every((folder, index) => folder === known[index])) return
  const all = [...new Set([...openedFolders, ...known])]
  // A missing folder may just be on an unplugged drive, so forget missing folders only when the list is full.
  const kept = all.length > MAX_FOLDERS ? all.filter(existsSync).slice(0, MAX_FOLDERS) : all
  await writeFileDurably(pathOf(configFolder), `${JSON.stringify(kept, null, 2)}\n`, true)
}

export const clearRecentExerciseFolders = (configFolder: string): Promise<void> =>
  rm(pathOf(configFolder), { force: true }).catch(() => {})
