import type { Lesson } from '../../course/lesson/lesson.ts'
import { findRoute, lessonOnRoute } from '../../course/route/route.ts'
import type { ExerciseTransition } from '../exercise/exercise-keys.ts'
import { goingDeeperPages, MOVE_ON_ENTRY } from '../home/going-deeper.ts'
import { followingLesson } from '../home/next-lesson.ts'
import { runAfterEarlierGoals } from '../lesson/expected-run.ts'
import type { LessonTransition } from '../lesson/lesson-keys.ts'
import type { LessonState } from '../lesson/lesson-state.ts'
import { currentPageOf, openPage, resumePageIndex } from '../lesson/lesson-state.ts'
import { bookmarkEventOf } from '../lesson/turn-page.ts'
import { resumeLessonQuiz } from '../quiz/resume.ts'
import { trackEndedBy } from '../review/track-recap.ts'
import { lessonBeforeExercise, nextPlannedExercise } from '../workshop/plan-order.ts'
import { withSavedVotes } from '../workshop/vote.ts'
import type { AppMessageOf, UpdateResult } from './app-message.ts'
import { applyTransition } from './apply-transition.ts'
import { type AppModel, HOME_SCREEN, popScreen, pushScreen, withWorkshopChanges } from './model.ts'
import { openIncident } from './open.ts'
import { leaveRouteStop } from './route-transitions.ts'

/** Restores the learner's saved votes and quiz answers. */
const withSavedInput = (state: LessonState, model: AppModel): LessonState =>
  resumeLessonQuiz(withSavedVotes(state, model), model)

/**
 * Like `applyTransition`, but also handles what only a lesson can ask for: opening an incident, changing the workshop's
 * state, and moving past the lesson's first or last page.
 */
export const applyLessonTransition = (model: AppModel, transition: LessonTransition): UpdateResult => {
  if (transition.incident !== undefined) return [openIncident(model, transition.incident), []]
  const state = withSavedInput(transition.state, model)
  const [next, effects] = applyTransition(withWorkshopChanges(model, transition.workshop ?? {}), 'lesson', {
    ...transition,
    state,
  })
  const [result, moreEffects] = navigateOutOfLesson(next, state, transition)
  return [result, [...effects, ...moreEffects]]
}

const navigateOutOfLesson = (
  model: AppModel,
  state: LessonState,
  { finishes, goesBackFromFirstPage }: LessonTransition,
): UpdateResult => {
  const route = findRoute(model.course, state.lesson.route)
  if (route !== undefined && (finishes || goesBackFromFirstPage))
    return leaveRouteStop(model, route, state, finishes ? 1 : -1)
  return finishes ? afterLastPage(model, state) : [model, []]
}

/**
 * Leaves a finished lesson. A puzzle returns to the list from which it was opened. Otherwise the lesson's optional
 * pages are offered, unless it has none or this was one of them.
 */
const afterLastPage = (model: AppModel, state: LessonState): UpdateResult => {
  if (model.screens.at(-2)?.kind === 'puzzles') return [popScreen(model), []]
  const lesson = state.lesson.id
  if (currentPageOf(state).optional || goingDeeperPages(model, lesson).length === 0)
    return advanceAfterLesson(model, lesson)
  return [pushScreen(model, { kind: 'optional-pages', lesson, highlighted: MOVE_ON_ENTRY }), []]
}

/**
 * Like `applyTransition`, but in a workshop, finishing the exercise advances to the next lesson or exercise in the
 * workshop's plan.
 */
export const applyExerciseTransition = (model: AppModel, transition: ExerciseTransition): UpdateResult => {
  const { id } = transition.state.assignment.exercise
  const lesson = transition.movesOn ? lessonBeforeExercise(model, id) : undefined
  return lesson === undefined
    ? applyTransition(model, 'exercise', transition)
    : advanceAfterLesson(popScreen(model), lesson, id)
}

/**
 * Advances from the end of a lesson: to the track recap if the lesson ends a track, otherwise to the next lesson, or
 * back if nothing follows. In a workshop, the lesson's planned exercises come first. `finishedExercise` is the id of
 * the exercise that has just ended, if any.
 */
export const advanceAfterLesson = (model: AppModel, lesson: string, finishedExercise?: string): UpdateResult => {
  const exercise = nextPlannedExercise(model, lesson, finishedExercise)
  if (exercise !== undefined) return [model, [{ type: 'open-exercise', id: exercise.id }]]
  const [, ...others] = model.screens
  const next = followingLesson(model, lesson)
  const finished: AppModel = { ...model, lastLesson: null, screens: [HOME_SCREEN, ...others] }
  const track = trackEndedBy(model, lesson)
  if (track !== undefined)
    return [finished, [{ type: 'load-track-recap', track, progress: model.progress, next: next ?? null }]]
  return next === undefined ? [popScreen(finished), []] : [finished, [{ type: 'open-lesson', id: next.id }]]
}

/**
 * The index of the page with this 1-based number. If a workshop or an excerpt skips that page, it is the next page that
 * is not skipped, or else the last one that is not.
 */
const resolvePageIndex = ({ pages }: Lesson, number: number): number => {
  const next = pages.findIndex(({ skipped }, index) => !skipped && index >= number - 1)
  return next >= 0 ? next : pages.findLastIndex(({ skipped }) => !skipped)
}

/**
 * Opens a lesson that has been loaded, at the requested page or else where the learner left off. A lesson that was
 * loaded only for the home screen's preview just becomes `lastLesson`.
 */
export const onLessonLoaded = (model: AppModel, message: AppMessageOf<'lesson-loaded'>): UpdateResult => {
  const { lab, shouldOpen, route } = message
  const lesson = lessonOnRoute(findRoute(model.course, route?.id), message.lesson)
  const page = route === undefined ? message.page : lesson.pages.findIndex(({ id }) => id === route.page) + 1
  const pageIndex = page === undefined ? resumePageIndex(lesson, model.progress) : resolvePageIndex(lesson, page)
  // `runAfterEarlierGoals` solves the earlier pages' goals to get the run that this page inherits, which can take a
  // second or two. Somebody who jumps to a page, follows a workshop or has skipped the previous page needs that run,
  // but somebody who merely resumes a lesson should not have to wait for it.
  const needsExpectedRun =
    message.page !== undefined || model.workshop.role !== 'alone' || lesson.pages[pageIndex - 1]?.skipped
  const state = withSavedInput(
    openPage(
      lesson,
      lab,
      pageIndex,
      model.progress,
      needsExpectedRun ? runAfterEarlierGoals(lesson, lab, pageIndex) : null,
    ),
    model,
  )
  if (!shouldOpen) return [{ ...model, lastLesson: state }, []]
  const alreadyOpen = model.screens.find(
    screen => screen.kind === 'lesson' && screen.state.lesson.id === lesson.id && !screen.state.lesson.route,
  )
  if (alreadyOpen !== undefined && page === undefined) return [pushScreen(model, alreadyOpen), []]
  return [pushScreen(model, { kind: 'lesson', state }), [{ type: 'record', events: [bookmarkEventOf(state)] }]]
}
