import { describe, expect, test, vi } from 'vitest'
import { formatCourseOverview } from '#/cli/commands/home.ts'
import { formatLabList } from '#/cli/commands/lab.ts'
import { formatTrackList } from '#/cli/commands/list.ts'
import { formatRunJson, formatRunReport, formatRunStory } from '#/cli/commands/run/format-run.ts'
import { UsageError } from '#/cli/usage-error.ts'
import { allLessons } from '#/course/content/catalogue/course.ts'
import { parseHistory } from '#/engine/check/history/parse-history.ts'
import { ContentError } from '#/files/content-error.ts'
import { bundledCourse } from '../support/bundled-course.ts'
import { sweepsAreWhole } from '../support/sample.ts'
import { report, tracks } from './samples.ts'
import { netsplit } from './session.ts'

const runOf = async (...args: string[]) => JSON.parse((await netsplit(['run', ...args, '--format', 'json'])).out)
const sandbox = (seed: number) => ({ kind: 'lab', opened: { lab: { id: 'raft' }, run: { seed } } })
const RUN = ['cap/cp-or-ap', '--do', 'w@1000 w@99999999']
const SKIPPED = /^netsplit: w@99999999 was skipped: the run ended at \d+ ms, before its time\n$/
const seven = await runOf('raft', '--seed', '7')
const usual = await runOf('raft')

describe('without a command', () => {
  test('in a terminal the tutor opens', async () => {
    expect(await netsplit([], { terminal: true })).toMatchObject({ exit: 0, out: '', opened: [{ kind: 'home' }] })
  })

  test('with options only, the tutor opens with them', async () => {
    const openTutor = vi.fn()
    await netsplit(['--ascii', '--no-color', '--background', 'light'], { terminal: true, openTutor })
    expect(openTutor.mock.lastCall?.slice(1)).toMatchObject([
      { unicode: false, colour: false, chosenBackground: 'light' },
      { kind: 'home' },
      undefined,
    ])
  })

  test('without a terminal it prints what there is and how to start', async () => {
    const { exit, out, opened } = await netsplit([])
    expect(exit).toBe(0)
    expect(opened).toEqual([])
    expect(out).toContain(`${(await netsplit(['list'])).out}\nHow to start`)
    await expect(formatCourseOverview(tracks, true)).toMatchFileSnapshot('golden/overview.txt')
    expect(await netsplit([], { terminal: true, dumb: true })).toMatchObject({ exit, out, opened })
  })
})

describe('commands that open the screen', () => {
  const starts: readonly [string[], unknown][] = [
    [['learn', 'cap/cp-or-ap'], { kind: 'lesson', lesson: 'cap/cp-or-ap' }],
    [['lab'], sandbox(usual.seed)],
    [['lab', 'raft', '--seed', '7'], sandbox(7)],
    [['lab', 'raft', '--seed=0'], sandbox(0)],
    [['lab', seven.code], sandbox(7)],
    [['quiz'], { kind: 'quiz', topic: null }],
    [['quiz', 'cap', '--all'], { kind: 'quiz', topic: 'cap', all: true }],
    [['quiz', 'cap'], { kind: 'quiz', topic: 'cap' }],
  ]
  test.each(starts)('%j opens what it names', async (argv, start) => {
    expect(await netsplit(argv, { terminal: true })).toMatchObject({ exit: 0, err: '', opened: [start] })
  })

  test('say so when the terminal cannot draw', async () => {
    expect(await netsplit(['learn', 'cap/cp-or-ap'], { terminal: true, dumb: true })).toMatchObject({
      exit: 2,
      out: '',
      err: 'netsplit: "learn" cannot draw its screen because TERM is "dumb"; set INK_SCREEN_READER=true to get it as plain text\n',
      opened: [],
    })
  })

  test('say so when there is no terminal', async () => {
    expect(await netsplit(['learn', 'cap/cp-or-ap'])).toMatchObject({
      exit: 2,
      out: '',
      err: 'netsplit: "learn" needs a terminal; without one, read it with netsplit notes cap/cp-or-ap --full\n',
    })
  })
})

