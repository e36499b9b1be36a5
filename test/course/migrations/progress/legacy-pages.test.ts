import { expect, it } from 'vitest'
import { idsOfPage } from '../../../../src/course/lesson/page-aliases.ts'
import { LEGACY_PAGE_PREFIXES_BY_LESSON } from '../../../../src/course/migrations/progress/legacy-pages.ts'
import { bundledCourse } from '../../../support/bundled-course.ts'

it('the pages of the first release lead only to pages or aliases that exist', () => {
  for (const [lesson, pages] of Object.entries(LEGACY_PAGE_PREFIXES_BY_LESSON))
    expect(bundledCourse.lesson(lesson).pages.flatMap(idsOfPage)).toEqual(expect.arrayContaining(Object.keys(pages)))
})
