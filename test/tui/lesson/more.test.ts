import { expect, it } from 'vitest'
import { allLessons } from '../../../src/course/catalogue/course.ts'
import { LEAST, layoutOf } from '../../../src/tui/screen/layout.ts'
import { rowsOfProse } from '../../../src/tui/words/prose.tsx'
import { bundledCourse } from '../../support/bundled-course.ts'
import { Trial } from '../app/trial.ts'

it('every "More" fits on the smallest screen', () => {
  const { rows, wordColumns } = layoutOf(LEAST)
  const tooLong = allLessons(bundledCourse.index).flatMap(({ id }) =>
    bundledCourse
      .lesson(id)
      .pages.filter(({ more }) => rowsOfProse(more, wordColumns) > rows)
      .map(({ title, more }) => `${id}, ${title}: ${rowsOfProse(more, wordColumns)} rows`),
  )
  expect(tooLong).toEqual([])
})

it('a "More" that is too long to stand beside the stage takes its place', () => {
  const trial = new Trial(bundledCourse).openLesson('fallacies/reliable').press('?').choose('about')
  expect(trial.rows.join(' ').replace(/\s+/g, ' ')).toContain('James Gosling added the last.')
})
