import { allLessons, type CourseIndex, type LessonSummary } from '../catalogue/course.ts'
import { findPageById, isPageRead } from '../lesson/page-aliases.ts'
import type { Route, SuggestionAfterRoute } from '../route/route.ts'
import { isBriefSolved, statusInCourse } from './completion.ts'
import { lessonProgress, type Progress } from './progress.ts'
import { hasFinishedRoute, routeJustFinished } from './route-progress.ts'

const isUnfinished = (progress: Progress, lesson: LessonSummary): boolean =>
  statusInCourse(lesson, progress) !== 'finished'

const isMidwayThroughOptionalPage = (progress: Progress, lesson: LessonSummary): boolean => {
  const { page, pagesRead } = lessonProgress(progress, lesson.id)
  const optionalPage = findPageById(lesson.optionalPages, page)
  return optionalPage !== undefined && !isPageRead(optionalPage, pagesRead)
}

/** Wraps around at the end of the course. */
export const nextUnfinishedLesson = (
  course: CourseIndex,
  progress: Progress,
  id: string,
): LessonSummary | undefined => {
  const lessons = allLessons(course)
  const index = lessons.findIndex(lesson => lesson.id === id)
  return [...lessons.slice(index + 1), ...lessons.slice(0, Math.max(0, index))].find(lesson =>
    isUnfinished(progress, lesson),
  )
}

export const lessonToContinue = (course: CourseIndex, progress: Progress): LessonSummary | undefined => {
  const lastLesson = allLessons(course).find(({ id }) => id === progress.position?.lesson)
  return lastLesson !== undefined &&
    (isUnfinished(progress, lastLesson) || isMidwayThroughOptionalPage(progress, lastLesson))
    ? lastLesson
    : nextUnfinishedLesson(course, progress, lastLesson?.id ?? '')
}

interface Source {
  readonly course: CourseIndex
  readonly progress: Progress
}

const isSuggestionDone = ({ kind, id }: SuggestionAfterRoute, { course, progress }: Source): boolean => {
  switch (kind) {
    case 'route':
      return course.routes.some(route => route.id === id && hasFinishedRoute(route, progress))
    case 'track':
    case 'lesson':
      return allLessons(course)
        .filter(lesson => lesson.id === id || lesson.track === id)
        .every(lesson => statusInCourse(lesson, progress) === 'finished')
    case 'exercise':
      return progress.exercises.get(id)?.passed === true
    case 'brief':
      return course.briefs.some(brief => brief.id === id && isBriefSolved(brief, progress))
  }
}

/** What the route's author suggests next, without what the learner has done. */
export const suggestionsAfter = (route: Route, source: Source): readonly SuggestionAfterRoute[] =>
  route.next.filter(suggestion => !isSuggestionDone(suggestion, source))

/** Undefined unless the learner has just finished a route. */
export const currentSuggestion = (source: Source): SuggestionAfterRoute | undefined => {
  const finished = routeJustFinished(source.course, source.progress)
  return finished && suggestionsAfter(finished, source)[0]
}
