import { allLessons, type LessonSummary } from '../../../course/catalogue/course.ts'
import { nextUnfinishedLesson } from '../../../course/learner/next-to-learn.ts'
import type { ScreenContext } from '../../widgets/screen/context.ts'

/**
 * Undefined if the home screen comes next. In a workshop, finished lessons are not skipped, so that the class stays
 * together.
 */
export const lessonToOpenAfter = (
  { course, progress, workshop }: ScreenContext,
  id: string,
): LessonSummary | undefined => {
  const lessons = allLessons(course)
  // A newcomer starts in the first lesson. Without routes to choose from, they have seen no menu yet, so home follows.
  if (workshop.role === 'alone' && !course.isWorkshopSelection)
    return id === lessons[0]?.id && course.routes.length === 0 ? undefined : nextUnfinishedLesson(course, progress, id)
  return lessons[lessons.findIndex(lesson => lesson.id === id) + 1]
}
