import type { CourseIndex, LessonSummary } from '../../course/catalogue/course.ts'
import { allLessons } from '../../course/catalogue/course.ts'
import type { Progress } from '../../course/learner/progress.ts'
import { lessonProgress } from '../../course/learner/progress.ts'
import type { ScreenContext } from '../screen/context.ts'

const isUnfinished = (progress: Progress, { id }: LessonSummary): boolean =>
  lessonProgress(progress, id).status !== 'finished'

const isMidwayThroughOptionalPage = (progress: Progress, lesson: LessonSummary): boolean => {
  const { page, pagesRead } = lessonProgress(progress, lesson.id)
  return lesson.optionalPages.some(({ id }) => id === page && !pagesRead.includes(id))
}

/** The first unfinished lesson after this one, wrapping around at the end of the course. */
const nextUnfinishedLesson = (course: CourseIndex, progress: Progress, id: string): LessonSummary | undefined => {
  const lessons = allLessons(course)
  const index = lessons.findIndex(lesson => lesson.id === id)
  return [...lessons.slice(index + 1), ...lessons.slice(0, Math.max(0, index))].find(lesson =>
    isUnfinished(progress, lesson),
  )
}

/**
 * The lesson to continue with: the one where the learner left off, if it is unfinished or they are part-way through an
 * optional page, and otherwise the next unfinished one. Undefined if all are finished.
 */
export const lessonToContinue = (course: CourseIndex, progress: Progress): LessonSummary | undefined => {
  const lastLesson = allLessons(course).find(({ id }) => id === progress.position?.lesson)
  return lastLesson !== undefined &&
    (isUnfinished(progress, lastLesson) || isMidwayThroughOptionalPage(progress, lastLesson))
    ? lastLesson
    : nextUnfinishedLesson(course, progress, lastLesson?.id ?? '')
}

/**
 * The lesson that comes after this one, or undefined if the home screen comes next. A learner on their own skips
 * finished lessons. In a workshop or a workshop's plan none is skipped, so that the class stays together.
 */
export const followingLesson = (
  { course, progress, workshop }: ScreenContext,
  id: string,
): LessonSummary | undefined => {
  const lessons = allLessons(course)
  // A newcomer starts straight in the first lesson, so it is followed by the home screen, which they have not seen.
  if (workshop.role === 'alone' && !course.isWorkshopSelection)
    return id === lessons[0]?.id ? undefined : nextUnfinishedLesson(course, progress, id)
  return lessons[lessons.findIndex(lesson => lesson.id === id) + 1]
}
