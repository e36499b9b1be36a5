import { spawnSync } from 'node:child_process'
import { cpSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { gzipSync } from 'node:zlib'
import { expect, it } from 'vitest'
import { historyDigest } from '../compatibility/history-digest.ts'
import { temporary } from '../e2e/tutor.ts'
import { environmentIn } from '../support/environment.ts'

const LESSON = 'my-lessons/first-steps'

/** A copy of the project whose course is the template, and whose archive has one empty release. */
const projectIn = home => {
  const cwd = join(home, 'project')
  for (const part of [
    'src',
    'build',
    'bin',
    'test',
    '.gitignore',
    'package.json',
    'package-lock.json',
    'tsconfig.json',
  ])
    cpSync(part, join(cwd, part), { recursive: true, filter: path => !/^test.released.|\.test\.tsx?$/.test(path) })
  for (const part of ['tsconfig.app.json', 'tsconfig.base.json', 'tsconfig.pure.json']) cpSync(part, join(cwd, part))
  symlinkSync(resolve('node_modules'), join(cwd, 'node_modules'), 'junction')
  for (const to of ['lessons', 'lessons/template']) cpSync('lessons/template', join(cwd, to), { recursive: true })
  for (const file of ['glossary.yaml', 'misconceptions.yaml']) cpSync(join('lessons', file), join(cwd, 'lessons', file))
  mkdirSync(join(cwd, 'archive/releases'), { recursive: true })
  const empty = { version: '1.0.0', labs: { definitions: [] }, pages: {}, questions: {}, routes: {} }
  writeFileSync(join(cwd, 'archive/releases/1.0.0.json.gz'), gzipSync(JSON.stringify(empty)))
  writeFileSync(join(cwd, 'archive/releases.json'), '[{ "version": "1.0.0", "commit": "0", "courseFormat": 1 }]')
  writeFileSync(join(cwd, 'archive/successors.yaml'), '')

  const attempt = (program, args, more) =>
    spawnSync(program, args, { cwd, env: environmentIn(home, more), encoding: 'utf8' })
  const run = (...args) => {
    const { status, stdout, stderr } = attempt(...args)
    expect(status, stderr).toBe(0)
    return stdout
  }
  const git = (...args) => run('git', ['-c', 'user.name=T', '-c', 'user.email=t@example.com', ...args]).trim()
  const edit = (file, pattern, text) =>
    writeFileSync(join(cwd, file), readFileSync(join(cwd, file), 'utf8').replace(pattern, text))
  git('init', '--quiet')
  return {
    cwd,
    git,
    archive: () => attempt(process.execPath, ['build/archive/write-archive.ts', '.']),
    netsplit: (args, more) => JSON.parse(run(process.execPath, ['bin/netsplit.js', ...args], more)),
    /** Rewords a question and delays the lab's first write, then commits and builds. */
    release: (version, startMs) => {
      edit('package.json', /"version": ".*"/, `"version": "${version}"`)
      edit(`lessons/${LESSON}/quiz.yaml`, /stem: .*/, `stem: What does Alice know in ${version}?`)
      edit(`lessons/${LESSON}/lab.yaml`, /coffee 2\)@\d+/, `coffee 2)@${startMs}`)
      git('add', '--all')
      git('commit', '--quiet', '--message', version)
      run(process.execPath, ['build/build.mjs'])
      return git('rev-parse', '--short=8', 'HEAD')
    },
  }
}

it('two releases that reword one question and change one lab each keep their own, with no edit to src', () => {
  const home = temporary()
  const { cwd, git, archive, netsplit, release } = projectIn(home)
  const historyOf = (...args) => historyDigest(netsplit(['run', ...args, '--format', 'history']).operations)
  const play = lab => {
    const { code } = netsplit(['run', lab, '--do', 'w@600 r@700', '--json'])
    return { code, history: historyOf(code) }
  }
  const releases = [
    ['3.0.0', 70],
    ['3.1.0', 80],
  ].map(([version, startMs]) => {
    const name = release(version, startMs)
    const played = play(LESSON)
    expect(archive()).toMatchObject({ status: 0, stderr: '' })
    return { version, name, ...played }
  })
  expect(archive()).toMatchObject({ status: 2, stderr: expect.stringContaining('3.1.0 has been archived') })
  release('3.2.0', 90)
  expect(git('diff', '--name-only', releases[0].name, '--', 'src', 'build')).toBe('')
  const today = play(LESSON)
  expect(new Set([...releases, today].map(({ history }) => history)).size).toBe(3)

  for (const { version, name, code, history } of releases) {
    const samples = join(cwd, 'test/released', name)
    const stored = join(home, version)
    cpSync(join(samples, 'mistakes.jsonl'), join(stored, 'progress.jsonl'))
    const { mistakes } = netsplit(['progress', '--json'], { NETSPLIT_CONFIG_DIR: stored })
    expect(mistakes.map(({ question }) => question)).toContain(`What does Alice know in ${version}?`)
    expect(historyOf(code)).toBe(history)
    expect(play(join(samples, 'course/my-lessons.yaml')).history).toBe(history)

    const sampleOf = file => JSON.parse(readFileSync(join(samples, file), 'utf8'))
    expect(sampleOf('learners.json')[`${name}/progress.jsonl`].finished).toEqual([LESSON])
    const [recordedCode, digest] = Object.entries(sampleOf('run-codes.json')).at(-1)
    expect(historyOf(recordedCode)).toBe(digest)
  }

  const { formerQuestions } = netsplit([
    'class',
    'report',
    ...releases.map(({ version }) => join(home, version)),
    '--json',
  ])
  expect(JSON.stringify(formerQuestions)).toMatch(/know in 3\.0\.0.*know in 3\.1\.0/)

  mkdirSync(join(home, 'own'))
  writeFileSync(join(home, 'own/lab.yaml'), `extends: ${LESSON}`)
  const historyBelow = head => {
    writeFileSync(join(home, 'own/course.yaml'), head)
    return play(join(home, 'own/lab.yaml')).history
  }
  expect(['format: 2', 'format: 2\nbuildsOn: 3.2.0'].map(historyBelow)).toEqual([releases[0].history, today.history])
})