describe('list and lab --list', () => {
  test('list is plain text', async () => {
    const { exit, out } = await netsplit(['list'])
    expect(exit).toBe(0)
    expect(out).toMatch(/cap\/cp-or-ap .* new\n/)
    expect(out).toMatch(/essentials +The essentials +60 min +new\n/)
    await expect(formatTrackList(tracks, true)).toMatchFileSnapshot('golden/list.txt')
  })

  test.runIf(sweepsAreWhole)('teach takes a route that list names, and hands out no file for it', async () => {
    const { out } = await netsplit(['teach', 'interview'])
    expect(out).toContain('netsplit learn interview --workshop')
    expect(out).not.toMatch(/your copy of|There is no time for/)
  })

  test('list --ascii prints only ASCII characters', async () => {
    const { out } = await netsplit(['list', '--ascii'])
    expect(out).toMatch(/^[\n -~]*$/)
    await expect(formatTrackList(tracks, false)).toMatchFileSnapshot('golden/list-ascii.txt')
  })

  test('list --json is an array with exactly the promised members', async () => {
    const rows = JSON.parse((await netsplit(['list', '--json'])).out)
    expect(rows).toHaveLength(allLessons(bundledCourse.index).length)
    expect(Object.keys(rows[0])).toEqual([
      'id',
      'track',
      'title',
      'minutes',
      'goals',
      'quizItems',
      'predictions',
      'claims',
      'status',
      'teaches',
      'puzzles',
      'pages',
    ])
  })

  test('lab --list names lessons and protocols', async () => {
    const { exit, out } = await netsplit(['lab', '--list'])
    expect(exit).toBe(0)
    expect(out).toMatch(/^Labs from lessons\n.* cap\/cp-or-ap .*\nProtocols\n.* raft /s)
    const text = formatLabList([
      { name: 'cap/cp-or-ap', kind: 'lesson', title: 'CP or AP?' },
      { name: 'raft', kind: 'protocol', title: 'Raft' },
    ])
    await expect(text).toMatchFileSnapshot('golden/labs.txt')
  })
})

