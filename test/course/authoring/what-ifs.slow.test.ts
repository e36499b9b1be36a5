import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { netsplit } from '../../cli/session.ts'

const LESSON = `---
id: talks/room
title: The room
minutes: 5
about: A talk moves.
recap: A copy can be old.
teaches: [Spot an old copy]
sources: [{ cite: A book }]
---

## Once
start: r@1000
keys: a

Bob looks once.

## Twice
start: r@1000 write(alice room 202)@2000 r@3000

Bob looks twice.
`

const check = ({ result = 'answer: bob.read#2', truth = 'bob ok' }) => {
  const root = mkdtempSync(join(tmpdir(), 'netsplit-what-ifs-'))
  onTestFinished(() => rmSync(root, { recursive: true }))
  const folder = join(root, 'talks', 'room')
  mkdirSync(folder, { recursive: true })
  writeFileSync(join(folder, 'lesson.md'), LESSON)
  writeFileSync(
    join(folder, 'lab.yaml'),
    `results: [{ say: Bob, ${result} }]
whatIf: { twice: [{ ask: What if he looks later?, change: r@7000, why: The copy expires., truth: ${truth} }] }
nodes: { alice: { role: client }, bob: { role: client }, cache: { role: cache }, db: { role: store } }
roles:
  client: { protocol: client, config: { servers: [cache] } }
  cache: { protocol: cache, config: { downstream: [db], ttlMs: 5000, invalidate: never } }
  store: { protocol: server }
script: write(alice room 101)@0
openAtMs: 500
untilMs: 8000
keys: { r: { do: read(bob room), label: Bob looks }, a: { do: read(alice room), label: Alice looks } }
`,
  )
  return netsplit(['lesson', 'check', folder])
}

test('the summary counts results and what-ifs', async () => {
  expect((await check({})).out).toContain('0 questions, 1 result, 1 what-if\n')
})

test.each(['answer: bob.read#7', 'wait: bob.write', 'served: alice.write#1', 'answer: bob.read#2, on: [once]'])(
  'warns that nobody makes the request in %s',
  async result => {
    const { exit, err } = await check({ result })
    expect(exit).toBe(0)
    expect(err).toMatch(/lab\.yaml:1\b.*warning: "Bob" reads "no request"/)
  },
)

test.each([
  ['page', 'answer: bob.read#2'],
  ['key', 'answer: alice.read'],
  ['question', 'answer: bob.read#3'],
])('accepts a request that only one %s makes', async (_, result) => {
  expect(await check({ result })).toMatchObject({ exit: 0, err: '' })
})

test.each([
  ['bob.read#3 ok =101', 'bob#3 (read room) ended ok with the value 202, not'],
  ['alice.write#2 ok =101', 'ended ok with the value 202, not'],
  ['bob.read#2 ok from db', 'ended ok at cache, not'],
  ['db has room=101', '(db has room=202)'],
  ['db has hall=101', '(db has no hall)'],
  ['cache shows hits=5', '(cache shows hits="1")'],
])('the false truth %s is reported with what happened', async (truth, message) => {
  expect((await check({ truth })).out).toContain(message)
})

test.each([
  ['is: [old, { text: new, when: bob ok }]', '"old" always applies'],
  ['answer: bob.read, is: "room {value"', 'would show a brace'],
  ['answer: bob.read, is: "room {{value}}"', 'would show a brace'],
  ['who: db is up, of: "cache,db"', 'write * for the node'],
  ['howMany: db is up, of: "cache,db"', 'write * for the node'],
  ['is: ["{value}", none]', 'nothing gives this result a {value}'],
])('warns that %s cannot work', async (result, problem) => {
  const { exit, err } = await check({ result })
  expect(exit).toBe(0)
  expect(err).toMatch(/lab\.yaml:1:\d+: warning: /)
  expect(err).toContain(problem)
})

test.each(['answer: bob.read, is: ["room {value}", none]', 'who: "* is up", of: "cache, db"'])(
  'accepts %s',
  async result => {
    expect(await check({ result })).toMatchObject({ exit: 0, err: '' })
  },
)
