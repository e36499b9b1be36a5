import { createHash } from 'node:crypto'
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { inject } from 'vitest'
import type { Memoizer } from '../../src/course/loading/memoize.ts'
import { readCourse } from './read-course.ts'

const CACHE = join('node_modules', '.cache', 'netsplit-course')

const hashOf = (value: unknown): string => createHash('sha256').update(JSON.stringify(value)).digest('hex')

/**
 * Reading the course takes seconds, so each part is kept until its text or the code that reads it changes. The progress
 * message names the part, so a new version replaces the old one and the cache does not grow.
 */
const memoize: Memoizer = (key, progressMessage, make) => {
  const file = join(CACHE, `${hashOf(progressMessage)}.json`)
  const version = hashOf([process.version, inject('courseReaderHash'), key])
  const cached = existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : undefined
  if (cached?.version === version) return cached.value
  const json = JSON.stringify({ version, value: make() })
  mkdirSync(CACHE, { recursive: true })
  writeFileSync(`${file}.${process.pid}`, json)
  renameSync(`${file}.${process.pid}`, file)
  return JSON.parse(json).value
}

/** The course that comes with netsplit, read from its sources. */
export const bundledCourse = readCourse('lessons', { memoize })
