import { expect, test } from 'vitest'
import { folderWith } from '../../../cli/folder-with.ts'
import { netsplit } from '../../../cli/session.ts'
import { withForwardSlashes } from '../../../support/platform.ts'
import { parseTiny, tinyLesson } from '../../tiny-lesson.ts'

const LESSON = `${tinyLesson.lesson.replace('[lose](glossary:message-loss)', 'lose')}\n## Questions\nquestions:\n`
const SANDBOX_LAB = `about: A server.\n${tinyLesson.lab.split('predictions:')[0]}`

/** Checks a course that has the tiny lesson and these changed files. It must pass, and its warnings are returned. */
const warningsOf = async (files: Record<string, string>): Promise<readonly string[]> => {
  const folder = folderWith({
    'course.yaml': 'tracks: [{ id: trial, title: Trial, lessons: [tiny] }]',
    'trial/tiny/lesson.md': LESSON,
    'trial/tiny/lab.yaml': tinyLesson.lab,
    'trial/tiny/quiz.yaml': tinyLesson.quiz,
    ...files,
  })
  const { exit, out, err } = await netsplit(['lesson', 'check', folder])
  expect({ exit, out }).toEqual({ exit: 0, out: expect.stringContaining('ok  trial/tiny') })
  const lines = withForwardSlashes(err.replaceAll(`netsplit: ${folder}`, ''))
    .split('\n')
    .slice(0, -1)
  return lines.map(line => line.replace('/trial/tiny/', ''))
}

const labWith = (added: string) => warningsOf({ 'trial/tiny/lab.yaml': `${tinyLesson.lab}${added}\n` })
const editedLab = (from: string, to: string) => warningsOf({ 'trial/tiny/lab.yaml': tinyLesson.lab.replace(from, to) })
const editedLesson = (from: string, to: string) => warningsOf({ 'trial/tiny/lesson.md': LESSON.replace(from, to) })

const FACT = 'no machine shows the fact "caried out" in any run that was tried; did you mean "carried out"?'

test.each([
  ['a claim', `  - { id: c, run: { do: w@100 }, seeds: 1, expect: 'not n1 shows "caried out"=2' }`],
  ['a command', `script: 'crash(n1)@when(measure fact "caried out" of n1 >= 5)'`],
  ['a chart', `charts: [{ title: Work, unit: count, bars: [{ say: n1, measure: 'fact "caried out" of n1' }] }]`],
  ['a label', `panels: { p: { kind: tree, title: T, nodes: [{ id: a, label: '{fact "caried out" of n1} done' }] } }`],
])('a misspelt fact in %s is a warning', async (_, added) => {
  const [warning, ...others] = await labWith(added)
  expect([warning?.replace(/:\d+: /, ': '), ...others]).toEqual([`lab.yaml:20: warning: ${FACT}`])
})

test('a misspelt fact in the settings of a page is a warning', async () => {
  expect(await editedLesson('at: alice.write ok', 'at: alice.write ok or n1 shows "caried out"=1')).toEqual([
    `lesson.md:21: warning: ${FACT}`,
  ])
})

test.each([
  ['cards: { store: ["{caried out|wrap}"] }', /key or fact "caried out".*did you mean "carried out"/],
  ['cardSets: { few: { store: ["{price}"] } }', /key or fact "price".*correct its spelling, or remove it/],
  [
    "panels: { p: { kind: tree, title: T, nodes: [{ id: a, label: '{alice.anser}' }] } }",
    /"anser".*did you mean "answer"/,
  ],
  ['story: { ask write: Hello }', /event "ask write".*did you mean "asks write"/],
  ['story: { alise answered: Hello }', /event "alise answered".*did you mean "alice answered"/],
  ['story: { n1 aplied: Hello }', /event "n1 aplied".*did you mean "n1 applied"/],
])('%s is a warning', async (added, warning) => {
  expect(await labWith(added)).toEqual([expect.stringMatching(warning)])
})

