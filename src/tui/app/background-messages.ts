import { findRoute, lessonOnRoute } from '../../course/route/route.ts'
import { editState } from '../edit-state.ts'
import {
  initialExerciseState,
  onExerciseAttemptUpdated,
  playReplayWithAddedFault,
  progressEventsOfAttempt,
} from '../exercise/exercise-state.ts'
import { onLessonProgressSaved } from '../lesson/lesson-keys.ts'
import { type LessonState, withReloadedLesson } from '../lesson/lesson-state.ts'
import { onQuizProgressSaved } from '../quiz/quiz-keys.ts'
import { resumeLessonQuiz } from '../quiz/resume.ts'
import { withLoadedQuestion } from '../quiz/topic-quiz.ts'
import { NORMAL_SANDBOX_MODE, replaceRunWithSearchResult } from '../sandbox/sandbox-state.ts'
import type { AppMessageOf, AppUpdateResult } from './app-message.ts'
import {
  type AppModel,
  type AppScreen,
  currentScreen,
  pushScreen,
  replaceCurrentScreen,
  type StateByScreen,
} from './model.ts'

/** Updates the state of the screen of this kind, if one is open. */
const updateScreen = <Kind extends keyof StateByScreen>(
  model: AppModel,
  kind: Kind,
  updateState: (state: StateByScreen[Kind]) => StateByScreen[Kind],
): AppModel => {
  const [home, ...others] = model.screens
  const change = (screen: AppScreen): AppScreen =>
    'state' in screen && screen.kind === kind
      ? ({ kind, state: updateState(screen.state as StateByScreen[Kind]) } as AppScreen)
      : screen
  return { ...model, screens: [home, ...others.map(change)] }
}

/**
 * Updates the model after progress events have been saved. An open lesson or quiz is told too, because it may be
 * waiting for the save before it reveals an answer.
 */
export const onProgressSaved = (model: AppModel, { events, progress, notice }: AppMessageOf<'recorded'>): AppModel => {
  const next = updateScreen(model, 'lesson', state => onLessonProgressSaved(state, events))
  return {
    ...updateScreen(next, 'quiz', state => onQuizProgressSaved(state, events)),
    progress,
    notice: notice ?? model.notice,
  }
}

export const onQuizQuestionLoaded = (
  model: AppModel,
  { questionRef, question }: AppMessageOf<'question-loaded'>,
): AppModel => updateScreen(model, 'quiz', state => withLoadedQuestion(state, questionRef, question, model.progress))

/** Shows the latest results of the sandbox's seed sweep, unless the learner has closed the sweep. */
export const onSweepProgress = (model: AppModel, { runs }: AppMessageOf<'sweep-progress'>): AppModel =>
  updateScreen(model, 'sandbox', state =>
    editState(state, ({ mode }) => {
      if (mode.kind === 'sweep') mode.results = runs
    }),
  )

/**
 * Handles a progress report from the sandbox's search for a run with a chosen finding. If the search succeeds, its
 * result replaces the run on the stage. If it fails, the notice says why.
 */
export const onFindingSearchProgress = (
  model: AppModel,
  { soFar }: AppMessageOf<'finding-search-progress'>,
): AppModel => {
  const notice =
    soFar.kind === 'found'
      ? 'Found. Press space to watch it, or u to go back to your run.'
      : soFar.kind === 'not-found'
        ? soFar.reason
        : model.notice
  return updateScreen({ ...model, notice }, 'sandbox', state => {
    if (state.mode.kind !== 'searching') return state
    if (soFar.kind === 'found') return replaceRunWithSearchResult(state, soFar.run)
    return editState(state, draft => {
      if (soFar.kind === 'searching' && draft.mode.kind === 'searching') draft.mode.status = soFar.status
      else draft.mode = NORMAL_SANDBOX_MODE
    })
  })
}

/** Reloads the open lessons after the course's files have changed. A deleted lesson stays open as it was. */
export const onCourseChanged = (
  model: AppModel,
  { course, labs, lessons }: AppMessageOf<'course-changed'>,
): AppModel => {
  const reload = (state: LessonState): LessonState => {
    const found = lessons.find(({ lesson }) => lesson.id === state.lesson.id)
    if (found === undefined) return state
    const lesson = lessonOnRoute(findRoute(course, state.lesson.route), found.lesson)
    return resumeLessonQuiz(withReloadedLesson(state, lesson, found.lab, model.progress), model)
  }
  return {
    ...updateScreen(model, 'lesson', reload),
    course,
    labs,
    notice: null,
    lastLesson: model.lastLesson && reload(model.lastLesson),
  }
}

/** Opens an exercise, or shows a result from its judge. A verdict may also be saved as progress. */
export const onExerciseAppMessage = (
  model: AppModel,
  message: AppMessageOf<'existing-solution-found' | 'exercise-opened' | 'judging-progress' | 'exercise-replayed'>,
): AppUpdateResult => {
  if (message.type === 'existing-solution-found')
    return [pushScreen(model, { kind: 'existing-solution', state: message.state }), []]
  if (message.type === 'exercise-opened') {
    const notice = message.notice || model.notice
    const { id, continues } = message.judgingSetup.exercise
    const inheritsPreviousFile =
      continues !== undefined && !message.hasExplicitPath && !model.progress.exercises.has(id)
    const screen = {
      kind: 'exercise',
      state: initialExerciseState(message.judgingSetup, inheritsPreviousFile),
    } as const
    // The next exercise of a project replaces the screen of the previous one.
    const show = currentScreen(model).kind === 'exercise' ? replaceCurrentScreen : pushScreen
    return [show({ ...model, notice }, screen), []]
  }
  if (message.type === 'exercise-replayed')
    return [updateScreen(model, 'exercise', state => playReplayWithAddedFault(state, message.text, message.replay)), []]
  const events = progressEventsOfAttempt(message.judgingSetup, message.attempt, model.progress)
  const next = updateScreen(model, 'exercise', state => onExerciseAttemptUpdated(state, message.attempt))
  return [next, events.length === 0 ? [] : [{ type: 'record', events }]]
}
