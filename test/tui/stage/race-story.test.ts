import { expect, it } from 'vitest'
import { bundledCourse } from '../../support/bundled-course.ts'
import { Trial } from '../app/trial.ts'

const open = (page: string): Trial => new Trial(bundledCourse).openPage('challenges/non-determinism', page)

it('reads and writes are told in the order in which they reach the database', () => {
  const { story } = open('nothing-broke').lesson.run
  expect(story.map(({ text }) => text).join('\n')).toMatch(
    /Alice reads 104.*Bob reads 104.*Alice writes 105.*Bob writes 105/s,
  )
})

it('the lanes show that both got 104 before a write arrived, and that both wrote 105', () => {
  expect(open('nothing-broke').rows.join('\n')).toMatch(/─104─│.*│─points=105╮.*│─104─.*╰─▶│.*─OK─│.*╭points=105─│/s)
})

it('a compare-and-set that finds another value is a no, on the map and in the story', () => {
  expect(open('agree-on-one-order').press('tab').rows.join('\n')).toMatch(
    /OK ✓.*no ✗.*Alice gets a cake.*Bob gets no cake/s,
  )
})

it('the puzzle shows every value that the stock goes through', () => {
  expect(open('your-turn').press('d w r b space').play().rows.join('\n')).toMatch(/4 left.*7 left.*5 left.*4 left/s)
})

it('the office counts every refused write: 19, then 18, and so on', () => {
  const trial = open('the-whole-office').press('1')
  trial.play(() => trial.lesson.run.session.nowUs > 350_000)
  expect(trial.rows.join('\n')).toMatch(/tried again +37/)
})
