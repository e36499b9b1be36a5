import { createHash } from 'node:crypto'
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Memoizer } from '../../src/course/loading/memoize.ts'
import { readCourse } from './read-course.ts'

/**
 * Reading the course takes seconds, so the test files share the result. Their temporary folder is new for each run of
 * vitest.
 */
const memoize: Memoizer = (key, _progressMessage, make) => {
  const hash = createHash('sha256').update(JSON.stringify(key))
  const file = join(tmpdir(), `${hash.digest('hex')}.json`)
  if (!existsSync(file)) {
    writeFileSync(`${file}.${process.pid}`, JSON.stringify(make()))
    renameSync(`${file}.${process.pid}`, file)
  }
  return JSON.parse(readFileSync(file, 'utf8'))
}

/** The course that comes with netsplit, read from its sources. */
export const bundledCourse = readCourse('lessons', { memoize })
