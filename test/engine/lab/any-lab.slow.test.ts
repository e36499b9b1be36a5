import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { sweepSize } from '../../support/sample.ts'
import { editedLabs, loadLab, play, randomLabs } from './random-labs.ts'

const outcomesOf = async (labs, numRuns) => {
  const outcomes = []
  const runsOrIsRefused = text => {
    try {
      play(loadLab(text))
      outcomes.push('ran')
    } catch (error) {
      if (!['ContentError', 'RunError'].includes(error.name)) throw error
      expect(error.message).toMatch(/^lab\.yaml:/)
      outcomes.push(error.name)
    }
  }
  await fc.assert(fc.property(labs, runsOrIsRefused), {
    seed: 1,
    numRuns,
    plugins: [fc.unbiased()],
    endOnFailure: true,
  })
  return outcomes
}

test('no combination of protocols, options, requests and faults causes an internal error', async () => {
  const runs = sweepSize({ whole: 150, sampled: 60 })
  const outcomes = await outcomesOf(randomLabs, runs)
  expect(outcomes.filter(outcome => outcome === 'ran').length).toBeGreaterThan((runs * 2) / 3)
  expect(outcomes).toContain('RunError')
})

test('no slip in a bundled lab causes an internal error', async () => {
  expect(await outcomesOf(editedLabs, 40)).toEqual(expect.arrayContaining(['ran', 'ContentError']))
})
