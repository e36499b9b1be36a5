import { defineConfig, type TestUserConfig } from 'vitest/config'
import { bundledSources } from './test/support/bundled-sources.ts'

// To find the tests of what has changed, vitest has to see which file imports which.
const usesBundle = !process.argv.includes('related')
const plugins = usesBundle ? [bundledSources()] : []

// `npm test` runs every test file that is in none of the next three lists, and `npm run test:slow` those that are.

/** These do one thing a million times. V8 makes that much faster in a process that has done nothing else. */
const ALONE = [
  'test/build/ink-plugins.test.ts',
  'test/check/linearization/reads-from-search.test.ts',
  'test/course/atlas/faults.test.ts',
  'test/lab/explore/figure-8.test.ts',
  'test/protocols/{pbft/safety,primary-backup/safety,quorum/faults,raft/safety,store-modes}.test.ts',
  'test/tui/width.test.ts',
]

/** These go through the whole course or start the program. If one of them began last, all other cores would wait for it. */
const LONG = [
  'test/compatibility/{commands,run-histories}.test.ts',
  'test/course/{generated,lessons,outcomes,sandbox-labs}.test.ts',
  'test/e2e/{install-from-git,offline,package,release}.test.ts',
  'test/e2e/{app,background,clipboard,command-line,completion,disk,earlier-file,editor,exercise,handout,life-cycle}.test.ts',
  'test/e2e/{own-lessons,raft-project,random-keys,settings}.test.ts',
  'test/exercise/{agreement,exercises,raft/nemesis,raft/raft}.test.ts',
  'test/tui/{app/screens,lesson/pages,lesson/tips}.test.ts',
]

/** These search, try many seeds, judge solutions, or go through every question, route or stored file. */
const MEDIUM = [
  'test/bin/code-cache.test.ts',
  'test/build/{load-error,manual-examples,patches}.test.ts',
  'test/check/{incremental,interruptible-computation,linearizable,linearization/one-pass,weaker}.test.ts',
  'test/cli/{class-grade,exercise,explore-command,full-notes,keys-to-goal,lesson-command,printed-plan,sweep}.test.ts',
  'test/cli/{class-report,explain,help-examples,lesson-outcomes,lesson-warnings,own-material,printed-commands,workshop}.test.ts',
  'test/compatibility/{inventory,lab-hashes,progress,saved-files,state-paths,stricter-goals,teachers-lessons}.test.ts',
  'test/compatibility/{printed-plans,routes}.test.ts',
  'test/course/{aliases/rebuilt-lesson,fallacies,words-and-pictures}.test.ts',
  'test/course/{atlas/experiment,incidents,migrations/first-format,no-quiz,prerequisites,story-sentences,workshop-plan}.test.ts',
  'test/course/takeaways/{non-determinism,omission,one-click,queues,timing,unreliable-network}.test.ts',
  'test/exercise/{long-days,mutants,our-solutions,raft/story,replay,search-on,slips,stages,supplied,typings}.test.ts',
  'test/exercise/python/{commands,exercises,process}.test.ts',
  'test/lab/explore/{explore,findings,like-the-simulator,state-space}.test.ts',
  'test/lab/{any-lab,inherited-names,properties,session/session,story/unplanned-runs}.test.ts',
  'test/lab/staleness/{simulator,tradeoff,wars}.test.ts',
  'test/player/outcomes.test.ts',
  'test/progress/{file-lock,kill}.test.ts',
  'test/protocols/{blockchain/blockchain,facts,ignores-clock,leases/lease-faults,services/server-faults}.test.ts',
  'test/protocols/{naming/naming,security/secure}-properties.test.ts',
  'test/sim/determinism.test.ts',
  'test/tui/{edit-state,incident/incident,incident/wrong-moves,sandbox/controls,workshop/named-plan}.test.ts',
  'test/tui/stage/{shapes/gauges,shapes/grid,stage-run}.test.ts',
  'test/tui/lesson/{pacing,solving}.test.ts',
  'test/tui/exercise/{debugger,exercise-screen,short-pane}.test.ts',
  'test/tui/{sandbox/experiments,sandbox/off-path,workshop/projected-goal}.test.ts',
  'test/tui/{quiz/fit,quiz/no-giveaway,route/bundled-routes,share/share-run,stage/map,stage/map-holds-still}.test.ts',
  'test/tutor/{find-run-with-finding,parallel-sweep}.test.ts',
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
  test: {
    pool: 'forks',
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
    ...(usesBundle && { forceRerunTriggers: ['**/src/**', '**/lessons/**', '**/bin/**', '**/package.json'] }),
    // By default one core would stay idle.
    maxWorkers: '100%',
    // They begin in the order of their names.
    projects: [
      project({ name: 'alone', include: ALONE }),
      project({ name: 'long', include: LONG, ...SHARING }),
      project({ name: 'medium', include: MEDIUM, ...SHARING }),
      project({
        name: 'quick',
        include: ['test/**/*.test.{ts,tsx}'],
        exclude: [...ALONE, ...LONG, ...MEDIUM],
        ...SHARING,
      }),
    ],
  },
})
