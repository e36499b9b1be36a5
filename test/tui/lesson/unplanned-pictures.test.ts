import { expect, test } from 'vitest'
import { bundledCourse } from '../../support/bundled-course.ts'
import { Trial } from '../app/trial.ts'

const puzzleAfter = (lesson, keys) => {
  const page = bundledCourse.lesson(lesson).pages.findIndex(({ id }) => id === 'your-turn') + 1
  const trial = new Trial(bundledCourse).openLesson(lesson, page).play()
  for (const key of keys.split(' ')) trial.press(key).play()
  return trial.rows.map(row => row.slice(33)).join('\n')
}

test.each([
  ['x w s w', ['try 1', 'replay', 'try 2']],
  ['x w w s', ['try 1', 'try 2', 'replay']],
  ['x w x w s w', ['try 2', 'replay', 'try 3']],
])('after %s, tries and replays are drawn in the order in which they happened', (keys, rows) => {
  expect(puzzleAfter('fallacies/secure', keys).match(/(?<= {2})(try \d|replay)(?= {2})/g)).toEqual(rows)
})

test('a read that times out replaces the answer to an earlier one', () => {
  expect(puzzleAfter('pacelc/why-it-matters', 'r')).toContain('reads $90')
  expect(puzzleAfter('pacelc/why-it-matters', 'r r p k r').split('\n').slice(0, 6).join('\n')).toContain('timed out')
})

test('calls that do not fit are counted in a row of their own, and not on the time axis', () => {
  const stage = puzzleAfter('fallacies/latency', 'o space')
  expect(stage).toMatch(/^ *\d hidden /m)
  expect(stage).not.toContain('more rows')
})

test('"sent at" is left out if no call has reached the server', () => {
  const stage = puzzleAfter('fallacies/reliable', 'o o space')
  expect(stage).toContain('call lost')
  expect(stage).not.toContain('sent at')
})
