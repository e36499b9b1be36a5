import { spawnSync } from 'node:child_process'
import { resolve } from 'node:path'
import { isMadeFrom, sourcesOfDist } from '../../build/bundling/made-from.mjs'
import { environmentIn } from '../support/environment.ts'

if (!isMadeFrom('dist', sourcesOfDist()))
  throw new Error('dist/ was made from other files than there are now; run "npm run build" first')

/** Starts of the program share their code cache, or each would compile it anew. */
export const SHARED_CACHE = { XDG_CACHE_HOME: process.env.XDG_CACHE_HOME }

/** What a run of the built program without a terminal came to. */
export interface Outcome {
  readonly code: number | null
  readonly out: string
  readonly err: string
}

/** Runs the built program with pipes, as a script does. */
export const run = (args: readonly string[], home: string, input = ''): Outcome => {
  const { status, stdout, stderr } = spawnSync(process.execPath, [resolve('bin', 'netsplit.js'), ...args], {
    env: environmentIn(home, SHARED_CACHE),
    input,
    encoding: 'utf8',
    maxBuffer: 2 ** 28,
  })
  return { code: status, out: stdout, err: stderr }
}
