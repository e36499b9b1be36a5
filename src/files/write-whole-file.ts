import { closeSync, openSync, rmSync, writeFileSync } from 'node:fs'

/** Removes the file if the write fails, as on a full disk, because what is left would pass for the user's own work. */
export const writeWholeFile = (file: string, text: string, flag: 'w' | 'wx' = 'w'): void => {
  const descriptor = openSync(file, flag)
  try {
    writeFileSync(descriptor, text)
  } catch (error) {
    rmSync(file, { force: true })
    throw error
  } finally {
    closeSync(descriptor)
  }
}
