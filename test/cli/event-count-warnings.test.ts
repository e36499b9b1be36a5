import { expect, test } from 'vitest'
import { netsplit } from './session.ts'

const runWith = (script: string) => netsplit(['run', 'causal', '--do', script, '--format', 'json'])

test('warns when +N exceeds the number of events at that instant, and does not treat it as milliseconds', async () => {
  const { exit, out, err } = await runWith('w@500+100')
  expect(err).toBe(
    'netsplit: in "w@500+100", +100 counts events, not ms, and the run has 0 events at 500 ms; for 600 ms, write @600\n',
  )
  expect(exit).toBe(0)
  expect(JSON.parse(out).history).toMatchObject([{ invokedUs: 500_000 }])
})

test('the run code of such a run gets no warning', async () => {
  const { code } = JSON.parse((await runWith('w@500+100')).out)
  expect(await netsplit(['run', code])).toMatchObject({ exit: 0, err: '' })
})

// Nine events happen at 0 ms: six nodes start, and the three stores sync their disks.
test.each([
  ['w@500', false],
  ['w@500+0', false],
  ['w@0+9', false],
  ['w@0+10', true],
  ['w@500+1', true],
  ['w@500+100&when(calm)', true],
  ['w@when(calm)+100', false],
  ['w@99000+100', false],
])('the script "%s" is warned about its +N: %s', async (script, isWarned) => {
  expect((await runWith(script)).err.includes('counts events')).toBe(isWarned)
})