test('names that exist are no warning, even if only a switch or a request brings them up', async () => {
  const cards = 'cards: { store: ["{x}", "{role}", "{carried out}", "{held back}"] }'
  const story = 'story: { alice refused read: a, stale-read: b, n1 applied: c, after crash: d, lost answer: e }'
  const lab = tinyLesson.lab.replace('store.deduplicate', 'store.inOrder')
  expect(await warningsOf({ 'trial/tiny/lab.yaml': `${lab}${cards}\n${story}` })).toEqual([])
})

test.each([
  ['a role', '{ protocol: client }', '{ protocol: client, config: { servers: [n1..n2] } }', 'lab.yaml:2:'],
  ['a node', '{ role: client }', '{ role: client, config: { servers: [n1, n2] } }', 'lab.yaml:1:'],
  ['a switch', 'off: {}', 'off: { set: { alice.at: n2 } }', 'lab.yaml:5:'],
  [
    'another protocol',
    'off: {}',
    'off: { roles: { client: { protocol: client, config: { at: n2 } } } }',
    'lab.yaml:5:',
  ],
])('an unknown node in the options of %s is a warning', async (_, from, to, place) => {
  const lab = `${SANDBOX_LAB.replace('about: A server.\n', '').replace(from, to)}about: A server.\n`
  expect(await warningsOf({ 'labs/lab.yaml': lab })).toEqual([
    expect.stringMatching(`^/labs/${place}\\d+: warning: there is no node or address "n2"; did you mean "n1"\\?$`),
  ])
})

test("an option may have a value that the role's other protocol lacks", async () => {
  const lab = `nodes: { alice: { role: client }, n1: { role: store } }
roles: { client: { protocol: client }, store: { protocol: raft } }
untilMs: 1000
about: A server.
knobs:
  store:
    values:
      log: {}
      backup: { roles: { store: { protocol: primary-backup, config: { reads: clean } } } }
`
  expect(await warningsOf({ 'labs/lab.yaml': lab })).toEqual([])
})

test('an address counts as a node, and so does an empty name', async () => {
  const config = '{ protocol: client, config: { servers: [n1, db], at: "" } } '
  expect(
    await editedLab('roles: { client: { protocol: client }', `addresses: { db: n1 }\nroles: { client: ${config}`),
  ).toEqual([])
})

test('a glossary link under "More" without an entry is a warning', async () => {
  expect(await editedLesson('Get one.', 'Get one.\n\n### More\n\nA [quorum](glossary:qorum).')).toEqual([
    'lesson.md:27: warning: the glossary has no entry "qorum"; add it to glossary.yaml or remove the link',
  ])
})

test('a page setting that is given twice is a warning', async () => {
  expect(await editedLesson('keys: w', 'keys: i\nkeys: w')).toEqual([
    'lesson.md:12: warning: this page sets "keys:" again below, so this line has no effect; remove one of them',
  ])
})

test('a lab that runs for a day and has a digit as a key is checked too', async () => {
  const lab = `about: Raft.
nodes: { alice: { role: client }, n1..n3: { role: store } }
roles: { client: { protocol: client, config: { servers: [n1, m2] } }, store: { protocol: raft } }
untilMs: 86400000
keys: { 1: write(alice x), k: crash(n3) }
cards: { store: ["{comitIndex}"] }`
  expect(await warningsOf({ 'labs/long.yaml': lab })).toEqual([
    expect.stringContaining('no node or address "m2"; did you mean "n2"?'),
    expect.stringContaining('did you mean "commitIndex"?'),
  ])
})

const WITH_CACHE = tinyLesson.lab
  .replace('n1: { role: store } }', 'n1: { role: store }, cache: { role: cache } }')
  .replace('roles: { ', 'roles: { cache: { protocol: service, config: { downstream: [n1] } }, ')

