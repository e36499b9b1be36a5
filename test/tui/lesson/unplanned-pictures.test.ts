import { expect, test } from 'vitest'
import { bundledCourse } from '../../support/bundled-course.ts'
import { Trial } from '../app/trial.ts'

const stageAfter = (lesson, keys, pageId = 'your-turn') => {
  const page = bundledCourse.lesson(lesson).pages.findIndex(({ id }) => id === pageId) + 1
  const trial = new Trial(bundledCourse).openLesson(lesson, page).play()
  for (const key of keys.split(' ')) trial.press(key).play()
  return trial.rows.map(row => row.slice(33)).join('\n')
}

test.each([
  ['x w s w', ['try 1', 'replay of 1', 'try 2']],
  ['x w w s', ['try 1', 'try 2', 'replay of 2']],
  ['x w x w s w', ['try 2', 'replay of 2', 'try 3']],
])('after %s, tries and replays are drawn in the order in which they happened', (keys, rows) => {
  expect(stageAfter('fallacies/secure', keys).match(/(?<=│ +)(try|replay of) \d(?= +│)/g)).toEqual(rows)
})

test('a read that times out replaces the answer to an earlier one', () => {
  expect(stageAfter('pacelc/why-it-matters', 'r')).toContain('reads $90')
  expect(stageAfter('pacelc/why-it-matters', 'r r p k r').split('\n').slice(0, 6).join('\n')).toContain('timed out')
})

test('calls that do not fit are counted in a row of their own, and not on the time axis', () => {
  const lesson = structuredClone(bundledCourse.lesson('fallacies/latency'))
  Object.values(lesson.puzzle.panels).find(({ kind }) => kind === 'waterfall').maxCalls = 8
  const trial = new Trial({ ...bundledCourse, lesson: () => lesson }).openPage(lesson.id, 'your-turn')
  const stage = trial
    .press('o space')
    .play()
    .rows.map(row => row.slice(33))
    .join('\n')
  expect(stage).toMatch(/^ *\d hidden /m)
  expect(stage).not.toContain('more rows')
})

test('"sent at" is left out if no call has reached the server', () => {
  const stage = stageAfter('fallacies/reliable', 'o o space')
  expect(stage).toContain('call lost')
  expect(stage).not.toContain('sent at')
})

test('a copy that the network has made is not drawn as a retry', () => {
  const stage = stageAfter('challenges/unreliable-network', 'c w', 'a-bug-report')
  expect(stage.match(/▶│ queues A/g)).toHaveLength(2)
  expect(stage).not.toContain('A retry')
})

test('a wide result keeps the columns of the tries apart', () => {
  expect(stageAfter('onward/raft', 'm m', 'how-long-to-wait')).toMatch(/0.5 s, no extra +✗ 3 or more {2}✗ no answer/)
})
