import { spawnSync } from 'node:child_process'
import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { withBuiltRelease } from '../../../build/archive/built-release.ts'
import { labsOf } from '../../../build/archive/labs.ts'
import { addToArchive } from '../../../build/archive/write-archive.ts'
import { COURSE_FORMAT } from '../../../src/course/catalogue/course-file.ts'
import { listLabs } from '../../../src/course/labs/labs.ts'
import { ARCHIVE_FILE, readArchive, readArchiveFile } from '../../../src/course/migrations/archive.ts'
import { courseFormatAround } from '../../../src/course/migrations/course-format.ts'
import { resolveLabWithBuiltIns } from '../../../src/engine/lab/tasks/lab-evaluator.ts'
import { folderWith } from '../../cli/folder-with.ts'
import { released } from '../../compatibility/samples.ts'
import { startTerminal } from '../../e2e/terminal.ts'
import { temporary } from '../../e2e/tutor.ts'
import { bundledCourse } from '../../support/bundled-course.ts'
import { environmentIn } from '../../support/environment.ts'
import { answered } from '../../tui/screens/progress/learner.ts'

const whole = readFileSync(join('archive', ARCHIVE_FILE))
const SENTENCE = 'the archive of earlier courses is missing or damaged; install netsplit again'

describe('the archive', () => {
  it('has only labs that still load', () => {
    const definitions = readArchive().flatMap(({ labs }) => [
      ...labs.definitions,
      ...labs.ofPreview1.map(({ lab }) => lab),
    ])
    expect(definitions.length).toBeGreaterThan(200)
    for (const definition of definitions) expect(() => resolveLabWithBuiltIns(definition), definition.id).not.toThrow()
  })

  it("has older course formats than today's, which the course and the template have", () => {
    expect(readArchive().at(-1).labs.courseFormat).toBeLessThan(COURSE_FORMAT)
    expect(['lessons', 'lessons/template'].map(courseFormatAround)).toEqual([COURSE_FORMAT, COURSE_FORMAT])
  })

  it('has no release whose journals are left unconverted', () => {
    const versions = readArchive().map(({ version }) => version)
    expect(versions, 'see "The archive" in docs/contributing/releasing.md').toEqual(['1.9.0'])
  })

  it.each([
    ['empty', Buffer.alloc(0)],
    ['cut short', whole.subarray(0, -100)],
    ['wrong in one bit', whole.map((byte, at) => (at === 200_000 ? byte ^ 1 : byte))],
  ])('is refused if it is %s', (_, bytes) => {
    expect(() => readArchiveFile(join(folderWith({ [ARCHIVE_FILE]: bytes }), ARCHIVE_FILE))).toThrow(SENTENCE)
  })
})

describe('npm run archive', () => {
  const release = (version, commit = version, labs = {}) => ({ version, commit, labs })

  it('takes every lab of a build', async () => {
    const { definitions, courseFormat } = await withBuiltRelease('.', labsOf)
    expect(courseFormat).toBe(COURSE_FORMAT)
    expect(definitions.map(({ id }) => id)).toEqual(
      expect.arrayContaining(listLabs(bundledCourse).map(({ name }) => name)),
    )
  })

  it('keeps the other releases, in the order of their versions', () => {
    const file = join(temporary(), ARCHIVE_FILE)
    const again = release('2.0.0', '2.0.0', { courseFormat: 2 })
    for (const one of [release('2.0.0'), release('1.10.0'), release('1.9.0'), again]) addToArchive(file, one)
    expect(readArchiveFile(file)).toEqual([release('1.9.0'), release('1.10.0'), again])
  })

  it('replaces neither a release by another commit, nor a damaged archive', () => {
    const file = join(folderWith({ [ARCHIVE_FILE]: whole }), ARCHIVE_FILE)
    expect(() => addToArchive(file, release('1.9.0', 'other'))).toThrow('has been archived from 00c08126')
    expect(readFileSync(file).equals(whole)).toBe(true)
    writeFileSync(file, 'damaged')
    expect(() => addToArchive(file, release('2.0.0'))).toThrow(SENTENCE)
    expect(readFileSync(file, 'utf8')).toBe('damaged')
  })
})

it('without the archive, only old data fails, with one sentence, and the journal stays as it is', () => {
  const home = temporary()
  for (const part of ['bin', 'dist', 'package.json']) cpSync(part, join(home, 'program', part), { recursive: true })
  rmSync(join(home, 'program', 'dist', ARCHIVE_FILE))
  const env = environmentIn(home, { NETSPLIT_CONFIG_DIR: join(home, 'stored') })
  const run = (...args) =>
    spawnSync(process.execPath, [join(home, 'program/bin/netsplit.js'), ...args], { env, encoding: 'utf8' })

  expect(run('list')).toMatchObject({ status: 0, stderr: '' })
  expect(run('run', JSON.parse(run('run', 'server', '--json').stdout).code)).toMatchObject({ status: 0, stderr: '' })

  const [sample, journal] = [released('09fa5cb6', 'half-lessons.jsonl'), join(home, 'stored', 'progress.jsonl')]
  cpSync(sample, journal)
  const [oldCode] = readFileSync(released('f186573', 'run-codes.txt'), 'utf8').split(/\s+/)
  for (const target of [oldCode, released('00c08126', 'my-queue.yaml')])
    expect(run('run', target)).toMatchObject({
      status: 2,
      stderr: expect.stringMatching(`^netsplit: .*${SENTENCE}\\s*$`),
    })
  run('progress')
  expect(readFileSync(journal, 'utf8')).toBe(readFileSync(sample, 'utf8'))
})

it('with a damaged archive, Progress has its ideas, and an old mistake says once what is wrong', async () => {
  const home = temporary()
  for (const part of ['bin', 'dist', 'package.json']) cpSync(part, join(home, 'program', part), { recursive: true })
  writeFileSync(join(home, 'program', 'dist', ARCHIVE_FILE), 'damaged')
  const event = { ...answered('cap/cp-or-ap', 'must-refuse', false), id: 'a', v: 1, at: '2026-01-01T12:00:00.000Z' }
  writeFileSync(join(home, 'progress.jsonl'), JSON.stringify(event))
  const args = [join(home, 'program', 'bin', 'netsplit.js')]
  const terminal = startTerminal({ command: process.execPath, args, env: { NETSPLIT_CONFIG_DIR: home } })
  await terminal.runUntil('1 due today')
  terminal.send('\x1b[F\r')
  await terminal.runUntil('›✗ CP or AP')
  terminal.send('\r')
  await terminal.runUntil(/netsplit\s+again/)
  expect(terminal.screen().replace(/\s+/g, ' ').split(SENTENCE)).toHaveLength(2)
})
