import { allLessons } from '../course/catalogue/course.ts'
import { findPage, pageChoices } from '../course/lesson/lesson.ts'
import type { Course } from '../course/loading/load.ts'
import { type Follow, watchLessons } from '../course/loading/watch-lessons.ts'
import type { TutorStart } from './actions.ts'
import { UsageError } from './usage-error.ts'

type LessonStart = Extract<TutorStart, { kind: 'lesson' }>

/** What `netsplit learn` opens. `follow` is there if the lessons are only a choice from the course, or come from elsewhere. */
export const whatToLearn = async (
  start: LessonStart,
  course: Course,
): Promise<{ readonly course: Course; readonly start: LessonStart; readonly follow?: Follow }> => {
  if (
    start.role === undefined &&
    (start.from ?? start.lesson) === start.lesson &&
    allLessons(course.index).some(({ id }) => id === start.lesson)
  )
    return { course, start: checked(start, course) }
  const { chosenCourse, folderOf } = await import('../course/workshop/chosen-course.ts')
  const read = (): Course => chosenCourse(start.lesson, course)
  const chosen = read()
  const ids = allLessons(chosen.index).map(({ id }) => id)
  const lesson = ids[Number(start.from ?? 1) - 1] ?? start.from ?? ''
  if (!ids.includes(lesson))
    throw new UsageError(`--from takes a number from 1 to ${ids.length}, or one of ${ids.join(', ')}`)
  return {
    course: chosen,
    start: checked({ ...start, lesson }, chosen),
    follow: watchLessons(folderOf(start.lesson), chosen, read),
  }
}

/** The start with its page named by its position, which is how the screens count. */
const checked = (start: LessonStart, course: Course): LessonStart => {
  if (start.pageName === undefined) return start
  const lesson = course.lesson(start.lesson)
  const page = findPage(lesson, start.pageName)
  if (page !== undefined && !page.skipped) return { ...start, page: lesson.pages.indexOf(page) + 1 }
  const choices = pageChoices(lesson.pages.filter(({ skipped }) => !skipped))
  throw new UsageError(`${start.lesson} has no page ${start.pageName}; --page takes one of ${choices}`)
}
