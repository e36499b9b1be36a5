import { defineConfig, type TestUserConfig } from 'vitest/config'
import { bundledSources } from './test/support/bundled-sources.ts'

const plugins = [bundledSources()]

// `npm test` runs the test files that have none of these suffixes, and `npm run test:slow` those that have one but `.all`.

/** These cost too much for `npm run test:slow`, so they are left to `npm run test:all`. */
const ALL = ['test/**/*.all.test.{ts,tsx}']

/** These do one thing a million times. V8 makes that much faster in a process that has done nothing else. */
const ALONE = ['test/**/*.alone.test.{ts,tsx}']

/** Any other file that takes more than about a second. */
const SLOW = ['test/**/*.slow.test.{ts,tsx}']

/** Runs make much short-lived garbage. With a larger young generation, V8 collects it less often. */
const YOUNG_GENERATION = ['--min-semi-space-size=64', '--max-semi-space-size=64']

/** A process for each file would compile the program two hundred times. So a test has to put back what it changes in its process. */
const SHARING = {
  isolate: false,
  // V8 optimises the simulator again for every protocol that comes by. With less inlining that takes half as long.
  execArgv: [...YOUNG_GENERATION, '--max-inlined-bytecode-size-cumulative=0'],
}

const project = (test: TestUserConfig) => ({
  plugins,
  // Vite hands on what begins with VITE_; nothing of the caller's shell may reach a test.
  envPrefix: [],
  test: {
    pool: 'forks',
    // The modules of src/ name this run's bundle, so those of an earlier run are of no use.
    fsModuleCache: false,
    setupFiles: ['test/support/setup.ts'],
    // The timeouts are only for what hangs: on a busy machine a test may take many times as long as on a quiet one.
    testTimeout: 1_200_000,
    hookTimeout: 1_200_000,
    ...test,
  },
})

export default defineConfig({
  envPrefix: [],
  test: {
    globalSetup: ['test/support/global-setup.ts'],
    // The bundle hides from watch mode which test depends on which file.
    forceRerunTriggers: ['**/src/**', '**/lessons/**', '**/bin/**', '**/package.json'],
    // By default one core would stay idle.
    maxWorkers: '100%',
    // They begin in the order of their names.
    projects: [
      project({ name: 'all', include: ALL, ...SHARING }),
      project({ name: 'alone', include: ALONE, execArgv: YOUNG_GENERATION }),
      project({ name: 'slow', include: SLOW, ...SHARING }),
      project({
        name: 'quick',
        include: ['test/**/*.test.{ts,tsx}'],
        exclude: [...ALL, ...ALONE, ...SLOW],
        ...SHARING,
      }),
    ],
  },
})
