import { lstat, mkdir, rmdir } from 'node:fs/promises'
import { setTimeout as delay } from 'node:timers/promises'
import { systemErrorCode } from '../files/read-file.ts'

const RETRY_MS = 10
/** A lock older than this is assumed to be left over from a killed process. */
const STALE_MS = 5_000

/**
 * Runs a short update of a file while holding a lock against other processes. The lock is a folder beside the file,
 * because creating a folder is atomic even on network file systems. A lock older than `STALE_MS` is removed, so that a
 * killed process cannot block the others for ever.
 */
export const withFileLock = async (path: string, update: () => Promise<void>): Promise<void> => {
  const lock = `${path}.lock`
  while (!(await tryLock(lock))) await delay(RETRY_MS)
  try {
    await update()
  } finally {
    await rmdir(lock).catch(ignoreMissing)
  }
}

const tryLock = async (lock: string): Promise<boolean> => {
  try {
    await mkdir(lock)
    return true
  } catch (error) {
    if (systemErrorCode(error) !== 'EEXIST') throw error
  }
  await removeIfStale(lock).catch(ignoreMissing)
  return false
}

const removeIfStale = async (lock: string): Promise<void> => {
  // Use the absolute difference, because a stale lock is dated in the future if the clock has been set back.
  if (Math.abs(Date.now() - (await lstat(lock)).mtimeMs) > STALE_MS) await rmdir(lock)
}

const ignoreMissing = (error: unknown): void => {
  if (systemErrorCode(error) !== 'ENOENT') throw error
}
