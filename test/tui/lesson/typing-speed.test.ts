import { expect, it } from 'vitest'
import { allLessons } from '../../../src/course/catalogue/course.ts'
import { isGoalReached } from '../../../src/lab/tasks/goal-parts.ts'
import { bundledCourse } from '../../support/bundled-course.ts'
import { Trial } from '../app/trial.ts'
import { stepsToGoal, takeStep } from './solve-by-keys.ts'

const PAGES = allLessons(bundledCourse.index).flatMap(({ id }) => {
  const { pages, puzzle } = bundledCourse.lesson(id)
  return pages.flatMap(({ task, id: page }, index) =>
    task.kind === 'goal' || (task.kind === 'puzzle' && puzzle.puzzle.days === undefined) ? { id, page, index } : [],
  )
})

const wait = (trial, ms) => {
  for (let waited = 0; waited < ms; waited += 250) trial.send({ type: 'tick', elapsedMs: 250 })
  return trial
}

it.each(PAGES)(
  '$id, $page: is solved by the same run with no pause between the moves and with 10 s',
  ({ id, index }) => {
    const trial = new Trial(bundledCourse).openLesson(id, index + 1)
    const { model } = trial
    const { task } = trial.lesson
    for (const goal of task.kind === 'goal' ? task.goals : [task.puzzle]) {
      trial.model = model
      const steps = stepsToGoal(trial, goal)
      expect(steps, 'a way from stop to stop').not.toBeNull()
      const [hasty, slow] = [0, 10_000].map(pauseMs => {
        trial.model = model
        for (const step of steps) wait(takeStep(trial, step), pauseMs)
        return wait(trial, 10_000).lesson.run.session
      })
      expect(isGoalReached(goal, hasty)).toBe(true)
      expect(slow.runCode()).toBe(hasty.runCode())
    }
  },
)
