import { chmodSync, statSync } from 'node:fs'
import { TestRunner } from 'vitest'
import { skipWithout } from './platform.ts'

/** Runs `action` while `path` may not be read. Root may read everything, so it becomes another user for that time. */
export const whileUnreadable = async <T>(path: string, action: () => Promise<T>): Promise<T> => {
  skipWithout('POSIX file modes')
  const isRoot = process.getuid?.() === 0
  chmodSync(path, 0)
  try {
    try {
      if (isRoot) process.seteuid?.(65_534)
    } catch {
      TestRunner.getCurrentTest()?.context.skip('it runs as root, and this build of Node cannot become another user')
    }
    try {
      statSync(import.meta.filename)
    } catch {
      TestRunner.getCurrentTest()?.context.skip('it runs as root, and no other user may read this checkout')
    }
    return await action()
  } finally {
    if (isRoot && process.geteuid?.() !== 0) process.seteuid?.(0)
    chmodSync(path, 0o700)
  }
}
