import { cpSync, readdirSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { readmeInstalls } from './readme-installs.ts'
import type { Release } from './release-workflow.ts'
import { createSandbox, expectExit, mustRun, run, type Sandbox } from './sandbox.ts'
import { type Netsplit, smokeTest } from './smoke-test.ts'
import { fetchPackage } from './tools.ts'
import { createWineSandbox, runInWine, windowsPath } from './wine.ts'

/** One way to install and start the release. */
export interface Trial {
  /** Words that select the trial on the command line. */
  readonly name: string
  /** Returns the versions that it ran with. Throws `Skip` if it cannot run here, and any other error if it fails. */
  readonly run: (scratch: string, release: Release) => string
}

const NPM_MAJORS = [11, 12]

/** npm 12 refuses git URLs without this flag. */
const ALLOW_GIT = '--allow-git=all'

/** What a user names to install the built package. */
type Source = 'tarball' | 'branch'
const BUILT_SOURCES: readonly Source[] = ['tarball', 'branch']

const launcher =
  (sandbox: Sandbox, command: readonly string[]): Netsplit =>
  (args, input) =>
    run(sandbox, [...command, ...args], input)

const versionsOf = (sandbox: Sandbox, ...programs: readonly string[]): string =>
  programs.map(program => `${program} ${mustRun(sandbox, [program, '--version']).replace(/^v/, '')}`).join(', ')

/** Each `install` returns the path of the command that it installed. */
const NPM_INSTALLERS = {
  npx: {
    command: ['npx'],
    // For a tarball or a git URL, npx installs anew at every start. So only the first start goes through npx.
    install: (sandbox: Sandbox, command: readonly string[], version: string): string => {
      const printed = mustRun(sandbox, [...command, '--version'])
      if (!printed.endsWith(version)) throw new Error(`npx did not start netsplit ${version}\n${printed}`)
      const installs = join(`${sandbox.env.npm_config_cache}`, '_npx')
      return join(installs, readdirSync(installs)[0] ?? '', 'node_modules', '.bin', 'netsplit')
    },
  },
  global: {
    command: ['npm', 'install', '--global'],
    install: (sandbox: Sandbox, command: readonly string[]): string => {
      mustRun(sandbox, command)
      return join(`${sandbox.env.npm_config_prefix}`, 'bin', 'netsplit')
    },
  },
}
type Installer = keyof typeof NPM_INSTALLERS

const installCommand = (installer: Installer, source: Source | 'readme', release: Release): readonly string[] => {
  if (source === 'readme')
    return ['env', `URL=${pathToFileURL('.')}`, 'sh', '-c', `${readmeInstalls()[installer]} "$@"`, 'sh']
  const spec = release[source]
  // npx would take the bare path of a tarball for a command.
  return [...NPM_INSTALLERS[installer].command, ...(source === 'tarball' ? [`file:${spec}`] : [ALLOW_GIT, spec])]
}

const npmTrial = (major: number, installer: Installer, source: Source | 'readme'): Trial => ({
  name: `npm${major} ${installer} ${source}`,
  run: (scratch, release) => {
    const command = installCommand(installer, source, release)
    const sandbox = createSandbox(scratch, [fetchPackage(scratch, 'npm', `${major}`), dirname(process.execPath)])
    const netsplit = NPM_INSTALLERS[installer].install(sandbox, command, release.version)
    smokeTest(launcher(sandbox, [netsplit]), sandbox.cwd, release.version)
    return versionsOf(sandbox, 'npm', 'node')
  },
})

const npmTrials = (source: Source | 'readme'): Trial[] =>
  NPM_MAJORS.flatMap(major => [npmTrial(major, 'npx', source), npmTrial(major, 'global', source)])

/** Another package manager's counterpart of npx. */
interface Runner {
  readonly name: string
  readonly package: readonly [name: string, version: string]
  readonly command: (spec: string) => readonly [program: string, ...args: string[]]
  readonly lacksNode?: boolean
}

const PNPM: Runner = { name: 'pnpm', package: ['pnpm', 'latest'], command: spec => ['pnpm', 'dlx', spec] }
const PNPM_10: Runner = { ...PNPM, name: 'pnpm10', package: ['pnpm', '10'] }
const BUNX: Runner = { name: 'bunx', package: ['bun', 'latest'], command: spec => ['bunx', `netsplit@${spec}`] }
const BUNX_WITHOUT_NODE: Runner = { ...BUNX, name: 'bunx no-node', lacksNode: true }
const YARN: Runner = {
  name: 'yarn',
  package: ['@yarnpkg/cli-dist', 'latest'],
  command: spec => ['yarn', 'dlx', '--quiet', `netsplit@${spec}`],
}

const runnerTrial = (runner: Runner, source: Source): Trial => ({
  name: `${runner.name} ${source}`,
  run: (scratch, release) => {
    const command = runner.command(release[source])
    const commands = fetchPackage(scratch, ...runner.package)
    const sandbox = createSandbox(scratch, [commands])
    if (runner.lacksNode) sandbox.env.PATH = commands
    smokeTest(launcher(sandbox, command), sandbox.cwd, release.version)
    return versionsOf(sandbox, command[0], ...(runner.lacksNode ? [] : ['node']))
  },
})

const offlineTrial: Trial = {
  name: 'offline',
  run: (scratch, release) => {
    const sandbox = createSandbox(scratch, [dirname(process.execPath)])
    cpSync(release.offlineFolder, sandbox.cwd, { recursive: true })
    smokeTest(launcher(sandbox, ['node', 'netsplit']), sandbox.cwd, release.version)
    return versionsOf(sandbox, 'node')
  },
}

const wineTrial: Trial = {
  name: 'wine tarball',
  run: (scratch, release) => {
    const tarball = windowsPath(release.tarball)
    const sandbox = createWineSandbox(scratch)
    const install = ['npm', 'install', '--global', '--offline', '--prefix', 'C:\\npm global', tarball]
    expectExit(0, install.join(' '), runInWine(sandbox, ['cmd', '/c', ...install]))
    // Node is called directly, so that the trial does not depend on how Wine's cmd.exe runs the .cmd files of npm.
    const node = (args: readonly string[], input?: string) => runInWine(sandbox, ['node.exe', ...args], input)
    const script = 'C:\\npm global\\node_modules\\netsplit\\bin\\netsplit.js'
    smokeTest((args, input) => node([script, ...args], input), sandbox.cwd, release.version)
    return expectExit(0, 'node', node(['-p', "'node ' + process.versions.node + ' for ' + process.platform"])).trim()
  },
}

/** The README's lines come last, because each of them builds netsplit. */
export const TRIALS: readonly Trial[] = [
  offlineTrial,
  ...BUILT_SOURCES.flatMap(source => [
    ...npmTrials(source),
    ...[PNPM, PNPM_10, BUNX].map(runner => runnerTrial(runner, source)),
  ]),
  runnerTrial(BUNX_WITHOUT_NODE, 'tarball'),
  runnerTrial(YARN, 'tarball'),
  wineTrial,
  ...npmTrials('readme'),
]
