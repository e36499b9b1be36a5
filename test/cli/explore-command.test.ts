import { expect, test } from 'vitest'
import { netsplit } from './session.ts'

const FOUND = ['server', '--set', 'again=at-once', '--find', 'duplicate-applied']
const NONE = ['server', '--do', 'write(alice x)', '--find', 'two-leaders']

const explore = (...args: string[]) => {
  let ms = 0
  return netsplit(['explore', ...args], { now: () => ms++ })
}

const nothing = { found: false, code: null, trace: [] }
const found = { found: true, code: expect.stringContaining(':server:'), trace: expect.any(Array) }

test.each([
  { what: 'found', args: FOUND, report: { ...found, depth: 6, complete: true }, exit: 1 },
  { what: 'none', args: NONE, report: { ...nothing, states: 9, complete: true }, exit: 0 },
  {
    what: 'undecided',
    args: ['raft', '--set', 'load=off', '--find', 'stale-read', '--seconds', '0.001'],
    report: { ...nothing, complete: false },
    exit: 3,
  },
])('explore, $what: exit $exit', async ({ args, report, exit }) => {
  const told = await explore(...args, '--format', 'json')
  expect(told.exit).toBe(exit)
  expect(JSON.parse(told.out)).toEqual({ states: expect.any(Number), depth: expect.any(Number), ...report })
})

test('explore prints its bounds', async () => {
  const { out } = await explore(...NONE, '--faults', 'cut,crash', '--depth', '20')
  expect(out).toContain('runs of up to 20 steps; messages in every order; up to 2 faults (cut, crash)')
})

test('explore --count counts the orders', async () => {
  expect((await explore(...FOUND, '--count')).out).toContain('27 orders, 0 of')
})

test('explore --count says when there are too many orders', async () => {
  const many = ['raft', '--set', 'load=off', '--find', 'stale-read', '--depth', '1', '--count']
  expect((await explore(...many)).out).toMatch(/^There are too many orders to count\.\n\nNo run shows/)
  expect(JSON.parse((await explore(...many, '--format', 'json')).out)).toMatchObject({ orders: null, showing: null })
})

test.each([
  ['stale-read', 'w b', 'nobody reads'],
  ['acked-write-lost', 'r', 'nobody writes'],
  ['new-then-old', 'w r', 'it takes 2 reads and there is only 1'],
])('explore rules %s out without a search if the requests are "%s"', async (finding, requests, missing) => {
  const args = ['raft', '--do', requests, '--find', finding]
  expect(await explore(...args)).toMatchObject({ exit: 0, out: expect.stringContaining(`because ${missing}.`) })
  expect(JSON.parse((await explore(...args, '--format', 'json')).out)).toMatchObject({ states: 0, missing })
})

test("the requests of a lab's own script count", async () => {
  const { out } = await explore('atlas/etcd', '--do', 'r', '--find', 'stale-read', '--seconds', '0.001')
  expect(out).toMatch(/^Undecided/)
})
