import { mkdirSync, mkdtempSync, realpathSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { TestProject } from 'vitest/node'
import { fingerprint } from '../../build/made-from.mjs'
import { environmentIn } from './environment.ts'
import { npmSettings } from './npm-settings.ts'

declare module 'vitest' {
  interface ProvidedContext {
    courseReaderHash: string
  }
}

/** All code that can affect how a course is read: `src/course` and the layers that it may import. */
const COURSE_READER = [
  ...['kernel', 'sim', 'protocols', 'check', 'lab', 'player', 'files', 'course'].map(layer => `src/${layer}`),
  'test/support/read-course.ts',
  'build/bundle.mjs',
  'build/patches.mjs',
  'package-lock.json',
]

/**
 * Runs once, before vitest starts the processes that run the tests: they inherit this environment and not the caller's.
 * What the tests write, temporary files included, lies in one folder, which is removed at the end.
 */
export default (project: TestProject): (() => void) => {
  project.provide('npm', npmSettings())
  project.provide('courseReaderHash', fingerprint(...COURSE_READER))
  // On macOS the temporary folder lies behind a symbolic link, and a program sees its working directory resolved.
  // On Windows its path may have a short name such as RUNNER~1, which only the native function expands.
  const home = mkdtempSync(join(realpathSync.native(tmpdir()), 'netsplit-tests-'))
  const temporary = join(home, 'tmp')
  mkdirSync(temporary)
  const env = environmentIn(home, { TMPDIR: temporary, TEMP: temporary })
  for (const name of Object.keys(process.env)) delete process.env[name]
  Object.assign(process.env, env)
  return () => rmSync(home, { recursive: true, force: true, maxRetries: 3 })
}
