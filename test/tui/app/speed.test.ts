import { expect, test } from 'vitest'
import { readCourse } from '../../support/read-course.ts'
import { Trial } from './trial.ts'

const course = readCourse('test/trial-course')

test('the speed that was chosen holds everywhere and is kept for the next start', () => {
  const trial = new Trial(course).openLesson('trial/letters').press('+ +')
  expect(trial.savedSpeed).toBe(4)
  trial.press('escape').openLesson('trial/again')
  expect(trial.press('- - -').savedSpeed).toBe(0.5)
})

test('doubling the speed doubles the simulated time per tick', () => {
  const passed = (keys: string): number => {
    const trial = new Trial(course).openLesson('trial/letters').press(`${keys} w space`)
    const { session } = trial.lesson.run
    for (let tick = 0; tick < 10; tick++) trial.send({ type: 'tick', elapsedMs: 10 })
    return trial.lesson.run.session.nowUs - session.nowUs
  }
  expect(passed('+')).toBeCloseTo(2 * passed('+ -'), -2)
})
