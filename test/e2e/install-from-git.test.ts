import { execFileSync, spawnSync } from 'node:child_process'
import { cpSync, mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { beforeEach, expect, inject, it } from 'vitest'
import { environmentIn } from '../support/environment.ts'
import { skipWithout } from '../support/platform.ts'
import { launch, temporary } from './tutor.ts'

beforeEach(() => skipWithout('a POSIX terminal'))

/** Commits the working files to a scratch repository, so that uncommitted changes are tested too. Ignored files such as dist/ stay out. */
const gitUrl = () => {
  const repository = temporary()
  const git = (...args: string[]) =>
    execFileSync('git', ['--git-dir', join(repository, '.git'), '--work-tree', '.', ...args], { stdio: 'pipe' })
  execFileSync('git', ['init', repository], { stdio: 'pipe' })
  git('add', '--all')
  git('-c', 'user.name=test', '-c', 'user.email=test@example.invalid', 'commit', '--quiet', '--message=Working files')
  return `git+${pathToFileURL(repository)}`
}

/** npm shares the packages that `npm ci` downloaded. Its logs, and whatever npx installs, go to a scratch folder. */
const npmEnvironment = () => {
  const { cache, env } = inject('npm')
  const scratch = temporary()
  mkdirSync(join(cache, '_cacache'), { recursive: true })
  symlinkSync(join(cache, '_cacache'), join(scratch, '_cacache'))
  return {
    ...env,
    npm_config_cache: scratch,
    npm_config_prefer_offline: 'true',
    npm_config_audit: 'false',
    npm_config_update_notifier: 'false',
  }
}

it('npm install from a git URL builds a tutor that opens the first lesson', async () => {
  const cwd = temporary()
  writeFileSync(join(cwd, 'package.json'), '{}')
  execFileSync('npm', ['install', gitUrl()], { cwd, env: environmentIn(temporary(), npmEnvironment()), stdio: 'pipe' })
  expect(readdirSync(join(cwd, 'node_modules')).filter(name => !name.startsWith('.'))).toEqual(['netsplit'])
  await launch({ command: join(cwd, 'node_modules', '.bin', 'netsplit'), cwd }).until('Alice pays')
})

/** A journal in the format of release eeb9ce3. */
const OLD_PROGRESS = `
{"id":"TYPtYmf26msS","at":"2026-12-25T06:52:49.678Z","v":1,"kind":"position","lesson":"start/one-click","page":"alice-pays","epoch":"pdg15f0sdwxl"}

{"id":"pXWrXwLt5DUT","at":"2026-12-25T06:53:05.951Z","v":1,"kind":"position","lesson":"start/one-click","page":"lose-one-answer","epoch":"pdg15f0sdwxl"}

{"id":"pcFOjsXcdswb","at":"2026-12-25T06:53:22.182Z","v":1,"kind":"position","lesson":"start/one-click","page":"what-the-shop-knew","epoch":"pdg15f0sdwxl"}
`

it("in an empty folder, npx with a git URL opens a learner's old progress at their page", async () => {
  const [cwd, config] = [temporary(), temporary()]
  writeFileSync(join(config, 'progress.jsonl'), OLD_PROGRESS)
  const env = { ...npmEnvironment(), NETSPLIT_CONFIG_DIR: config }
  const terminal = launch({ command: 'npx', args: ['--yes', gitUrl()], cwd, env })
  await terminal.until('Continue One click')
  terminal.send('\r')
  await terminal.until(/what the shop knew/i)
  terminal.send('q')
  expect((await terminal.exited).exitCode).toBe(0)
  expect(readFileSync(join(config, 'progress.jsonl'), 'utf8')).toContain(OLD_PROGRESS)
  expect(readdirSync(cwd)).toEqual([])
})

it('where npm leaves out the build tools, as it does with --global, the install says what to do', () => {
  const cwd = temporary()
  for (const part of ['package.json', 'build']) cpSync(part, join(cwd, part), { recursive: true })
  const args = ['install', '--global', '--offline', '--no-update-notifier', '--prefix', temporary(), '.']
  const { status, stderr } = spawnSync('npm', args, { cwd, encoding: 'utf8' })
  expect(status).toBe(2)
  expect(stderr).toMatch(/npm ci.*npm pack GIT-URL/s)
})
