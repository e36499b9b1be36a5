import { allLessons } from '../../course/catalogue/course.ts'
import { findPage, pageChoices } from '../../course/lesson/lesson.ts'
import type { Course } from '../../course/loading/load.ts'
import { type Follow, watchLessons } from '../../course/loading/watch-lessons.ts'
import type { AppStart } from '../../tutor/start-app.ts'
import { defineCommand } from '../command.ts'
import { requireScreen } from '../context.ts'
import { currentLessonId, requireLessons } from '../names.ts'
import { flag, requiredWord, value } from '../options.ts'
import { UsageError } from '../usage-error.ts'

export const learnCommand = defineCommand({
  command: 'learn <lesson>',
  describe: 'Open one lesson',
  positionals: {
    lesson: requiredWord(
      'A lesson or track of "netsplit list", your own lesson.md or folder, or the file of a workshop',
    ),
  },
  options: {
    from: value('Begin with this lesson, by its number or name'),
    page: value('Open at this page, by its number or id'),
    fresh: flag('Start without progress, and save nothing'),
    workshop: flag('Vote twice on each prediction before its run starts'),
    projector: flag('For the leader of a workshop: one view at a time, and the next key; saves nothing'),
  },
  examples: [['$0 learn cap/cp-or-ap', 'open the lesson "CP or AP?"']],
  complete: ({ index }) => allLessons(index).map(({ id }) => id),
  handler: async ({ lesson, from, page, fresh, workshop, projector }, context) => {
    const course = await context.course()
    const start: LessonStart = {
      kind: 'lesson',
      lesson: currentLessonId(lesson, course),
      ...(from !== undefined && { from }),
      ...(page !== undefined && { pageName: page }),
      ...(fresh && { fresh }),
      ...(workshop && { role: 'participant' }),
      ...(projector && { role: 'leader', fresh: true }),
    }
    requireLessons('lesson', start.lesson, course)
    requireScreen('learn', context)
    const chosen = await whatToLearn(start, course)
    await context.showTutor(chosen.start, chosen)
  },
})

type LessonStart = Extract<AppStart, { kind: 'lesson' }>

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
  const { chosenCourse, folderOf } = await import('../../course/workshop/chosen-course.ts')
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
