import { execFileSync, spawnSync } from 'node:child_process'
import { appendFileSync, cpSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import manifest from '../../package.json' with { type: 'json' }
import { environmentIn } from '../support/environment.ts'
import { skipWithout } from '../support/platform.ts'
import { commit, git, npmEnvironment, scratchClone } from './scratch-clone.ts'
import { launch, temporary } from './tutor.ts'

const TARBALL = `netsplit-${manifest.version}.tgz`

/** A home whose git has no identity, ignores dist/ and converts line endings. */
const awkwardHome = (): string => {
  const home = temporary()
  writeFileSync(join(home, 'ignore'), 'dist/\n*.cjs\n')
  const core = '[core]\nautocrlf = true\nexcludesFile = ~/ignore\n'
  writeFileSync(join(home, '.gitconfig'), `${core}[user]\nuseConfigOnly = true\n`)
  return home
}

const release = (cwd: string) =>
  spawnSync(process.execPath, ['build/release/release.mjs'], {
    cwd,
    encoding: 'utf8',
    env: environmentIn(awkwardHome()),
  })

/** The contents of a package's files by path, without its manifest. */
const contentsOf = (folder: string) =>
  Object.fromEntries(
    readdirSync(folder, { recursive: true, withFileTypes: true })
      .filter(entry => entry.isFile())
      .map(entry => join(entry.parentPath, entry.name))
      .filter(file => file !== join(folder, 'package.json'))
      .map(file => [file.slice(folder.length), readFileSync(file, 'latin1')]),
  )

describe('npm run release', () => {
  let clone = ''
  let first = ''
  let indexBefore = ''
  const tip = () => git(clone, 'rev-parse', 'refs/heads/release')
  const index = () => readFileSync(join(clone, '.git', 'index'), 'base64')

  beforeAll(() => {
    clone = scratchClone()
    // With this checkout's packages and its dist/, the build has nothing to do.
    symlinkSync(resolve('node_modules'), join(clone, 'node_modules'), 'junction')
    appendFileSync(join(clone, '.git', 'info', 'exclude'), '/node_modules\n')
    cpSync('dist', join(clone, 'dist'), { recursive: true })
    indexBefore = index()
    expect(release(clone)).toMatchObject({ status: 0, stdout: expect.stringContaining(TARBALL) })
    first = tip()
  })
  afterAll(() => rmSync(clone, { recursive: true, force: true }))

  it('makes the tarball and the offline folder, and leaves main, the index and the working tree alone', () => {
    expect(readdirSync(join(clone, 'release')).sort()).toEqual([TARBALL, 'netsplit-offline'])
    const cwd = join(clone, 'release', 'netsplit-offline')
    expect(execFileSync(process.execPath, ['netsplit', '--version'], { cwd, encoding: 'utf8' })).toBe(
      `${manifest.version}\n`,
    )
    expect(index()).toBe(indexBefore)
    expect(git(clone, 'status', '--porcelain', '--branch')).toBe('## main')
    expect(git(clone, 'log', '--format=%s', 'main')).toBe('Working files')
  })

  it('makes a branch from which npm installs the files of the tarball without running a script', async () => {
    skipWithout('a POSIX terminal')
    const folder = temporary()
    const url = `git+${pathToFileURL(clone)}#release`
    execFileSync('npm', ['install', '--global', '--allow-git=all', '--ignore-scripts', '--prefix', folder, url], {
      cwd: folder,
      env: environmentIn(awkwardHome(), npmEnvironment()),
      stdio: 'pipe',
    })
    const installed = join(folder, 'lib', 'node_modules', 'netsplit')
    const { scripts: _scripts, devDependencies: _devDependencies, ...rest } = manifest
    expect(JSON.parse(readFileSync(join(installed, 'package.json'), 'utf8'))).toEqual(rest)
    execFileSync('tar', ['-xzf', join(clone, 'release', TARBALL)], { cwd: folder })
    expect(contentsOf(installed)).toEqual(contentsOf(join(folder, 'package')))
    await launch({ command: join(folder, 'bin', 'netsplit'), cwd: folder }).runUntil('Alice pays')
  })

  it('adds a commit for a later release, also in a clone that has only origin/release, and none for a repeat', () => {
    git(clone, 'update-ref', 'refs/remotes/origin/release', first)
    git(clone, 'branch', '--delete', '--force', 'release')
    appendFileSync(join(clone, 'CHANGELOG.md'), 'A later release\n')
    commit(clone, 'Later')
    expect(release(clone).status).toBe(0)
    const second = tip()
    expect(git(clone, 'rev-list', second).split('\n')).toEqual([second, first])
    expect(git(clone, 'diff', '--name-only', first, second)).toBe('CHANGELOG.md')
    expect(git(clone, 'log', '-1', '--format=%b', second)).toContain(git(clone, 'rev-parse', 'main'))

    expect(release(clone)).toMatchObject({ status: 0, stdout: expect.stringContaining('unchanged') })
    expect(tip()).toBe(second)
  })

  it.each(['README.md', 'docs/draft.md'])('refuses in one sentence while %s is not committed', file => {
    const before = tip()
    appendFileSync(join(clone, file), 'Unfinished\n')
    const outcome = release(clone)
    git(clone, 'checkout', '.')
    git(clone, 'clean', '--force', 'docs')
    expect(outcome).toMatchObject({
      status: 2,
      stdout: '',
      stderr: 'A release is made from a commit, so commit or remove the changes that "git status" lists.\n',
    })
    expect(tip()).toBe(before)
  })

  it('leaves alone a branch of source code that happens to be called release', () => {
    const before = tip()
    git(clone, 'branch', '--force', 'release', 'main')
    const outcome = release(clone)
    const after = tip()
    git(clone, 'branch', '--force', 'release', before)
    expect(outcome).toMatchObject({ status: 2, stderr: expect.stringContaining('rename it') })
    expect(after).toBe(git(clone, 'rev-parse', 'main'))
  })

  it('asks for a clone when the source came as an archive', () => {
    const folder = temporary()
    cpSync('build', join(folder, 'build'), { recursive: true })
    expect(release(folder)).toMatchObject({ status: 2, stderr: expect.stringContaining('in a clone of netsplit') })
  })
})

it('the lock file, the manual and the changelog name the version of package.json', () => {
  const lock = JSON.parse(readFileSync('package-lock.json', 'utf8'))
  expect([lock.version, lock.packages[''].version]).toEqual([manifest.version, manifest.version])
  for (const file of ['README.md', 'docs/teaching/workshop.md'])
    expect(new Set(readFileSync(file, 'utf8').match(/netsplit-[\d.]+\.tgz/g))).toEqual(new Set([TARBALL]))
  expect(/^## (?!Unreleased$)(.*)$/m.exec(readFileSync('CHANGELOG.md', 'utf8'))?.[1]).toBe(manifest.version)
})