test.each([
  ['cards: { store: ["{x}"], cache: ["$ {x}"] }', '{x} is empty on the card of cache'],
  ['cardSets: { few: { store: ["{calls made|times}"] } }', '{calls made} is empty on the card of store'],
  [
    "panels: { p: { kind: gauges, title: T, gauges: [{ label: a, amount: ok }], caption: '{cache.x}' } }",
    'p.caption is empty',
  ],
  [
    'panels: { p: { kind: table, title: T, columns: [a], rows: [{ label: b, cells: [c] }], notes: [ok, { text: Down, when: n1 is down }] } }',
    'p.notes.1 is empty',
  ],
  [
    "panels: { p: { kind: tree, title: T, nodes: [{ id: a, label: '{latency of alice} {cache.x}' }] } }",
    'p.nodes.0.label is empty',
  ],
])('%s is a warning, because it never shows a value', async (added, warning) => {
  expect(await warningsOf({ 'trial/tiny/lab.yaml': `${WITH_CACHE}${added}` })).toEqual([
    expect.stringMatching(new RegExp(`^lab.yaml:20:\\d+: warning: ${warning.replace(/[{}]/g, '\\$&')} in every run`)),
  ])
})

test.each([
  "''",
  '{ text: Again, when: knob i=on }',
  '{ text: Silence, when: measure waiting >= 0.1 }',
  '{ text: Done, when: ended }',
  "[{ text: Down, when: n1 is down }, '{n1.x}']",
])('the label %s is no warning, because it is blank on purpose or some run fills it', async label => {
  expect(await labWith(`panels: { p: { kind: tree, title: T, nodes: [{ id: a, label: ${label} }] } }`)).toEqual([])
})

test.each([
  ['{ kind: ttl }', 'this lab has none'],
  ['{ kind: ttl, rows: [{ at: cache }] }', 'cache runs another protocol'],
])('the panel %s on a service is a warning', async (panel, reason) => {
  const lab = tinyLesson.lab
    .replace('nodes: { ', 'nodes: { cache: { role: cache }, ')
    .replace('roles: { ', 'roles: { cache: { protocol: service, config: { downstream: [n1], cacheMs: 500 } }, ')
    .replace('protocol: client', 'protocol: client, config: { servers: [n1] }')
  expect(await warningsOf({ 'trial/tiny/lab.yaml': `${lab}panels: { life: ${panel} }\n` })).toEqual([
    expect.stringMatching(`^lab.yaml:20:.*a ttl panel reads only a cache, a name-registry or a locator, and ${reason}`),
  ])
})

test('the warning for a hyphenated fact name suggests the quoted name with a space', async () => {
  const [warning] = await labWith(`script: 'crash(n1)@when(measure fact carried-out of n1 >= 5)'`)
  expect(warning).toContain('did you mean "carried out", with the quotes?')
})

test("a solution that fails for lack of its page's start: is told so", async () => {
  const folder = folderWith({
    'course.yaml': 'tracks: [{ id: trial, title: Trial, lessons: [tiny] }]',
    'trial/tiny/lesson.md': LESSON,
    'trial/tiny/lab.yaml': tinyLesson.lab.replace('solution: w@100', 'solution: read(alice x)@500'),
    'trial/tiny/quiz.yaml': tinyLesson.quiz,
  })
  const { out } = await netsplit(['lesson', 'check', folder])
  expect(out).toContain(`It leaves out the page's "start: i=on w@100"`)
})

test("a wrong attempt that leaves out its page's start: is a warning", async () => {
  expect(await editedLab('do: cut(alice|n1) w@100', 'do: cut(alice|n1)')).toEqual([
    expect.stringMatching(/^lab.yaml:14:\d+: warning: no learner can make this attempt.*"start: i=on w@100"/),
  ])
})

const claimThat = (condition: string, rest = '') =>
  labWith(`  - { id: c, run: { do: w@100 }, seeds: 1, expect: '${condition}'${rest} }`)

