import { expect, it } from 'vitest'
import { allLessons } from '../../../src/course/catalogue/course.ts'
import { resolveLabWithBuiltIns } from '../../../src/course/loading/lab-evaluator.ts'
import { proseLines } from '../../../src/tui/prose/prose-lines.ts'
import { layoutOf, MIN_TERMINAL_SIZE } from '../../../src/tui/screen/layout.ts'
import { parseTiny, tinyLesson } from '../../course/tiny-lesson.ts'
import { bundledCourse } from '../../support/bundled-course.ts'
import { Trial } from '../app/trial.ts'

it('every "More" fits on the smallest screen', () => {
  const { rows, proseColumns } = layoutOf(MIN_TERMINAL_SIZE)
  const tooLong = allLessons(bundledCourse.index).flatMap(({ id }) =>
    bundledCourse
      .lesson(id)
      .pages.filter(({ more }) => proseLines(more, proseColumns).length > rows)
      .map(({ title, more }) => `${id}, ${title}: ${proseLines(more, proseColumns).length} rows`),
  )
  expect(tooLong).toEqual([])
})

it('a long "More" scrolls beside the picture', () => {
  const more = `### More\n\n${'A paragraph.\n\n'.repeat(12)}The end.\n\n`
  const lesson = parseTiny({ lesson: tinyLesson.lesson.replace('## What will', `${more}$&`) })
  const trial = new Trial(bundledCourse).send({
    type: 'lesson-loaded',
    lesson,
    lab: resolveLabWithBuiltIns(lesson.lab),
    shouldShow: true,
  })
  const stage = (): readonly string[] => trial.rows.slice(2, -3).map(row => row.slice(34).trimEnd())
  const words = (): string => trial.rows.map(row => row.slice(0, 32).trim()).join(' ')
  const picture = stage()
  trial.press('?').choose('further-reading')
  const top = words()
  expect(top).toContain('↓ more below')
  trial.press('down down down')
  expect(words()).toContain('The end.')
  expect(stage()).toEqual(picture)
  trial.press('up')
  expect(words()).toBe(top)
})
