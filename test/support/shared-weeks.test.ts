import { expect, it } from 'vitest'
import { designOf } from '../../src/course/briefs/brief.ts'
import { judgeDesign } from '../../src/design/judging/judge-design.ts'
import { runToCompletion } from '../../src/kernel/sliced.ts'
import { openRound, stateOf } from '../tui/design/driver.ts'
import { judgeDesign as judgeShared } from './shared-weeks.ts'

const weekOf = choicesText => {
  const { challenge, choices } = stateOf(openRound('tickets', 1, choicesText))
  return [designOf(challenge.brief, choices), { ...challenge, days: challenge.days.slice(0, 1), aimed: [] }]
}

const stepsOf = judge => {
  const steps = []
  for (const _ of judge(...weekOf(''), results => steps.push(results.map(({ shares }) => shares)))) steps.push('slice')
  return steps
}

it('sharing changes neither the progress of a week nor the number of its slices', () => {
  const alone = stepsOf(judgeDesign)
  expect([stepsOf(judgeShared), stepsOf(judgeShared)]).toEqual([alone, alone])
})

it('two weeks are shared only if their designs are the same', () => {
  const resultsOf = choicesText => runToCompletion(judgeShared(...weekOf(choicesText)))
  expect(resultsOf('')).toBe(resultsOf(''))
  expect(resultsOf('servers=2')).not.toBe(resultsOf(''))
})