test.each([
  ['not n1 has y=1', '', 'has the key "y"'],
  ['not n1 is sever', '', 'has the role "sever" in any run that was tried; did you mean "server"?'],
  ['n1 is dwon', ', in: never', 'did you mean "down"?'],
  ['not (alice.write ok key y before 900)', '', 'has the key "y"'],
  ['not see stale-read key y', '', 'has the key "y"'],
  ['not lost like wirte', '', 'no label of a message begins with "wirte"'],
])('a misspelt name that makes "%s"%s true is a warning', async (condition, rest, text) => {
  const warnings = await claimThat(condition, rest)
  expect(warnings).toEqual([expect.stringContaining(text)])
  expect(warnings[0]).toMatch(/^lab\.yaml:20:/)
})

test('valid names in a negated claim, and prose that resembles a condition, get no warning', async () => {
  expect(await claimThat('not (n1 has x=9 or n1 is paused or lost like write)', ', say: n1 is late')).toEqual([])
})

const withStem = (stem: string) => warningsOf({ 'trial/tiny/quiz.yaml': tinyLesson.quiz.replace('Which?', stem) })

test.each([
  ['Request #2 is lost. Which?', 'ends before "#2 is lost. Which?"'],
  ['One is lost. #2 or not?', 'ends before "#2 or not?"'],
  ['Which # of replicas', 'ends before "# of replicas"'],
  ['Who reads #general', 'ends before "#general"'],
  ['What does # mean here?', 'ends before "# mean here?"'],
  ['Who gets request\n      #2?', 'ends before "#2?"'],
  ['!Important Which?', 'drops "!Important"'],
  ['&c. means what?', 'drops "&c."'],
])('the question %j, which YAML cuts short, is a warning', async (stem, text) => {
  const warnings = await withStem(stem)
  expect(warnings).toEqual([expect.stringContaining(text)])
  expect(warnings[0]).toMatch(/^quiz\.yaml:4: warning: .*put quotes around the whole text$/)
})

test.each([
  '"Request #2?"',
  'Which? # too easy?',
  'Which in C#?',
  'Pick one # Reword this',
  'Pick one\n    # the options.',
])('the question %j is not truncated by YAML, and gets no warning', async stem => {
  expect(await withStem(stem)).toEqual([])
})

test('a # that cuts text short is found in every file of a course', async () => {
  const warnings = await warningsOf({
    'course.yaml': 'tracks:\n  - id: trial\n    title: Week #1\n    lessons: [tiny]',
    'trial/tiny/lesson.md': LESSON.replace('A tiny lesson', 'Lesson #1'),
    'trial/tiny/lab.yaml': `${tinyLesson.lab.replace('2000', '2000 #3000')}story:\n  asks write: Alice sends #1\n`,
  })
  expect(warnings.map(warning => warning.split(': ')[0])).toEqual(['/course.yaml:3', 'lab.yaml:21', 'lesson.md:3'])
})

test.each([
  ['questions: Try these.', /lesson\.md:\d+: warning: the text after "questions:" is ignored/],
  ['questions:\n\n## End\nshow: nothing\nstop: alice ok => Done.\n\nWords.', /nobody sees this stop/],
])('text that no page shows is a warning: %j', async (text, message) => {
  expect(await editedLesson('questions:', text)).toEqual([expect.stringMatching(message)])
})

test('"at:" on a prediction is a warning, unless its picture is the logs', async () => {
  expect(await editedLesson('predict: answer', 'predict: answer\nat: alice.write ok')).toEqual([
    expect.stringMatching(/lesson\.md:\d+: warning: the picture of a prediction ignores "at:"/),
  ])
  expect(await editedLesson('predict: answer', 'predict: answer\nat: alice.write ok\nshow: logs')).toEqual([])
})

