import { expect, it } from 'vitest'
import { netsplit } from '../cli/session.ts'
import { sample } from '../support/sample.ts'
import { historyDigest } from './history-digest.ts'
import { released, samplesOf } from './samples.ts'

const printed = async (...args) => {
  const { exit, out, err } = await netsplit(args)
  expect(exit, err).toBe(0)
  return out
}

it.each(sample(samplesOf('what-ifs'), 12))(
  '%s of %s gives the same history and counts',
  async (code, release, before) => {
    const course = before.lessons ? ['--lessons', released(release, before.lessons)] : []
    const run = async format => JSON.parse(await printed(...course, 'run', code, '--format', format))
    expect(historyDigest((await run('history')).operations)).toBe(before.history)
    expect(await run('json')).toMatchObject(before.json)
  },
)

it.each(samplesOf('experiment-codes'))(
  'the experiment %s of %s gives the same history',
  async (code, release, before) => {
    const course = before.lessons ? ['--lessons', released(release, before.lessons)] : []
    const { operations } = JSON.parse(await printed(...course, 'run', code, '--format', 'history'))
    expect(historyDigest(operations)).toBe(before.history)
  },
)

it("the notes on a teacher's lesson of 59413c9b ask the what-ifs of its goal and its prediction", async () => {
  const notes = await printed('--lessons', released('59413c9b', 'course'), 'teach', 'cafe', '--only', 'notes')
  const unwrapped = notes.replaceAll(/\s+/g, ' ')
  expect(unwrapped).toContain('What if the OK waits for the copy?')
  expect(unwrapped).toContain('What if the till crashes?')
})
