import { defineConfig, type TestUserConfig } from 'vitest/config'
import { bundledSources } from './test/support/bundled-sources.ts'

// To find the tests of what has changed, vitest has to see which file imports which.
const plugins = process.argv.includes('related') ? [] : [bundledSources()]

/** These do one thing a million times. V8 makes that much faster in a process that has done nothing else. */
const ALONE = ['test/**/{safety,faults,store-modes,figure-8,reads-from-search,ink-plugins,width}.test.ts']

/** These go through the whole course or start the program. If one of them began last, all other cores would wait for it. */
const LONG = [
  'test/**/{agreement,exercises,lessons,sandbox-labs,pages,tips,screens,generated}.test.ts',
  'test/e2e/*.test.ts',
]

/** A process for each file would compile the program two hundred times. So a test has to put back what it changes in its process. */
const SHARING = {
  isolate: false,
  // V8 optimises the simulator again for every protocol that comes by. With less inlining that takes half as long.
  execArgv: ['--max-inlined-bytecode-size-cumulative=0'],
}

const project = (test: TestUserConfig) => ({
  plugins,
  // Vite hands on what begins with VITE_; nothing of the caller's shell may reach a test.
  envPrefix: [],
  // The timeouts are only for what hangs: on a busy machine a test may take many times as long as on a quiet one.
  test: { pool: 'forks', testTimeout: 1_200_000, hookTimeout: 1_200_000, ...test },
})

export default defineConfig({
  envPrefix: [],
  test: {
    globalSetup: ['test/support/global-setup.ts'],
    // By default one core would stay idle.
    maxWorkers: '100%',
    // They begin in the order of their names.
    projects: [
      project({ name: 'alone', include: ALONE }),
      project({ name: 'long', include: LONG, ...SHARING }),
      project({ name: 'short', include: ['test/**/*.test.{ts,tsx}'], exclude: [...ALONE, ...LONG], ...SHARING }),
    ],
  },
})
