import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, symlinkSync } from 'node:fs'
import { homedir } from 'node:os'
import { delimiter, join } from 'node:path'

export interface Output {
  readonly status: number | null
  readonly stdout: string
  readonly stderr: string
}

/** A working directory and an environment in which a program changes nothing of the user's but the download caches. */
export interface Sandbox {
  readonly cwd: string
  readonly env: NodeJS.ProcessEnv
}

/** Ends a trial that cannot run on this machine. The message gives the reason and the remedy. */
export class Skip extends Error {}

export const TIMEOUT_MS = 20 * 60_000

/** The variables of `npm run` would point another npm at this project, and the others at the user's own files. */
const DROPPED =
  /^(npm_(?!config_(registry|cafile|(https_|no)?proxy)$)|NODE$|INIT_CWD$|XDG_|NETSPLIT_|PNPM_HOME$|BUN_INSTALL)/i

/** Creates a sandbox under `scratch`. The folders in `path` come first on its PATH. */
export const createSandbox = (scratch: string, path: readonly string[] = []): Sandbox => {
  const home = mkdtempSync(join(scratch, 'home-'))
  // The space and the umlaut catch a path that is not quoted or not decoded.
  const [cwd, cache, temporary] = [join(home, 'my übung'), join(home, 'npm-cache'), join(home, 'tmp')]
  // Downloads are shared with the user's npm. What npx has installed is not, because it may be an older release.
  const downloads = join(process.env.npm_config_cache ?? join(homedir(), '.npm'), '_cacache')
  for (const folder of [cwd, cache, temporary, downloads]) mkdirSync(folder, { recursive: true })
  symlinkSync(downloads, join(cache, '_cacache'))
  // `npm run` adds the project's build tools to the PATH, and users do not have them.
  const inherited = (process.env.PATH ?? '').split(delimiter).filter(folder => !folder.endsWith('node_modules/.bin'))
  const env = {
    ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !DROPPED.test(name))),
    PATH: [...path, ...inherited].join(delimiter),
    HOME: home,
    TMPDIR: temporary,
    npm_config_userconfig: process.env.npm_config_userconfig ?? join(homedir(), '.npmrc'),
    npm_config_cache: cache,
    npm_config_prefix: join(home, 'global'),
    npm_config_yes: 'true',
    npm_config_audit: 'false',
    npm_config_update_notifier: 'false',
  }
  return { cwd, env }
}

export const run = (sandbox: Sandbox, [program = '', ...args]: readonly string[], input = ''): Output => {
  const result = spawnSync(program, args, { ...sandbox, input, encoding: 'utf8', timeout: TIMEOUT_MS })
  return result.error ? { status: null, stdout: '', stderr: result.error.message } : result
}

/** Returns the standard output, or throws an error that shows the end of what the command printed. */
export const expectExit = (expected: number, name: string, { status, stdout, stderr }: Output): string => {
  if (status === expected) return stdout
  const problem = status === null ? 'did not run to its end' : `exited with ${status} instead of ${expected}`
  throw new Error([`"${name}" ${problem}`, ...`${stdout}${stderr}`.trim().split('\n').slice(-10)].join('\n'))
}

export const mustRun = (sandbox: Sandbox, command: readonly string[]): string =>
  expectExit(0, command.join(' '), run(sandbox, command)).trim()
