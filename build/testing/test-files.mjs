import { existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path/posix'

/** The suffixes of `vitest.config.ts`, from the kind that takes longest. */
const SLOW_KINDS = ['all', 'alone', 'slow']

/** @type {(folder: string) => string[]} */
export const testsUnder = folder =>
  (existsSync(folder) ? readdirSync(folder, { recursive: true, encoding: 'utf8' }) : [])
    .filter(name => /\.test\.tsx?$/.test(name))
    .map(name => join(folder, name.replaceAll('\\', '/')))

/** @type {(test: string) => string} */
export const kindOf = test => SLOW_KINDS.find(kind => test.includes(`.${kind}.test.`)) ?? 'quick'

/** @type {(test: string) => boolean} */
export const isQuick = test => kindOf(test) === 'quick'

/**
 * Deals the slow files out kind by kind, so that each part gets its share of the longest. Parts count from 1.
 *
 * @type {(part: number, partCount: number) => string[]}
 */
export const slowTestsOfPart = (part, partCount) => {
  const tests = testsUnder('test').sort()
  return SLOW_KINDS.flatMap(kind => tests.filter(test => kindOf(test) === kind)).filter(
    (_, at) => at % partCount === part - 1,
  )
}
