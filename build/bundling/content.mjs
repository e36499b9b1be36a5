import { createRequire } from 'node:module'
import { join, resolve } from 'node:path'
import { setFlagsFromString } from 'node:v8'
import { bundle, bundleInputs } from './bundle.mjs'
import { BUILD_CACHE, fingerprint, makeIfOutdated } from './made-from.mjs'
import { showProgress } from './progress.mjs'
import { reportError } from './report-error.mjs'

/**
 * The compiler runs a lot of code for a few seconds, which is too short for V8's inlining to pay for itself. A heap
 * that grows in larger steps is collected less often.
 */
const V8_FLAGS = '--no-turbo-inlining --semi-space-growth-factor=16 --heap-growing-percent=400'

const PROVER = ['src/engine', 'src/course/authoring/prove-lesson.ts', 'build/bundling/prove-course.ts']

/**
 * Compiles `lessons/` into the folder, unless neither they nor the code that reads and runs them have changed. Where a
 * lesson is wrong it prints the sentence that says so, and the exit code becomes 2; false then.
 */
export const compileContent = async folder => {
  const compiler = join(BUILD_CACHE, 'compile.cjs')
  await makeIfOutdated(compiler, async () => bundleInputs(await bundle('build/bundling/compile-lessons.ts', compiler)))
  try {
    await makeIfOutdated(folder, () => {
      // Not on stdout, where `npm pack` prints the name of the tarball for scripts to read.
      process.stderr.write('Compiling the lessons.\n')
      setFlagsFromString(V8_FLAGS)
      const cache = {
        folder: join(BUILD_CACHE, 'lessons'),
        compiler: fingerprint(compiler) + process.version,
        prover: fingerprint(...PROVER),
      }
      createRequire(import.meta.url)(resolve(compiler)).compileLessons(
        'lessons',
        folder,
        cache,
        showProgress,
        'archive',
      )
      return [compiler, 'lessons', 'archive']
    })
    return true
  } catch (error) {
    // Not rethrown, because Node would print the line that threw, and that line is most of the minified bundle.
    reportError(error)
    return false
  }
}
