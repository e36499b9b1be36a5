import { realpath, rename, rm, stat, writeFile } from 'node:fs/promises'
import { requireRegularFileWithinSize, systemErrorCode } from '../files/read-file.ts'

/**
 * Writes and fsyncs a new file, and removes the file again if the write fails. Throws EEXIST if the file already
 * exists.
 *
 * With `mayReplace`, an existing file is replaced atomically instead, by renaming a temporary file. A device or a
 * folder is never replaced. It causes an UnreadableFileError, which despite its name stands for any file that cannot be
 * used.
 */
export const writeFileDurably = async (path: string, text: string, mayReplace = false): Promise<void> => {
  const target = mayReplace ? await resolveReplaceTarget(path) : path
  const newFile = mayReplace ? `${target}.${process.pid}.tmp` : target
  try {
    await writeFile(newFile, text, { flag: 'wx', mode: 0o600, flush: true })
    if (mayReplace) await rename(newFile, target)
  } catch (error) {
    if (systemErrorCode(error) !== 'EEXIST') await rm(newFile, { force: true })
    throw error
  }
}

/**
 * Resolves symbolic links, so that a link itself is not replaced. Throws UnreadableFileError if the path exists but is
 * not a regular file.
 */
const resolveReplaceTarget = async (path: string): Promise<string> => {
  try {
    requireRegularFileWithinSize(await stat(path), Number.POSITIVE_INFINITY)
    return await realpath(path)
  } catch (error) {
    if (systemErrorCode(error) === 'ENOENT') return path
    throw error
  }
}
