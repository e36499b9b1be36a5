import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { folderWith } from '../../cli/folder-with.ts'
import { netsplit } from '../../cli/session.ts'

/** The lesson that `lesson new` writes, with one slip. `line` is where the last line of the slip ends up. */
const courseWith = async (file, from, to) => {
  const course = folderWith({ 'notes.txt': '' })
  await netsplit(['--lessons', course, 'lesson', 'new', 'my/one'])
  const path = join(course, 'my/one', file)
  const text = readFileSync(path, 'utf8')
  const at = text.indexOf(from)
  expect(at).toBeGreaterThanOrEqual(0)
  writeFileSync(path, text.slice(0, at) + to + text.slice(at + from.length))
  return {
    course,
    line: (text.slice(0, at) + to).split('\n').length,
    check: () => netsplit(['lesson', 'check', course]),
    notes: () => netsplit(['--lessons', course, 'notes', 'my/one', '--full']),
  }
}

const STEP = '{ say: Cut, why: So. }'
const ORDER = `items:\n  - { id: o, kind: order, stem: When?, steps: [${STEP}, { say: Write, why: So. }, ${STEP}] }`

it.each([
  [
    'two machines of one name',
    'lab.yaml',
    'untilMs: 4000',
    'untilMs: 4000\ncalled: { office: Paris, till: paris }',
    'office is called "paris" too',
  ],
  [
    "another machine's id as a name",
    'lab.yaml',
    'untilMs: 4000',
    'untilMs: 4000\ncalled: { office: the till }',
    'till is called "till" too',
  ],
  [
    'a name that a switch repeats',
    'lab.yaml',
    'late: { label',
    'late: { called: { till: office }, label',
    'office is called "office" too',
  ],
  [
    'the same option twice',
    'quiz.yaml',
    'say: Alice raises the price twice.',
    'say: A faster  cable.',
    'an earlier option has the same text',
  ],
  ['the same step twice', 'quiz.yaml', 'items:', ORDER, 'an earlier step has the same text, "Cut"'],
  [
    'the same prediction twice',
    'lab.yaml',
    '- say: He has to wait',
    '- id: other\n        say: $2, the old price',
    'an earlier option has the same text',
  ],
  [
    'two values with one label',
    'lab.yaml',
    'label: after copy',
    'label: at once',
    'an earlier value has the same text',
  ],
])('%s is an error at its line, and the course still loads', async (_, file, from, to, problem) => {
  const { line, check, notes } = await courseWith(file, from, to)
  const { exit, out } = await check()
  expect(exit).toBe(1)
  expect(out).toMatch(new RegExp(`${file}:${line}:\\d+: ${problem}`))
  expect((await notes()).exit).toBe(0)
})

it.each([
  [
    'switches',
    'when: bob.read ok, solution: { knobs: { ok: late }, do: "w@600 r@1500" }',
    'keys: o\nstart: w@600 r@1500',
    1,
  ],
  ['moves', 'when: alice.write ok, solution: w@600', 'keys: w\nstart:', 1],
  ['moves that it needs', 'when: alice.write#2 ok, solution: w@600', 'keys: w\nstart:', 0],
  ['nothing to press', 'when: alice.write#2 ok, solution: w@600', 'start: w@600', 0],
])('a goal that is met before any key is judged rightly on a page with %s', async (_, goal, settings, errors) => {
  const { line, check, course } = await courseWith('lab.yaml', 'goals:', `goals:\n  - { id: free, say: Sell, ${goal} }`)
  const page = join(course, 'my/one/lesson.md')
  const text = readFileSync(page, 'utf8')
  writeFileSync(page, text.replace('## Questions', `## Free\ngoal: free\n${settings}\n\nSell.\n\n## Questions`))
  const { exit, out } = await check()
  const found = out.match(new RegExp(`lab.yaml:${line}:\\d+: the goal free is reached before`, 'g')) ?? []
  expect([exit, found.length]).toEqual([errors, errors])
})

it('a blank line that detaches settings from their page is an error at that line', async () => {
  const { line, check } = await courseWith('lesson.md', '\ngoal: ', '\n\ngoal: ')
  const { exit, out } = await check()
  expect(exit).toBe(1)
  expect(out).toContain(`lesson.md:${line - 1}: this blank line ends the page's settings, so "goal: `)
  expect(out).not.toContain('no page sets')
})

const LAST_LINE = 'So ask how late a copy may be before you rely on it.'
const TABLE = '1. Compare.\n\n   | Where | Price |\n   |---|---|\n   | till | 2 |'

it.each([
  ["a lesson's question", 'lesson.md', 'Does an OK mean', 'Does an **OK** mean', 'so **OK** is shown as it is typed'],
  ["a page's title", 'lesson.md', '## An OK is', '## An `OK` is', 'so `OK` is shown as it is typed'],
  ['an option', 'quiz.yaml', 'A faster cable', 'A *faster* cable', 'so *faster* is shown as it is typed'],
  [
    'a tip',
    'lab.yaml',
    'Cut the cable before',
    'Cut the [cable](glossary:partition) before',
    'is shown as it is typed',
  ],
  ['a rule in a quote', 'lesson.md', LAST_LINE, '> Ask.\n>\n> ***', '"***" is shown as it is typed'],
  [
    'a link in a listed table',
    'lesson.md',
    LAST_LINE,
    TABLE.replace('till', '[till](glossary:none)'),
    'cannot have links',
  ],
  ['an overfull row in a list', 'lesson.md', LAST_LINE, `${TABLE} 3 |`, 'this row has more cells'],
])('Markdown that is shown raw in %s is a warning at its line', async (_, file, from, to, problem) => {
  const { line, check } = await courseWith(file, from, to)
  const { exit, err } = await check()
  expect(exit).toBe(0)
  expect(err).toContain(`${file}:${line}: warning: `)
  expect(err).toContain(problem)
})

it('a table in a list is a table', async () => {
  const { check, notes } = await courseWith('lesson.md', LAST_LINE, TABLE)
  expect(await check()).toMatchObject({ exit: 0, err: '' })
  expect((await notes()).out).toContain('1. Compare.\n\n   | Where | Price |\n   | --- | --- |\n   | till | 2 |')
})
