import { expect, it } from 'vitest'
import { bundledCourse } from '../../../support/bundled-course.ts'
import { Trial } from '../../app/trial.ts'

const afterTheCrash = () => {
  const trial = new Trial(bundledCourse).openPage('start/why-distribute', 'a-machine-dies').press('1').play()
  while (trial.lesson.task.kind === 'predict') trial.press('enter').play()
  return trial
}

const failedRequests = ({ lesson }) => lesson.run.session.history.filter(({ outcome }) => outcome === 'fail')
const currentLine = ({ rows }) => /▸ (.*)/.exec(rows.join('\n'))[1].trim()

it('a count gives the span of what it counts, and shrinks with each step back', () => {
  const trial = afterTheCrash()
  const counts = new Set()
  for (let steps = 0; steps < 12; steps++, trial.press('left')) {
    const failed = failedRequests(trial)
    const [first, last] = [failed[0], failed.at(-1)].map(({ returnedUs }) => (returnedUs / 1e6).toFixed(2))
    expect(currentLine(trial)).toBe(`${first}–${last}: ${failed.length} requests fail`)
    counts.add(failed.length)
  }
  expect(counts.size).toBeGreaterThan(3)
})

it('the arrows reach a count at its end, also from its middle', () => {
  const trial = afterTheCrash()
  const whole = currentLine(trial)
  expect(currentLine(trial.press('up'))).toBe('1.01 Node 1 does not answer')
  expect(currentLine(trial.press('down'))).toBe(whole)
  expect(currentLine(trial.press('left left left left'))).not.toBe(whole)
  expect(currentLine(trial.press('down'))).toBe(whole)
})
