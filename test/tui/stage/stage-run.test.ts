import { expect, test } from 'vitest'
import { bundledCourse } from '../../support/bundled-course.ts'
import { Trial } from '../app/trial.ts'

const course = bundledCourse

/** Lets the learner watch for so many seconds. */
const watch = (trial: Trial, seconds: number): Trial => {
  for (let tick = 0; tick < seconds * 20; tick++) trial.send({ type: 'tick', elapsedMs: 50 })
  return trial
}

const openAtOnce = (): Trial => {
  const { pages } = new Trial(course).openLesson('fallacies/latency').lesson.lesson
  return new Trial(course).openLesson('fallacies/latency', pages.findIndex(({ id }) => id === 'a-thousand-at-once') + 1)
}

test('a loop of a thousand calls can be followed at first, and is over in fifteen seconds', () => {
  const trial = watch(new Trial(course).openLesson('fallacies/latency').press('r space'), 3)
  const { session } = trial.lesson.run
  expect(session.measure({ name: 'calls' })).toBeLessThan(5)
  expect(watch(trial, 12).rows.join('\n')).toMatch(/1,000 round trips.*waited 150 s/s)
})

test('the same loop next door is over in a moment', () => {
  const { pages } = new Trial(course).openLesson('fallacies/latency').lesson.lesson
  const page = pages.findIndex(({ id }) => id === 'next-door') + 1
  const trial = new Trial(course).openLesson('fallacies/latency', page).press('1')
  expect(trial.rows.join('\n')).toContain('Next door')
  expect(watch(trial, 6).rows.join('\n')).toContain('Half a second')
})

test('time waits for the learner where nothing more happens by itself', () => {
  const trial = watch(openAtOnce().press('a r space'), 3)
  const { nowUs } = trial.lesson.run.session
  expect(watch(trial, 60).lesson.run.session.nowUs).toBe(nowUs)
  // Whatever is done next lets it go on.
  expect(watch(trial.press('r'), 1).lesson.run.session.nowUs).toBeGreaterThan(nowUs + 1000)
})

test('calls that are sent at once advance side by side', () => {
  const trial = openAtOnce()
  const calls = watch(trial.press('a r space'), 0.5).rows.filter(row => /call \d+ .*▸/.test(row))
  expect(calls).toHaveLength(10)
  expect(new Set(calls.map(row => row.indexOf('▸'))).size).toBe(1)
})

test('the last sentence of a run is marked, also when it tells of a switch and nothing follows it', () => {
  const trial = watch(new Trial(course).openLesson('pacelc/why-it-matters').press('space'), 15)
  expect(trial.rows.join('\n')).toMatch(/▸ *5\.60 The day is over/)
})

test('before a prediction the story also says what the lab itself is going to do', () => {
  const trial = new Trial(course).openLesson('pacelc/why-it-matters').press('enter enter enter enter enter')
  const shown = trial.rows.join('\n')
  expect(shown).toContain('what will happen')
  expect(shown).toContain('1.50 A partition isolates Chicago')
})

test('time waits for the learner while the only client that has asked is frozen', () => {
  const trial = new Trial(course).openLesson('challenges/non-determinism')
  while (trial.lesson.page < 4) trial.press('enter')
  trial.press('a z space').play()
  expect(trial.lesson.run.session.history).toMatchObject([{ client: 'alice', gaveUpUs: null }])
  expect(trial.rows.join()).toContain('frozen')
})

test('a run plays on to what a key has scheduled for three minutes later', () => {
  const trial = new Trial(course).openLesson('fallacies/secure')
  while (trial.lesson.task.goals?.[0].id !== 'copies') trial.press('enter')
  expect(watch(trial.press('f f f w s space'), 20).lesson.task.reached).toEqual(['copies'])
})

test.each(['+', '+ +', '+ + +'])('a faster run (%s) plays on to a key that the page has scheduled', faster => {
  const trial = new Trial(course).openPage('fallacies/homogeneous', 'a-coffee-break').press(`1 ${faster}`)
  watch(watch(trial, 20).press('m space'), 20)
  expect(trial.rows.join('\n')).toMatch(/72\.\d\d The report has arrived/)
})
