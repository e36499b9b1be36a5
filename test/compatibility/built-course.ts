import { findPage } from '../../src/course/lesson/lesson.ts'
import { bundledCourse } from '../support/bundled-course.ts'

/** Today's title of a page, so that no test depends on its wording. */
export const titleOf = (lesson: string, page: string) => findPage(bundledCourse.lesson(lesson), page)!.title

export const unlockCodesOf = ({ unlockCode, otherUnlockCodes = [] }) => [unlockCode, ...otherUnlockCodes]
