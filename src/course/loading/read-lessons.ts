import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { createInMemoryMemoizer, type Memoizer } from '../../engine/kernel/memoize.ts'
import { createLabEvaluator } from '../../engine/lab/tasks/lab-evaluator.ts'
import { readCache, writeCache } from '../../files/cache.ts'
import type { Course } from '../catalogue/course-content.ts'
import { loadCourseFolder } from './load-course-folder.ts'

/** A typical entry holds a parsed lesson, which takes about 30 kB. */
const MAX_CACHE_ENTRIES = 500

const hashOf = (text: string | Buffer): string => createHash('sha256').update(text).digest('hex')

/** The key includes a hash of the running bundle, so another build never reuses a result. */
export const createDiskMemoizer = (onProgress: (text: string) => void): Memoizer => {
  const bundleHash = hashOf(readFileSync(fileURLToPath(import.meta.url)))
  // A lesson may quote several figures of one simulation. Cache in memory too, so that the simulation runs only once
  // even if the disk cache is off.
  const inMemory = createInMemoryMemoizer()
  return <T>(key: readonly string[], progressMessage: string, compute: () => T): T =>
    inMemory(key, progressMessage, () => {
      const file = `lesson-${hashOf(JSON.stringify([bundleHash, ...key]))}.json`
      const cached = readCache(file)
      if (cached !== undefined) return JSON.parse(cached.toString()) as T
      onProgress(`${progressMessage}. The next start is faster.`)
      const result = compute()
      writeCache(file, () => Buffer.from(JSON.stringify(result)), MAX_CACHE_ENTRIES)
      return result
    })
}

/**
 * Can be slow, because the numbers that pages and charts quote are measured by simulation. `setStatusLine` gets a
 * message before each slow step, and '' at the end. Throws ContentError at the first error.
 */
export const readUserCourse = (
  folder: string,
  bundled: Course,
  setStatusLine: (text: string) => void = () => {},
): Course => {
  try {
    const memoize = createDiskMemoizer(setStatusLine)
    return loadCourseFolder(folder, createLabEvaluator(memoize), { bundled, memoize })
  } finally {
    setStatusLine('')
  }
}
