import { expect, test } from 'vitest'
import { bundledCourse } from '../../support/bundled-course.ts'
import { Trial } from '../app/trial.ts'

const LESSON = 'cap/misconceptions'
const REQUESTS = { n: 'alice write', o: 'carol write', b: 'alice read', d: 'carol read' }

test.each(['o b n d', 'b d n o', 'n b o d', 'd n o b'])(`${LESSON} runs "%s" in the order typed while paused`, keys => {
  const { pages } = new Trial(bundledCourse).openLesson(LESSON).lesson.lesson
  const page = pages.findIndex(({ id }) => id === 'one-step-down') + 1
  const trial = new Trial(bundledCourse).openLesson(LESSON, page).press(keys)
  const { history } = trial.lesson.run.session.seek({ us: 600_000 })
  expect(history.map(({ client, kind }) => `${client} ${kind}`)).toEqual(keys.split(' ').map(key => REQUESTS[key]))
  for (const [index, { invokedUs }] of history.slice(1).entries())
    expect(invokedUs).toBeGreaterThan(history[index].returnedUs)
})
