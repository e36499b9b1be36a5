import { lookup } from '../../../engine/kernel/lookup.ts'
import type { CourseIndex } from '../../catalogue/course.ts'
import type { Course } from '../../catalogue/course-content.ts'
import { EVENT_VERSIONS, type JournalRecord, type ProgressEvent } from '../../events/progress-event.ts'
import { foldSortedEvents, type Progress, toSortedProgressEvents } from '../../learner/progress.ts'
import { predictionQuestionId } from '../../questions/prediction-question-id.ts'
import { type FormerCourse, formerOf } from '../former-course.ts'
import { migrateProgressEvent } from './migrate-events.ts'
import { withLessonsResumed, withRouteResumed } from './resume.ts'
import { routeHistoryOf } from './route-history.ts'

export type JournalCourse = Pick<Course, 'index' | 'former' | 'bundled'>

export const isOfEarlierCourse = (event: JournalRecord | ProgressEvent): boolean =>
  typeof event.course !== 'number' || event.course < EVENT_VERSIONS.course

const withCurrentPage = (event: ProgressEvent, { lessons }: FormerCourse): ProgressEvent => {
  if (event.kind !== 'position' && event.kind !== 'page-read') return event
  const successor = lookup(lookup(lessons, event.lesson)?.successors ?? {}, event.page)
  return successor === undefined || (event.kind === 'page-read' && successor.hasMore)
    ? event
    : { ...event, page: successor.id, isArchived: true }
}

const withArchivedQuestion = (event: ProgressEvent, { changedQuestionIds }: FormerCourse): ProgressEvent => {
  if (event.kind !== 'answered' && event.kind !== 'predicted') return event
  const questionId = event.kind === 'answered' ? event.item : predictionQuestionId(event.prediction)
  return lookup(changedQuestionIds, event.lesson)?.includes(questionId) ? { ...event, isArchived: true } : event
}

const withArchivedGoals = (event: ProgressEvent, { lessonsWithNewGoals }: FormerCourse): ProgressEvent =>
  event.kind === 'position' && lessonsWithNewGoals.includes(event.lesson) ? { ...event, isArchived: true } : event

/** Up to 1.9.0, a right answer did not have to wait for a later day. What it put right stays so. */
const withCorrectionKept = (event: ProgressEvent): ProgressEvent =>
  event.kind === 'answered' && event.right ? { ...event, correctsAtOnce: true } : event

/** An answer to a question that a route's quiz no longer has must not count towards today's quiz. */
const withOwnQuiz = (event: ProgressEvent, { routes }: CourseIndex): ProgressEvent => {
  if (event.kind !== 'answered') return event
  const route = routes.find(({ id }) => id === event.quiz)
  const isAsked = route?.questions.some(
    ({ ownerId, questionId }) => ownerId === event.lesson && questionId === event.item,
  )
  return isAsked === false ? { ...event, quiz: `${event.quiz}.earlier` } : event
}

/** The events as today's course would have had them, one for one. */
export const convertEvents = (events: readonly ProgressEvent[], course: JournalCourse): readonly ProgressEvent[] =>
  events.map(event => {
    // The author of a course may still add an alias for a page.
    if (!isOfEarlierCourse(event)) return course.bundled ? withCurrentPage(event, formerOf(course)) : event
    const former = formerOf(course)
    const marked = withArchivedQuestion(withArchivedGoals(migrateProgressEvent(event), former), former)
    return withOwnQuiz(withCurrentPage(withCorrectionKept(marked), former), course.index)
  })

/** The progress in a journal that any release may have written. The file itself never changes. */
export const progressOfJournal = (
  records: readonly JournalRecord[],
  course: JournalCourse,
  nowMs?: number,
): Progress => {
  const events = toSortedProgressEvents(records, nowMs)
  const converted = convertEvents(events, course)
  const progress = foldSortedEvents(converted, records.length - events.length)
  const earlier = events.filter(isOfEarlierCourse)
  if (earlier.length === 0) return progress
  const places = converted.filter(event => event.kind === 'position')
  const lastInLesson = new Map(
    places.filter(({ route, excerpt }) => !route && !excerpt).map(place => [place.lesson, place]),
  )
  const lessonIds = [...lastInLesson].flatMap(([id, place]) => (isOfEarlierCourse(place) ? id : []))
  return course.index.routes.reduce(
    (before, route) => {
      const { finish, isAtEnd } = routeHistoryOf(route.id, earlier, formerOf(course))
      const finishedRoutes = finish ? new Map(before.finishedRoutes).set(route.id, finish) : before.finishedRoutes
      const last = places.findLast(place => place.route === route.id)
      return {
        ...(last && isOfEarlierCourse(last) ? withRouteResumed(before, route, isAtEnd) : before),
        finishedRoutes,
      }
    },
    withLessonsResumed(progress, lessonIds, places, formerOf(course)),
  )
}
