import { realpath, rename, rm, stat, writeFile } from 'node:fs/promises'
import { errorCode, requireFile } from '../files/read-file.ts'

/**
 * Writes a file whole or not at all. A name that is taken is refused with EEXIST, unless the file may be replaced: then
 * the old one stays until the new one is on disk. Devices and folders are never replaced (UnreadableFile).
 */
export const writeWhole = async (path: string, text: string, mayReplace = false): Promise<void> => {
  const target = mayReplace ? await replaceable(path) : path
  const fresh = mayReplace ? `${target}.${process.pid}.tmp` : target
  try {
    await writeFile(fresh, text, { flag: 'wx', mode: 0o600, flush: true })
    if (mayReplace) await rename(fresh, target)
  } catch (error) {
    if (errorCode(error) !== 'EEXIST') await rm(fresh, { force: true })
    throw error
  }
}

/** The file itself, where the path is a symbolic link. */
const replaceable = async (path: string): Promise<string> => {
  try {
    requireFile(await stat(path), Number.POSITIVE_INFINITY)
    return await realpath(path)
  } catch (error) {
    if (errorCode(error) === 'ENOENT') return path
    throw error
  }
}
