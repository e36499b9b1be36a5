import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { pagesOfRoute } from '../../../../src/course/route/route.ts'
import { netsplit } from '../../../cli/session.ts'
import { released } from '../../../compatibility/samples.ts'
import { freshHome } from '../../../course/progress/home.ts'
import { bundledCourse as course } from '../../../support/bundled-course.ts'
import { answer, openTopic } from '../quiz/answering.ts'
import { answered, homeOn as homeOfCourse, noonOf, on } from './learner.ts'

const trialOn = (...rest) => homeOfCourse(course, ...rest)
const overview = (day, journal, size = undefined) => trialOn(day, journal, size).choose('progress').press('tab')
const text = trial => trial.rows.join('\n')
const flat = trial => trial.rows.join(' ').replace(/\s+/g, ' ')

const read = (lesson, route = undefined) => {
  const page = course.lesson(lesson).pages[0].id
  return [
    { kind: 'position', lesson, page, route },
    { kind: 'page-read', lesson, page },
  ]
}
const finished = lesson => [...read(lesson), { kind: 'lesson-finished', lesson }]
const wrongIn = (lesson, count) =>
  course
    .lesson(lesson)
    .quiz.slice(0, count)
    .map(({ id }) => answered(lesson, id, false))
const savedBy = name =>
  readFileSync(released('6d55a2ee', name), 'utf8')
    .split('\n')
    .filter(Boolean)
    .map(row => JSON.parse(row))

describe('the last visit', () => {
  const journal = [
    ...on(0, ...finished('cap/availability')),
    ...on(1, ...read('cap/consistency'), ...wrongIn('cap/consistency', 2)),
  ]

  test.each([
    [1, 'Today'],
    [2, 'You were last here yesterday'],
    [22, 'You were last here 21 days ago'],
  ])('seen on day %i, is only the latest day', (day, when) => {
    expect(flat(overview(day, journal))).toContain(
      `${when} You read part of "Linearizable consistency" and answered 2 questions.`,
    )
  })

  test('does not take the evening before for the same day', () => {
    const evening = on(0, ...read('cap/consistency')).map(event => ({ ...event, at: noonOf(0, 600).toISOString() }))
    expect(flat(overview(1, [...evening, ...on(1, ...wrongIn('cap/cp-or-ap', 1))]))).toContain(
      'Today You answered 1 question.',
    )
  })

  const [route] = course.index.routes
  test.each([
    ['You read "Linearizable consistency".', finished('cap/consistency')],
    ['You read 2 lessons.', [...finished('cap/consistency'), ...finished('cap/cp-or-ap')]],
    ['You went back to "Two kinds of availability".', read('cap/availability')],
    ['You opened "Linearizable consistency".', read('cap/consistency').slice(0, 1)],
    [`You read part of "${route.title}".`, read(pagesOfRoute(route)[0].lesson, route.id)],
    ['You worked on 1 exercise.', Array(2).fill({ kind: 'exercise-judged', exercise: 'pay-once', rule: 'a' })],
  ])('%s', (sentence, events) => {
    expect(flat(overview(3, [...on(0, ...finished('cap/availability')), ...on(1, ...events)]))).toContain(sentence)
  })
})

describe('what next', () => {
  const mistakes = on(
    0,
    ...read('cap/consistency'),
    ...wrongIn('cap/consistency', 1),
    ...wrongIn('base/tunable-consistency', 2),
  )
  const ownersAsked = trial => trial.screen.state.questionRefs.map(({ ownerId }) => ownerId)

  test('1 opens what "Continue" opens on the home screen', () => {
    const [here, home] = [overview(0, mistakes).press('1'), trialOn(0, mistakes).choose('continue')]
    expect(here.rows).toEqual(home.rows)
    expect(here.lesson.lesson.id).toBe('cap/consistency')
  })

  test('counts the mistakes from unopened lessons too, and leaves them for last', () => {
    const trial = overview(0, mistakes)
    expect(text(trial)).toContain('2 Retry 3 mistakes (2 from lessons that you have not opened)')
    expect(ownersAsked(trial.press('2'))[0]).toBe('cap/consistency')
    expect(text(answer(trial, () => true).press('enter'))).not.toContain('Retry')
  })

  test('offers the review first once it is due', () => {
    const trial = overview(1, mistakes)
    expect(text(trial)).toMatch(/1 Review 3 questions \(2 from lessons that you have not opened\) *\n 2 Continue/)
    expect(ownersAsked(trial.press('1'))).toEqual([
      'cap/consistency',
      'base/tunable-consistency',
      'base/tunable-consistency',
    ])
  })

  test('offers a quiz until it is taken, and then says what its score is of', () => {
    const trial = overview(0, on(0, ...read('fallacies/reliable'), ...read('fallacies/latency')))
    answer(trial.press('2'), () => true, 3).press('escape escape')
    expect(text(trial)).toContain('2 Finish the code review on "The eight fallacies" (5 questions left)')
    answer(trial.press('2'), () => true).press('escape')
    expect(text(trial)).toContain('The eight fallacies: code review 8 of 8 right')
    expect(text(trial)).not.toMatch(/^ 2 /m)
    answer(openTopic(trial, 'fallacies/code-review'), () => true, 1).press('escape escape')
    expect(text(trial)).toContain('Finish your new code review')
  })

  test('prefers a quiz on a subject that the learner has studied', () => {
    const trial = overview(0, on(0, ...finished('cap/consistency'), ...finished('cap/availability')))
    expect(text(trial)).toContain('2 Take the quiz on "CAP"')
    expect(trial.press('9').screen.kind).toBe('progress')
    expect(trial.press('2').screen.state.id).toBe('cap#1')
  })
})

describe('with the progress that a release saved', () => {
  test.each([
    [80, 24],
    [100, 14],
  ])('all three things to do can be brought into view at %ix%i', (columns, rows) => {
    const shown = text(overview(30, savedBy('progress.jsonl'), { columns, rows }).press('end'))
    expect(shown).toMatch(/^ 1 Review.*^ 2 .*^ 3 Take/ms)
  })

  test('a round keeps its score and its place', () => {
    const trial = overview(30, savedBy('quizzes.jsonl'))
    expect(text(trial)).toContain('last quiz 7 of 10 right')
    expect(trial.press('3 enter').rows[0]).toContain('question 5 of 10')
  })

  test.each(['progress.jsonl', 'quizzes.jsonl'])('the command names the same things to do for %s', async name => {
    const directory = freshHome()
    mkdirSync(directory, { recursive: true })
    writeFileSync(join(directory, 'progress.jsonl'), readFileSync(released('6d55a2ee', name)))
    const { out } = await netsplit(['progress'], { env: { NETSPLIT_CONFIG_DIR: directory } })
    const things = text(overview(30, savedBy(name)).press('end')).match(/(?<=^ [23] ).*/gm)
    expect(things).toHaveLength(2)
    for (const thing of things) expect(out).toContain(`\n${thing.trimEnd()}\n  netsplit `)
  })
})
