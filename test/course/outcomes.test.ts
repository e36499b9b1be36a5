import { expect, it } from 'vitest'
import { runToCompletion } from '../../src/check/interruptible-computation.ts'
import { describeProblems } from '../../src/cli/commands/lesson/format-outcomes.ts'
import { allLessons } from '../../src/course/catalogue/course.ts'
import { resolveLabWithBuiltIns } from '../../src/course/loading/lab-evaluator.ts'
import { reportOutcomes } from '../../src/player/outcomes/report.ts'
import { gamesOfLesson } from '../../src/tui/lesson/lesson-games.ts'
import { bundledCourse } from '../support/bundled-course.ts'

const SAMPLE = { limit: 600, seed: 1 }

it.each(allLessons(bundledCourse.index).map(({ id }) => id))('%s explains every setting and a sample of moves', id => {
  const lesson = bundledCourse.lesson(id)
  const games = [...gamesOfLesson(lesson, resolveLabWithBuiltIns(lesson.lab))].filter(({ game }) => game.goal)
  const problems = games.flatMap(({ page, state, game }) => {
    const report = runToCompletion(reportOutcomes(game, SAMPLE))
    expect(report.groups[0][0].verdict.kind, page.id).toBe('solved')
    // A sample of moves need not meet every rule.
    const unusedTexts = report.coverage === null ? report.unusedTexts : []
    return describeProblems({ ...report, unusedTexts }, state).map(problem => `${page.id} has ${problem}`)
  })
  expect(problems).toEqual([])
})
