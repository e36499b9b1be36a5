import { findPage } from '../../src/course/lesson/lesson.ts'
import { openCompiledCourse } from '../../src/course/loading/load.ts'
// Throws if dist/ is out of date.
import '../e2e/program.ts'

/** The course as it ships. A title can quote a measured number, which then is part of the page's id. */
export const builtCourse = openCompiledCourse('dist/content')

/** Today's title of a page, so that no test depends on its wording. */
export const titleOf = (lesson: string, page: string) => findPage(builtCourse.lesson(lesson), page)!.title

export const unlockCodesOf = ({ unlockCode, otherUnlockCodes = [] }) => [unlockCode, ...otherUnlockCodes]
