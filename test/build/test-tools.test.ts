import { execFileSync, spawnSync } from 'node:child_process'
import { cpSync, mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import { expect, it } from 'vitest'
import { commit, git } from '../e2e/scratch-clone.ts'
import { temporary } from '../e2e/tutor.ts'
import { exportsOf } from '../support/bundled-sources.ts'
import { noteIdle, noteRunning, takeOverdueTests } from '../support/hanging-tests.ts'

it('tests get every value that a source file exports, in whichever form', async () => {
  const file = join(temporary(), 'source.ts')
  writeFileSync(file, 'const a = 1\nexport { a, a as b }\nexport const [c] = [2]\nexport type T = 1\nexport default 3')
  expect(await exportsOf(file)).toEqual(['a', 'b', 'c', 'default'])
})

it('a test that hangs is named once, within two minutes, and one that has ended is not', () => {
  const folder = temporary()
  noteRunning(folder, 'finished', 0)
  noteRunning(folder, 'endless', 0)
  expect(takeOverdueTests(folder, 10_000)).toEqual([])
  expect(takeOverdueTests(folder, 100_000)).toEqual([expect.stringMatching(/after 100 s.*: endless$/)])
  expect(takeOverdueTests(folder, 105_000)).toEqual([])
  noteRunning(folder, 'short', 0)
  noteIdle(folder)
  expect(takeOverdueTests(folder, 100_000)).toEqual([])
})

it('a process that has ended without running its tests is not said to hang', () => {
  const folder = temporary()
  const { pid } = spawnSync(process.execPath, ['-e', '0'])
  writeFileSync(join(folder, `${pid}`), JSON.stringify({ name: 'only listed', sinceMs: 0 }))
  expect(takeOverdueTests(folder, 100_000)).toEqual([])
})

it('the lint checks the sources, and ignores what the program writes into a clone', () => {
  const cwd = temporary()
  cpSync('biome.json', join(cwd, 'biome.json'))
  for (const file of ['src/ours.ts', 'netsplit-exercises/theirs.ts', 'netsplit-offline/bin/theirs.js', 'theirs.json']) {
    mkdirSync(dirname(join(cwd, file)), { recursive: true })
    writeFileSync(join(cwd, file), '[1,   2]')
  }
  const biome = resolve('node_modules/@biomejs/biome/bin/biome')
  const { stderr } = spawnSync(process.execPath, [biome, 'check', '.'], { cwd, encoding: 'utf8' })
  expect(stderr).toContain('ours.ts')
  expect(stderr).not.toContain('theirs')
})

const changedFilesIn = cwd => {
  const script = `import('${pathToFileURL('build/testing/changed.mjs')}').then(m => console.log(String(m.changedFiles())))`
  return execFileSync(process.execPath, ['-e', script], { cwd, encoding: 'utf8' })
}

it('outside a git clone, the changed files are unknown rather than an error', () => {
  expect(changedFilesIn(temporary())).toBe('null\n')
})

it.each([
  ['src/course', true],
  ['src/tui', false],
])('a change in %s counts as a change of the compiled course: %s', (folder, counts) => {
  const cwd = temporary()
  writeFileSync(join(cwd, 'package.json'), '{}')
  git(cwd, 'init')
  git(cwd, 'add', '.')
  commit(cwd, 'Begin')
  mkdirSync(join(cwd, folder), { recursive: true })
  writeFileSync(join(cwd, folder, 'new.ts'), '')
  expect(changedFilesIn(cwd).includes('test/support/bundled-course.ts')).toBe(counts)
})
