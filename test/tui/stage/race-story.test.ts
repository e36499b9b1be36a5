import { expect, it } from 'vitest'
import { bundledCourse } from '../../support/bundled-course.ts'
import { Trial } from '../app/trial.ts'

const screenOf = (page: number): string =>
  new Trial(bundledCourse).openLesson('challenges/non-determinism', page).rows.join('\n')

it('reads and writes are told in the order in which they reach the database', () => {
  const { story } = new Trial(bundledCourse).openLesson('challenges/non-determinism', 2).lesson.running
  expect(story.map(({ text }) => text).join('\n')).toMatch(
    /Alice reads 104.*Bob reads 104.*Alice writes 105.*Bob writes 105/s,
  )
})

it('the lanes show that both got 104 before a write arrived, and that both wrote 105', () => {
  expect(screenOf(2)).toMatch(/─104─│.*│─points=105╮.*│─104─.*╰─▶│.*─OK─│.*╭points=105─│/s)
})

it('a compare-and-set that finds another value is a no, on the map and in the story', () => {
  expect(screenOf(10)).toMatch(/OK ✓.*no ✗.*Alice gets a cake.*Bob gets no cake/s)
})
