import { expect, it } from 'vitest'
import { DIRECT } from '../design/briefs/tickets.ts'
import { netsplit } from './session.ts'

const check = (set: string, ...more: string[]) => netsplit(['design', 'tickets', '--check', '--set', set, ...more])

it('the list has every decision with its values, which are single words', async () => {
  const [brief] = JSON.parse((await netsplit(['design', '--list', '--json'])).out)
  expect(brief.id).toBe('tickets')
  expect(brief.decisions).toHaveLength(11)
  expect(brief.decisions[0]).toMatchObject({ id: 'servers', values: ['1', '2', '3', '4'] })
  for (const { values } of brief.decisions) for (const value of values) expect(value).toMatch(/^[\w-]+$/)
})

it('a design that passes exits with 0', async () => {
  const { exit, out } = await check(DIRECT, '--json')
  expect({ exit, ...JSON.parse(out) }).toMatchObject({ exit: 0, passed: true, cost: 190, round: 'failover' })
  expect(JSON.parse(out).days[0]).toMatchObject({ title: 'calm', runs: 5, example: null })
})

it('a design that fails exits with 1, and tells a story that fits 80 columns', async () => {
  const { exit, out } = await check(`${DIRECT} bank-key=no`)
  expect(exit).toBe(1)
  expect(out).toContain('Broken: Nobody pays twice.')
  expect(out).toContain('netsplit learn start/one-click')
  expect(out.split('\n').filter(row => row.length > 80)).toEqual([])
})

it.each([
  [['tickets', '--check', '--set', 'server=2'], 'did you mean "servers"?'],
  [['tickets', '--check', '--set', 'servers=9'], 'there are 1, 2, 3, 4'],
  [['tickets', '--check', '--set', 'queue'], 'write it like servers=2'],
  [['tickets', '--check', '--set', 'constructor=1'], 'there is no decision "constructor"'],
  [['ticket', '--check'], 'tickets'],
  [['--check'], '--check needs a brief'],
  [['tickets', '--set', 'servers=2'], '--set needs --check'],
  [['tickets'], 'needs a terminal'],
])('%j gets one sentence and exit code 2', async (args, sentence) => {
  const { exit, out, err } = await netsplit(['design', ...args])
  expect({ exit, out }).toEqual({ exit: 2, out: '' })
  expect(err).toContain(sentence)
  expect(err.trim().split('\n')).toHaveLength(1)
})

it('an open brief lists its decisions only when it is named, and --check tells the choices without effect', async () => {
  expect((await netsplit(['design', '--list'])).out).not.toContain('charge.key')
  expect((await netsplit(['design', 'checkout', '--list'])).out).toMatch(/charge\.key +no yes/)
  const { exit, out } = await netsplit([
    'design',
    'checkout',
    '--check',
    '--json',
    '--set',
    'db-cache.ttl=2s ad.retries=0',
  ])
  expect([exit, JSON.parse(out)]).toMatchObject([
    1,
    { choices: { 'ad.retries': '0' }, withoutEffect: { 'db-cache.ttl': 'The design has no part "db-cache".' } },
  ])
  expect(await netsplit(['design', 'checkout', '--check', '--set', 'charge.cache=yes'])).toMatchObject({
    exit: 2,
    err: expect.stringContaining('charge.cache cannot be changed'),
  })
})
