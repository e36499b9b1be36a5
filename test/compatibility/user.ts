import { spawnSync } from 'node:child_process'
import { cpSync, mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { netsplit } from '../cli/session.ts'
import { SHARED_CACHE } from '../e2e/program.ts'
import { PROGRAM } from '../e2e/terminal.ts'
import { launch, temporary } from '../e2e/tutor.ts'
import { environmentIn } from '../support/environment.ts'
import { released } from './samples.ts'

const argumentsOf = (line: string) => (line.match(/"[^"]*"|\S+/g) ?? []).map(word => word.replaceAll('"', ''))

/**
 * Runs today's built program in a copy of a release's samples. The files in `stored` go into its config folder, where
 * any journal is called `progress.jsonl`.
 */
export const userOf = (release: string, stored: readonly string[] = []) => {
  const home = temporary()
  const [cwd, config] = [join(home, 'samples'), join(home, 'stored')]
  cpSync(released(release), cwd, { recursive: true })
  mkdirSync(config)
  for (const file of stored) cpSync(join(cwd, file), join(config, file.replace(/.*\.jsonl$/, 'progress.jsonl')))
  const env = environmentIn(home, { ...SHARED_CACHE, NETSPLIT_CONFIG_DIR: config })
  const options = { cwd, env, encoding: 'utf8', maxBuffer: 2 ** 28 } as const
  return {
    config,
    run: (line: string, input = '') =>
      spawnSync(process.execPath, [PROGRAM, ...argumentsOf(line)], { ...options, input }),
    /** Like `run`, but saves the start of the program. */
    runInProcess: async (line: string, input = '', terminal = false) => {
      const before = process.cwd()
      process.chdir(cwd)
      try {
        const { exit, out, err, opened } = await netsplit(argumentsOf(line), {
          env,
          terminal,
          stdin: Buffer.from(input),
          now: () => performance.now(),
        })
        return { status: exit, stdout: out, stderr: err, opened }
      } finally {
        process.chdir(before)
      }
    },
    open: (line: string) => launch({ args: argumentsOf(line), home, cwd, env, cols: 120, rows: 40 }),
  }
}