describe('run', () => {
  test('does not tick a verdict that no read has tested', async () => {
    const reportOf = async script => (await netsplit(['run', 'server', '--do', script])).out
    expect(await reportOf('write(alice x)@100')).toMatch(/\? +linearizable +untested/)
    expect(await reportOf('write(alice x)@100 read(alice x)@1000')).toMatch(/✓ +linearizable +holds/)
  })

  test('says the same in JSON', async () => {
    const { out } = await netsplit(['run', 'server', '--do', 'write(alice x)@100', '--format', 'json'])
    expect(JSON.parse(out).verdicts[0]).toMatchObject({ answer: 'unknown', why: expect.stringContaining('no read') })
  })

  test('plays a lab with the given commands and seed', async () => {
    const { exit, out, err } = await netsplit(['run', 'raft', '--seed', '7', '--do', 'p@500 w@1000'])
    expect(exit).toBe(0)
    expect(out).toContain(':raft:7::p@500,w@1000:')
    expect(err).toBe('')
  })

  test('repeats a run from its run code', async () => {
    expect(await runOf(seven.code)).toEqual(seven)
  })

  test('tells what happened as text without escape codes', async () => {
    const { out } = await netsplit(['run', 'cap/cp-or-ap'])
    expect(out).not.toContain('\u001b')
    await expect(formatRunReport(report, true)).toMatchFileSnapshot('golden/run.txt')
  })

  test('uses ASCII symbols with --ascii', async () => {
    expect((await netsplit(['run', ...RUN])).out).toContain('✓')
    expect((await netsplit(['run', ...RUN, '--ascii'])).out).not.toContain('✓')
    await expect(formatRunReport(report, false)).toMatchFileSnapshot('golden/run-ascii.txt')
  })

  test('--format json is the report, with exactly the promised members', async () => {
    const { out } = await netsplit(['run', 'raft', '--format', 'json'])
    const { story: _, isTested: __, findings, skippedCommands, ...sameNames } = report
    const goals = [
      { id: 'stale', say: 'Make Bob read an old value.', reached: true, atUs: 1_431_500 },
      { id: 'refused', say: 'Make a live node leave a request unanswered.', reached: false, atUs: null },
    ]
    const promised = { ...sameNames, phenomena: findings, skipped: skippedCommands, goals }
    expect(JSON.parse(formatRunJson(report))).toEqual(JSON.parse(JSON.stringify(promised)))
    expect(Object.keys(JSON.parse(out))).toEqual([
      'code',
      'lab',
      'seed',
      'nowUs',
      'trace',
      'history',
      'phenomena',
      'verdicts',
      'goals',
      'skipped',
    ])
  })

  test('knobs are handed on as they were written', async () => {
    expect((await runOf('raft', '--set', 'reads=lease')).code).toContain(':reads=lease:')
  })

  test('--format story tells the run, a sentence a line', async () => {
    const { out, err } = await netsplit(['run', ...RUN, '--format', 'story'])
    expect(err).toMatch(SKIPPED)
    expect(out).toMatch(/1\.000 s {2}Alice /)
    expect(formatRunStory(report, true)).toBe('0.500 s  You cut n1 | n2\n1.431 s  ◆ Bob reads an old value\n')
  })

  test('--format history is a file that check reads', async () => {
    // A file has what the store was asked, and not that a booking began as a plain write.
    const plain = [...RUN, '--set', 'check=off']
    const { out, err } = await netsplit(['run', ...plain, '--format', 'history'])
    const read = parseHistory(out, 'run.json')
    expect(JSON.parse(JSON.stringify(read.history))).toEqual((await runOf(...plain)).history)
    expect(err).toMatch(SKIPPED)
  })

  test('refuses --seed with a run code, which has its own', async () => {
    const { exit, err } = await netsplit(['run', 'netsplit1:raft:7::::a-0abc', '--seed', '1'])
    expect({ exit, err }).toEqual({
      exit: 2,
      err: 'netsplit: a run code has its own seed, switches and commands; leave out --seed, --set and --do\n',
    })
  })
})

