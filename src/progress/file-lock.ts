import { randomUUID } from 'node:crypto'
import { lstat, mkdir, readdir, rm, rmdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'
import { systemErrorCode } from '../files/read-file.ts'

const RETRY_MS = 10
/** A lock older than this is assumed to be left over from a killed process. */
const STALE_MS = 5_000

/**
 * Runs a short update of a file while holding a lock against other processes. The lock is a folder beside the file,
 * because creating a folder is atomic even on network file systems. A lock older than `STALE_MS` is removed, so that a
 * killed process cannot block the others for ever.
 *
 * The holder puts an owner file with a unique name into the folder. Only an empty folder can be removed, so a process
 * that is late in removing an old lock cannot remove a new lock by mistake.
 */
export const withFileLock = async (path: string, update: () => Promise<void>): Promise<void> => {
  const lock = `${path}.lock`
  const owner = randomUUID()
  while (!(await tryLock(lock, owner))) await delay(RETRY_MS)
  try {
    await update()
  } finally {
    await unlock(lock, [owner])
  }
}

const tryLock = async (lock: string, owner: string): Promise<boolean> => {
  try {
    await mkdir(lock)
  } catch (error) {
    if (systemErrorCode(error) !== 'EEXIST') throw error
    await removeIfStale(lock).catch(ignoreErrors('ENOENT'))
    return false
  }
  let isOnlyOwner = false
  try {
    // Another process may have removed the folder while it was still empty, and may have created its own. Both owner
    // files then land in the same folder, so a process holds the lock only if it finds no other owner.
    await writeFile(join(lock, owner), '')
    isOnlyOwner = (await readdir(lock)).length === 1
  } catch (error) {
    if (systemErrorCode(error) !== 'ENOENT') throw error
  } finally {
    if (!isOnlyOwner) await unlock(lock, [owner])
  }
  return isOnlyOwner
}

const removeIfStale = async (lock: string): Promise<void> => {
  // List the owners before reading the lock's age. In the other order, a new owner could be taken for a stale owner.
  const owners = (await lstat(lock)).isDirectory() ? await readdir(lock) : []
  // Use the absolute difference, because a stale lock is dated in the future if the clock has been set back.
  if (Math.abs(Date.now() - (await lstat(lock)).mtimeMs) > STALE_MS) await unlock(lock, owners)
}

/** The lock's folder stays if it has an owner besides `owners`. */
const unlock = async (lock: string, owners: readonly string[]): Promise<void> => {
  for (const owner of owners) await rm(join(lock, owner), { force: true })
  await rmdir(lock).catch(ignoreErrors('ENOENT', 'ENOTEMPTY'))
}

const ignoreErrors =
  (...codes: readonly string[]) =>
  (error: unknown): void => {
    if (!codes.includes(systemErrorCode(error))) throw error
  }
