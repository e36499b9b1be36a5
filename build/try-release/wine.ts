import { spawnSync } from 'node:child_process'
import { closeSync, openSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { createSandbox, expectExit, type Output, run, type Sandbox, Skip, TIMEOUT_MS } from './sandbox.ts'
import { windowsNode } from './tools.ts'

const WINE = process.env.WINE || 'wine'

/** Wine shows the host's file system as drive Z. */
export const windowsPath = (path: string): string => `Z:${path.replaceAll('/', '\\')}`

/** Runs a Windows command. Its standard streams are files, because Node under Wine cannot open the host's pipes. */
export const runInWine = (sandbox: Sandbox, command: readonly string[], input = ''): Output => {
  const file = (stream: string) => join(dirname(sandbox.cwd), stream)
  writeFileSync(file('stdin'), input)
  const stdio = [openSync(file('stdin'), 'r'), openSync(file('stdout'), 'w'), openSync(file('stderr'), 'w')]
  const { status } = spawnSync(WINE, command, { ...sandbox, stdio, timeout: TIMEOUT_MS })
  for (const descriptor of stdio) closeSync(descriptor)
  return { status, stdout: readFileSync(file('stdout'), 'utf8'), stderr: readFileSync(file('stderr'), 'utf8') }
}

/** A sandbox with a new Windows 10 prefix, which has Node and npm on its PATH. */
export const createWineSandbox = (scratch: string): Sandbox => {
  const host = createSandbox(scratch)
  if (run(host, [WINE, '--version']).status !== 0)
    throw new Skip(`"${WINE}" cannot be started; install 64-bit Wine, or set WINE to its path`)
  const env = {
    ...Object.fromEntries(Object.entries(host.env).filter(([name]) => !name.startsWith('npm_'))),
    npm_config_update_notifier: 'false',
    WINEPREFIX: join(dirname(host.cwd), 'wine'),
    WINEPATH: windowsPath(dirname(windowsNode(scratch))),
    WINEDEBUG: '-all',
    // Otherwise a new prefix offers to download Mono and Gecko.
    WINEDLLOVERRIDES: 'mscoree=;mshtml=',
    // Wine decodes file names by the locale.
    LC_ALL: 'C.UTF-8',
  }
  const sandbox = { cwd: host.cwd, env }
  // Node refuses to start on Windows 7, which older versions of Wine claim to be.
  expectExit(0, 'winecfg', runInWine(sandbox, ['winecfg', '-v', 'win10']))
  if (runInWine(sandbox, ['node.exe', '-e', '0']).status !== 0)
    throw new Skip('this Wine cannot start Node; set WINE to a newer one, because V8 crashes under Wine 8')
  return sandbox
}
