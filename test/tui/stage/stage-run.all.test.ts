import { expect, test } from 'vitest'
import { bundledCourse } from '../../support/bundled-course.ts'
import { Trial } from '../app/trial.ts'
import { openToy, TOY_LAB } from '../screens/lesson/toy-lesson.ts'

const course = bundledCourse

/** Lets the learner watch for so many seconds. */
const watch = (trial: Trial, seconds: number): Trial => {
  for (let tick = 0; tick < seconds * 20; tick++) trial.send({ type: 'tick', elapsedMs: 50 })
  return trial
}

const openAtOnce = (): Trial => {
  const lesson = course.lesson('fallacies/latency')
  const pages = lesson.pages.map((page, index) => (index === 0 ? { ...page, offeredKeys: ['r', 'a'] } : page))
  return new Trial({ ...course, lesson: () => ({ ...lesson, pages }) }).openLesson('fallacies/latency')
}

test('a loop of a thousand calls begins slowly, and is over in six seconds', () => {
  const trial = watch(new Trial(course).openLesson('fallacies/latency').press('r'), 0.3)
  expect(trial.lesson.run.session.measure({ name: 'calls' })).toBeLessThan(5)
  expect(watch(trial, 5.7).rows.join('\n')).toMatch(/1,000 round trips.*waited 150 s/s)
})

test('time waits for the learner where nothing more happens by itself', () => {
  const trial = watch(openAtOnce().press('a r'), 6)
  const { nowUs } = trial.lesson.run.session
  expect(watch(trial, 60).lesson.run.session.nowUs).toBe(nowUs)
  expect(watch(trial.press('r'), 1).lesson.run.session.nowUs).toBeGreaterThan(nowUs + 1000)
})

test('calls that are sent at once advance side by side', () => {
  const calls = watch(openAtOnce().press('a r'), 0.2).rows.filter(row => /call \d+ .*▸/.test(row))
  expect(calls.length).toBeGreaterThan(3)
  expect(new Set(calls.map(row => row.indexOf('▸'))).size).toBe(1)
})

test('before a prediction the story also says what the lab itself is going to do', () => {
  const trial = openToy(
    '## Guess\npredict: answered\n\nWell?\n\n## So\nanswer: answered\n\nSo.\n',
    undefined,
    `${TOY_LAB}script: k@1500\n`,
  )
  const shown = trial.rows.join('\n')
  expect(shown).toContain('what will happen')
  expect(shown).toContain('1.50 n1 crashes')
})

test('time waits for the learner while the only client that has asked is frozen', () => {
  const trial = new Trial(course).openPage('challenges/non-determinism', 'two-coffees')
  trial.press('r').play().press('space').play()
  expect(trial.lesson.run.session.history).toMatchObject([{ client: 'alice', gaveUpUs: null }])
  expect(trial.rows.join()).toContain('frozen')
})

test('a run plays on to what a key has scheduled for eleven minutes later', () => {
  const trial = new Trial(course).openPage('fallacies/secure', 'stop-the-copies')
  expect(watch(trial.press('f f m m space'), 20).lesson.task.reached).toEqual(['replays'])
})

test.each(['+', '+ +', '+ + +'])('a faster run (%s) plays on to a key that the page has scheduled', faster => {
  const trial = new Trial(course).openPage('fallacies/homogeneous', 'a-coffee-break').press(`1 ${faster}`)
  watch(watch(trial, 20).press('m space'), 20)
  expect(trial.rows.join('\n')).toMatch(/72\.\d\d The report has arrived/)
})