test('an "at:" that never holds in the run of its page is a warning', async () => {
  expect(await editedLesson('start: i=on w@100', 'start: i=on w@100\nat: ended')).toEqual([
    expect.stringMatching(/lesson\.md:\d+: warning: "at: ended" never holds in the run of "start:"/),
  ])
  expect(await editedLesson('start: i=on w@100', 'start: i=on w@100\nat: alice invoked')).toEqual([])
})

test.each(['quiz.yml', 'quiz.yaml.txt'])('a quiz in %s is a warning', async name => {
  expect(await warningsOf({ [`trial/${name}`]: tinyLesson.quiz })).toEqual([
    `/trial/${name}: warning: netsplit does not read this file; rename it to quiz.yaml`,
  ])
})

test('deduplicate without idempotency keys is a warning', async () => {
  expect(await editedLab(', client.idempotencyKeys: true', '')).toEqual([
    expect.stringMatching(
      /^lab\.yaml:5:\d+: warning: "deduplicate" does nothing without "idempotencyKeys: true" on a client/,
    ),
  ])
})

test("a step's texts are checked like those of a result", async () => {
  const step =
    '{ say: OK, when: alice ok, now: "{ok of alice", because: [{ text: Late. }, { text: Cut., when: did cut }] }'
  expect(await editedLab('when: alice.write ok, solution', `steps: [${step}], solution`)).toEqual([
    expect.stringContaining('would show a brace'),
    expect.stringContaining('"Late." always applies'),
  ])
})

test.each([
  ['2*3*4 tills', 'the stars in "2*3*4" mark emphasis'],
  ['n*m or k*l', 'the stars in "n*m or k*l" mark emphasis'],
  ['- *from* 2**10 to 2**20', 'the stars in "2**10 to 2**20" mark emphasis'],
  ['| a |\n|-|\n| f(x)*y*z |', 'the stars in "f(x)*y*z" mark emphasis'],
  ['Done &check;', '&check; is shown as it is typed'],
])('%j is a warning, because it would not be shown as it is meant', async (text, problem) => {
  const warnings = await editedLesson('They ', `${text}\n\nThey `)
  expect(warnings).toEqual([expect.stringMatching(/^lesson\.md:\d+: warning: /)])
  expect(warnings[0]).toContain(problem)
})

test('emphasis that is meant, and stars that stay, get no warning', async () => {
  const text = '**A**tomic, (*so*), 2\\*3\\*4, `a*b*c`, 2 * 3 * 4, 很**重要**的 &euro; \\&check;'
  expect(await editedLesson('They ', `${text}\n\nThey `)).toEqual([])
})

test('a map whose cards overlap is a warning', async () => {
  const rows = [0, 1, 2, 3, 4].map(row => Array.from({ length: 10 }, (_, at) => `x${10 * row + at + 1}`).join(' '))
  const lab = tinyLesson.lab.replace('n1: { role: store }', '$&, x1..x50: { role: store }')
  expect(await warningsOf({ 'trial/tiny/lab.yaml': `${lab}map: ${JSON.stringify(['alice n1', ...rows])}\n` })).toEqual([
    expect.stringMatching(/^lesson\.md:\d+: warning: at 80x24, \d+ cards of the map overlap/),
  ])
})

test('an entry of handsOn.people behind another for the same page is a warning', async () => {
  const page = parseTiny({}).pages[0].id
  const entry = on => ({ ...(on && { on: [page] }), keys: [{ key: 'z', do: 'read(alice x)', label: 'Alice looks' }] })
  const warningsFor = (...ons) => labWith(`handsOn: ${JSON.stringify({ people: ons.map(entry) })}`)
  expect(await warningsFor(false, true)).toEqual([expect.stringContaining('this one never applies')])
  expect(await warningsFor(true, true)).toEqual([expect.stringContaining(`is for the page ${page} too`)])
  expect(await warningsFor(true, false)).toEqual([])
})
