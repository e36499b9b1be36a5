import { join } from 'node:path'
import { expect, it } from 'vitest'
import { netsplit } from '../../cli/session.ts'
import { tinyCourseFolder } from '../tiny-course.ts'
import { tinyLesson } from '../tiny-lesson.ts'

const LESSON = `${tinyLesson.lesson}\n## Questions\nquestions:\n`
const RETIRED = `goals:
  - { id: down, say: A crash, when: n1 is down, solution: crash(n1)@100 }
  - { id: asked, position: 1, say: A read, when: alice.read ok, solution: read(alice x)@100 }
predictions:
  - id: old
    ask: Does she hear?
    run: { do: w@100 }
    options:
      - { say: She does, why: n1 is up., truth: alice ok }
      - { say: She does not, why: n1 is up., truth: not alice ok }
`

const courseWith = (retired = RETIRED, lesson = LESSON, lab = tinyLesson.lab) =>
  tinyCourseFolder(lesson, { 'trial/tiny/retired.yaml': retired, 'trial/tiny/lab.yaml': lab })
const check = (...files) => netsplit(['lesson', 'check', courseWith(...files)])

it.each([
  ['id', folder => ['trial/tiny', '--lessons', folder]],
  ['path', folder => [join(folder, 'trial/tiny/lab.yaml')]],
])('run by %s lists a retired goal only if it is reached, but JSON has each', async (_, lab) => {
  const command = ['run', ...lab(courseWith()), '--do', 'crash(n1)@100']
  const { out } = await netsplit(command)
  expect(out.split('Goals')[1].match(/asked|done|down/g)).toEqual(['done', 'down'])
  const { goals } = JSON.parse((await netsplit([...command, '--format', 'json'])).out)
  expect(goals.map(({ id, reached }) => `${id} ${reached}`)).toEqual(['done false', 'down true', 'asked false'])
})

it('lesson check accepts retired tasks, and does not count them', async () => {
  expect(await check()).toMatchObject({ exit: 0, err: '', out: expect.stringContaining('1 goal,') })
})

it.each([
  ['n1 is down', 'n9 is down', /retired.yaml:2:.*n9/],
  ['read(alice x)@100', 'w@100', /retired.yaml:3:.*does not reach/],
  ['id: down', 'id: done', /retired.yaml:2:.*appears twice/],
  ['truth: not', 'misconceptions: [odd], truth: not', /retired.yaml:10:.*no misconception "odd"/],
])('changing "%s" to "%s" is reported at its line', async (from, to, message) => {
  const { out, err } = await check(RETIRED.replace(from, to))
  expect(out + err).toMatch(message)
})

it('a task in the wrong file is reported, also in a lesson with aliases', async () => {
  const { out, err } = await check(RETIRED, LESSON.replace('goal: done', 'goal: down\naliases: former=9'))
  expect(out + err).toMatch(/lab.yaml:14:.*no page sets the goal done/)
  expect(out + err).toMatch(/retired.yaml:2:.*the lesson still sets the goal down/)
})

it('a retired.yaml that holds something else gets only a warning', async () => {
  expect(await check('items: [my old questions')).toMatchObject({ exit: 0, err: expect.stringContaining('ignored') })
})
