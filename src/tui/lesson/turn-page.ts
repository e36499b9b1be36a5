import { lessonProgress, type Progress } from '../../course/learner/progress.ts'
import type { NewProgressEvent } from '../../course/learner/progress-event.ts'
import { areInSameOptionalGroup, mainPath } from '../../course/lesson/main-path.ts'
import type { ScreenTransition } from '../screen/transition.ts'
import { inheritedRunWithGoalsSolved } from './expected-run.ts'
import { currentPageOf, initialLessonStateAt, isLastPage, type LessonState } from './lesson-state.ts'

/** The result of turning a lesson's page, which may lead out of the lesson at either end. */
export interface PageTurnResult extends ScreenTransition<LessonState> {
  /** Set if the learner turned forward from the last page of the main path or of the optional pages. */
  readonly goesForwardFromLastPage?: boolean
  /**
   * Set if the learner turned back from the first page. If they are following a route, the app then opens the route's
   * previous lesson.
   */
  readonly goesBackFromFirstPage?: boolean
}

/**
 * On a page that reveals a prediction's answer, returns the progress event that saves the id of the option that came
 * true (`truth`). Empty if that id is saved already, or if the learner has never made the prediction. With the id
 * saved, the spaced-repetition review can spot a wrong prediction without simulating its run.
 */
const predictionTruthEvents = ({ lesson, task }: LessonState, progress: Progress): readonly NewProgressEvent[] => {
  if (task.kind !== 'answer') return []
  const { id, options } = task.prediction
  const saved = lessonProgress(progress, lesson.id).predictions.get(id)
  const truth = options[task.correctIndex]?.id
  if (saved === undefined || saved.truth !== null || truth === undefined) return []
  // Nothing uses `option`, but released versions ignore an event that lacks it, so it gets a copy of `truth`.
  return [{ kind: 'observed', lesson: lesson.id, prediction: id, option: truth, truth }]
}

/**
 * The index of the page to jump to when the learner turns out of a series of optional pages. It is the first page of
 * the main path that they have not read, or else the main path's last page. Null if the turn needs no jump: it does not
 * leave such a series, or the lesson is finished.
 */
const pageToRejoinMainPath = (state: LessonState, direction: 1 | -1, progress: Progress): number | null => {
  const { id, pages } = state.lesson
  const { status, pagesRead } = lessonProgress(progress, id)
  const [page, next] = [currentPageOf(state), pages[state.page + direction]]
  if (!page.optional || status === 'finished' || (next && areInSameOptionalGroup(pages, page, next))) return null
  const main = mainPath(pages)
  const unread = main.findIndex(mainPage => !pagesRead.includes(mainPage.id))
  return unread < 0 ? main.length - 1 : unread
}

/** Builds the event that says which page the learner is on. Once the caller saves it, the lesson resumes there. */
export const progressEventForCurrentPage = (state: LessonState): NewProgressEvent => ({
  kind: 'position',
  lesson: state.lesson.id,
  page: currentPageOf(state).id,
  ...(state.lesson.isExcerpt && { excerpt: true }),
  ...(state.lesson.route !== undefined && { route: state.lesson.route }),
})

/**
 * Moves to the next or previous page, and returns the progress events to save. Pages that are left out, as in a short
 * workshop, are passed over. A learner who turns out of the optional pages of an unfinished lesson rejoins its main
 * path.
 *
 * If there is no page to turn to, the page stays, and `goesForwardFromLastPage` or `goesBackFromFirstPage` tells the
 * caller that the learner wants to leave the lesson. The end of the main path counts as a last page.
 */
export const turnPage = (state: LessonState, direction: 1 | -1, progress: Progress): PageTurnResult => {
  const { lesson, lab } = state
  const read: NewProgressEvent = { kind: 'page-read', lesson: lesson.id, page: currentPageOf(state).id }
  const jumpTarget = pageToRejoinMainPath(state, direction, progress)
  const finish: readonly NewProgressEvent[] = lesson.isExcerpt ? [] : [{ kind: 'lesson-finished', lesson: lesson.id }]
  if (direction === 1 && jumpTarget === null && isLastPage(state))
    return { state, events: [read, ...finish], goesForwardFromLastPage: true }
  let to = jumpTarget ?? state.page + direction
  while (lesson.pages[to]?.skipped) to += direction
  if (to < 0) return { state, goesBackFromFirstPage: true }
  // A turn backwards drops the current run, which already shows the events of a later page.
  const currentRun = direction === 1 ? state.run : null
  // The new page may continue the run of the page before it. If the learner jumps over that page, its run is rebuilt.
  const bypassesPreviousPage = jumpTarget !== null || lesson.pages[to - 1]?.skipped
  const runToContinue = bypassesPreviousPage ? inheritedRunWithGoalsSolved(lesson, lab, to) : currentRun
  const turned = initialLessonStateAt(lesson, lab, to, progress, runToContinue)
  const savedQuestions = state.task.kind === 'questions' ? state.task : state.savedQuestions
  const next: LessonState = {
    ...turned,
    savedQuestions,
    task:
      turned.task.kind === 'questions' && savedQuestions !== null && savedQuestions.optional === turned.task.optional
        ? savedQuestions
        : turned.task,
  }
  // The lesson is finished once nothing but the puzzle remains on the main path. A text-only page counts as done as
  // soon as it opens.
  const remaining = mainPath(lesson.pages).slice(next.task.kind === 'read' ? to + 1 : to)
  const isOver =
    direction === 1 &&
    !currentPageOf(next).optional &&
    lessonProgress(progress, lesson.id).status !== 'finished' &&
    remaining.every(({ skipped, task }) => skipped || task.kind === 'puzzle')
  const events = [
    ...(direction === 1 ? [read] : []),
    progressEventForCurrentPage(next),
    ...predictionTruthEvents(next, progress),
    ...(isOver ? finish : []),
  ]
  return { state: next, events }
}
