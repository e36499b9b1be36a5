import { lessonProgress, type Progress } from '../../course/learner/progress.ts'
import type { NewProgressEvent } from '../../course/learner/progress-event.ts'
import { areInSameOptionalGroup, mainPath } from '../../course/lesson/main-path.ts'
import type { Transition } from '../screen/transition.ts'
import { runAfterEarlierGoals } from './expected-run.ts'
import { currentPageOf, isLastPage, type LessonState, openPage } from './lesson-state.ts'

/** The result of turning a lesson's page, which may lead out of the lesson at either end. */
export interface PageTransition extends Transition<LessonState> {
  /** Whether the learner moves forward from the last page. */
  readonly finishes?: boolean
  /** On a route, this leads to the previous lesson. */
  readonly goesBackFromFirstPage?: boolean
}

/**
 * The progress event that saves which option of a prediction came true, unless that is saved already. With it, the
 * spaced-repetition review can spot a wrong prediction without simulating its run.
 */
const predictionOutcomeEvents = ({ lesson, task }: LessonState, progress: Progress): readonly NewProgressEvent[] => {
  if (task.kind !== 'answer') return []
  const { id, options } = task.prediction
  if (lessonProgress(progress, lesson.id).predictions.get(id)?.truth !== null) return []
  const truth = options[task.correctIndex]?.id ?? ''
  return [{ kind: 'observed', lesson: lesson.id, prediction: id, option: truth, truth }]
}

/**
 * Where to go when the learner turns the page out of a group of optional pages, in either direction. Returns the index
 * of the first unread required page, or of the last required page if all are read. Null for an ordinary page turn:
 * outside such a group, within it, or in a finished lesson.
 */
const pageAfterOptionalGroup = (state: LessonState, direction: 1 | -1, progress: Progress): number | null => {
  const { id, pages } = state.lesson
  const { status, pagesRead } = lessonProgress(progress, id)
  const [page, next] = [currentPageOf(state), pages[state.page + direction]]
  if (!page.optional || status === 'finished' || (next && areInSameOptionalGroup(pages, page, next))) return null
  const main = mainPath(pages)
  const unread = main.findIndex(mainPage => !pagesRead.includes(mainPage.id))
  return unread < 0 ? main.length - 1 : unread
}

/** The progress event that saves the learner's current page. */
export const bookmarkEventOf = (state: LessonState): NewProgressEvent => ({
  kind: 'position',
  lesson: state.lesson.id,
  page: currentPageOf(state).id,
  ...(state.lesson.isShortened && { excerpt: true }),
  ...(state.lesson.route !== undefined && { route: state.lesson.route }),
})

/**
 * Moves to the next or previous page, and returns the progress events to save. Pages that are left out, as in a short
 * workshop, are passed over. At either end of the lesson the page stays, and the transition says `finishes` or
 * `goesBackFromFirstPage`.
 */
export const turnPage = (state: LessonState, direction: 1 | -1, progress: Progress): PageTransition => {
  const { lesson, lab } = state
  const read: NewProgressEvent = { kind: 'page-read', lesson: lesson.id, page: currentPageOf(state).id }
  const jumpTarget = pageAfterOptionalGroup(state, direction, progress)
  const finish: readonly NewProgressEvent[] = lesson.isShortened ? [] : [{ kind: 'lesson-finished', lesson: lesson.id }]
  if (direction === 1 && jumpTarget === null && isLastPage(state))
    return { state, events: [read, ...finish], finishes: true }
  let to = jumpTarget ?? state.page + direction
  while (lesson.pages[to]?.skipped) to += direction
  if (to < 0) return { state, goesBackFromFirstPage: true }
  // The new page may continue a run. After a jump over pages, that is the run as it would be had the learner reached
  // the earlier goals. After a step forward, it is the current run. After a step back there is none, so that the page
  // does not show what a later page did.
  const runToContinue =
    jumpTarget !== null || lesson.pages[to - 1]?.skipped
      ? runAfterEarlierGoals(lesson, lab, to)
      : direction === 1
        ? state.running
        : null
  const turned = openPage(lesson, lab, to, progress, runToContinue)
  const savedQuestions = state.task.kind === 'questions' ? state.task : state.savedQuestions
  const next: LessonState = {
    ...turned,
    savedQuestions,
    task:
      turned.task.kind === 'questions' && savedQuestions !== null && savedQuestions.optional === turned.task.optional
        ? savedQuestions
        : turned.task,
  }
  // The lesson counts as finished as soon as no required work remains. Reading the new page is not counted as work, and
  // the puzzle is voluntary.
  const remaining = mainPath(lesson.pages).slice(next.task.kind === 'read' ? to + 1 : to)
  const isOver =
    direction === 1 &&
    !currentPageOf(next).optional &&
    lessonProgress(progress, lesson.id).status !== 'finished' &&
    remaining.every(({ skipped, task }) => skipped || task.kind === 'puzzle')
  const events = [
    ...(direction === 1 ? [read] : []),
    bookmarkEventOf(next),
    ...predictionOutcomeEvents(next, progress),
    ...(isOver ? finish : []),
  ]
  return { state: next, events }
}
