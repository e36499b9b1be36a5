import { findRoute, lessonOnRoute } from '../../course/route/route.ts'
import { editState } from '../edit-state.ts'
import { progressEventsOfAttempt, startExercise, withAttempt, withLearnerFault } from '../exercise/exercise-state.ts'
import { onLessonEventsRecorded } from '../lesson/lesson-keys.ts'
import { type LessonState, withReloadedLesson } from '../lesson/lesson-state.ts'
import { onQuizEventsRecorded } from '../quiz/quiz-keys.ts'
import { resumeLessonQuiz } from '../quiz/resume.ts'
import { onQuestionLoaded } from '../quiz/topic-quiz.ts'
import { RUN_MODE, showFoundRun } from '../sandbox/sandbox-state.ts'
import type { AppMessageOf, UpdateResult } from './app-message.ts'
import { type AppModel, type AppScreen, currentScreen, pushScreen, replaceScreen, type StateByScreen } from './model.ts'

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

/** Takes the new progress after events have been saved to the journal, and tells the open lesson and quiz. */
export const onEventsRecorded = (model: AppModel, { events, progress, notice }: AppMessageOf<'recorded'>): AppModel => {
  const next = updateScreen(model, 'lesson', state => onLessonEventsRecorded(state, events))
  return {
    ...updateScreen(next, 'quiz', state => onQuizEventsRecorded(state, events)),
    progress,
    notice: notice ?? model.notice,
  }
}

/** Gives the open quiz the question that has been loaded or generated for it. */
export const onQuizQuestionLoaded = (model: AppModel, { source, item }: AppMessageOf<'question-loaded'>): AppModel =>
  updateScreen(model, 'quiz', state => onQuestionLoaded(state, source, item, model.progress))

/**
 * Updates the results of the sandbox's sweep, which repeats a run with many seeds. They are ignored if the learner has
 * closed the sweep.
 */
export const onSweepProgress = (model: AppModel, { runs }: AppMessageOf<'sweep-progress'>): AppModel =>
  updateScreen(model, 'sandbox', state =>
    editState(state, ({ mode }) => {
      if (mode.kind === 'sweep') mode.runs = runs
    }),
  )

/**
 * Handles progress of the sandbox's search for a run with a chosen finding. Once a run is found, it replaces the one on
 * the stage. If the search ends without one, `why` is the explanation, which becomes the notice.
 */
export const onSearchProgress = (
  model: AppModel,
  { soFar: { status, run, why } }: AppMessageOf<'search-progress'>,
): AppModel => {
  const notice = run === null ? why : 'Found. Press space to watch it, or u to go back to your run.'
  return updateScreen({ ...model, notice: notice ?? model.notice }, 'sandbox', state => {
    if (state.mode.kind !== 'search') return state
    if (run !== null) return showFoundRun(state, run)
    return editState(state, draft => {
      if (why === null && draft.mode.kind === 'search') draft.mode.status = status
      else draft.mode = RUN_MODE
    })
  })
}

/**
 * Reloads the open lessons after the course's files have changed. A lesson that is no longer in the course stays open
 * unchanged.
 */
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

/**
 * Handles the messages about an exercise. They open the exercise's screen, update its verdict or replay, or ask the
 * learner which file to use if they have worked on the exercise in another folder. A verdict may also be saved as
 * progress.
 */
export const onExerciseMessage = (
  model: AppModel,
  message: AppMessageOf<'existing-solution-found' | 'exercise-opened' | 'exercise-judged' | 'exercise-replayed'>,
): UpdateResult => {
  if (message.type === 'existing-solution-found')
    return [pushScreen(model, { kind: 'existing-solution', state: message.state }), []]
  if (message.type === 'exercise-opened') {
    const notice = message.notice || model.notice
    const { id, continues } = message.assignment.exercise
    const isNewProjectStage = continues !== undefined && !message.hasExplicitPath && !model.progress.exercises.has(id)
    const screen = { kind: 'exercise', state: startExercise(message.assignment, isNewProjectStage) } as const
    // The next part of a multi-part exercise replaces the screen of the previous part.
    const show = currentScreen(model).kind === 'exercise' ? replaceScreen : pushScreen
    return [show({ ...model, notice }, screen), []]
  }
  if (message.type === 'exercise-replayed')
    return [updateScreen(model, 'exercise', state => withLearnerFault(state, message.text, message.replay)), []]
  const events = progressEventsOfAttempt(message.assignment, message.attempt, model.progress)
  const next = updateScreen(model, 'exercise', state => withAttempt(state, message.attempt))
  return [next, events.length === 0 ? [] : [{ type: 'record', events }]]
}