describe('wrong usage is one line that says what to do, exit 2', () => {
  const wrong: readonly [string[], string][] = [
    [['lst'], 'there is no command "lst"; did you mean "list"?'],
    [['zzzzzz'], 'there is no command "zzzzzz"; "netsplit --help" lists the commands'],
    [['learn'], '"learn" needs more: use "netsplit learn <lesson>", and see "netsplit learn --help"'],
    [['learn', 'cap/cp-or-pa'], 'there is no lesson "cap/cp-or-pa"; did you mean "cap/cp-or-ap"?'],
    [['learn', 'cp-or-ap'], 'there is no lesson "cp-or-ap"; did you mean "cap/cp-or-ap"?'],
    [['learn', 'quantum/teleport'], 'there is no lesson "quantum/teleport"; "netsplit list" lists the choices'],
    [['learn', 'a/b', 'c'], '"learn" takes no "c"; use "netsplit learn <lesson>"'],
    [['lab', 'rafd'], 'there is no lab "rafd"; did you mean "raft"?'],
    [['run', 'teleport'], 'there is no lab "teleport"; "netsplit lab --list" lists the choices'],
    [['quiz', 'teleport'], 'there is no topic "teleport"; "netsplit list" lists the choices'],
    [['run', 'raft', '--sed', '3'], '"run" has no option "--sed"; did you mean "--seed"?'],
    [['list', '--jsn'], '"list" has no option "--jsn"; did you mean "--json"?'],
    [['--no-colour'], 'there is no option "--no-colour"; did you mean "--no-color"?'],
    [['run', 'raft', '--seed'], '--seed needs a value; see "netsplit run --help"'],
    [
      ['run', 'raft', '--seed', '1.5'],
      '--seed "1.5" is not a valid seed; give a whole number from 0 to 9007199254740991, as in --seed 7',
    ],
    [
      ['run', 'raft', '--seed', '99999999999999999999'],
      '--seed "99999999999999999999" is not a valid seed; give a whole number from 0 to 9007199254740991, as in --seed 7',
    ],
    [
      ['run', 'raft', '--format', 'yaml'],
      '--format takes text, story, json, history, svg, cast, mermaid, shiviz, summary, not "yaml"',
    ],
    [['check', 'f', '--model', 'queue'], '--model takes register, cas-register, kv, counter, set, mutex, not "queue"'],
    [['progress', 'delete'], '"progress" takes show, export, import, reset, not "delete"'],
    [['progress', 'export'], '"progress export" needs a file, as in: netsplit progress export progress.jsonl'],
    [['progress', 'show', 'x'], '"progress show" takes no file; leave out "x"'],
    [['lesson'], '"lesson" needs more: use "netsplit lesson <action> [target]", and see "netsplit lesson --help"'],
    [['lesson', 'make', 'x'], '"lesson" takes new, check, not "make"'],
    [['lesson', 'new'], '"lesson new" needs a name for the lesson, as in: netsplit lesson new first-steps'],
    [
      ['lesson', 'new', '../My Lesson'],
      '"../My Lesson" is not a valid lesson name; use lower-case letters, digits and dashes, as in first-steps or my-track/first-steps',
    ],
    [['list', '--lessons', '/nowhere'], 'there is no folder "/nowhere"; --lessons takes a folder with a course.yaml'],
  ]
  test.each(wrong)('%j', async (argv, sentence) => {
    const { exit, out, err } = await netsplit(argv, { terminal: true })
    expect({ exit, out, err }).toEqual({ exit: 2, out: '', err: `netsplit: ${sentence}\n` })
  })

  test('escape sequences and line breaks in arguments are not echoed', async () => {
    const { err } = await netsplit(['learn', 'cap\u001b]0;owned\u0007/x\n\u202ey'])
    expect(err).toBe('netsplit: there is no lesson "cap/x y"; "netsplit list" lists the choices\n')
  })

  test('an unknown command with escape sequences is not echoed as it is', async () => {
    const { err } = await netsplit(['\u001b[31mred'])
    expect(err).toContain('there is no command "red";')
  })

  test('a word of ten thousand letters is shortened', async () => {
    const { err } = await netsplit(['learn', 'x'.repeat(10_000)])
    expect(err.length).toBeLessThan(200)
  })
})

describe('errors while a command runs', () => {
  const failing = (error: Error) => ({ terminal: true, openTutor: () => Promise.reject(error) })

  test('a content or usage error prints only its message, and exits with 2', async () => {
    for (const error of [
      new ContentError({ file: 'lab.yaml', line: 3, column: 5 }, 'there is no node n9'),
      new UsageError('lab.yaml:3:5: there is no node n9'),
    ])
      expect(await netsplit(['lab'], failing(error))).toMatchObject({
        exit: 2,
        out: '',
        err: 'netsplit: lab.yaml:3:5: there is no node n9\n',
      })
  })

  test('a defect says that it is one; the stack is shown with --verbose only', async () => {
    const error = new TypeError('x is not a function\n\u001b[2J')
    const quiet = await netsplit(['lab'], failing(error))
    expect(quiet).toMatchObject({
      exit: 2,
      err: 'netsplit: internal error: x is not a function ; please report this bug with the output of --verbose\n',
    })
    const loud = await netsplit(['lab', '--verbose'], failing(error))
    expect(loud.err).toContain('run-cli.slow.test')
    expect(loud.err).not.toContain('\u001b')
  })
})

test('the lab of a puzzle runs under its own id', async () => {
  const { out } = await netsplit(['run', 'start/one-click/puzzle', '--do', 'd@0 w@0 z@1000', '--format', 'story'])
  expect(out).toContain('Alice paid again for the same click')
})
