import { expect, it } from 'vitest'
import { LEGACY_PAGES_BY_CURRENT_PAGE } from '../../../../src/course/migrations/progress/legacy-pages.ts'
import { builtCourse } from '../../../compatibility/built-course.ts'

it('the pages of the first release lead only to pages that exist', () => {
  for (const [lesson, pages] of Object.entries(LEGACY_PAGES_BY_CURRENT_PAGE))
    expect(builtCourse.lesson(lesson).pages.map(({ id }) => id)).toEqual(expect.arrayContaining(Object.keys(pages)))
})
