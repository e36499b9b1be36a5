import { editState } from '../edit-state.ts'
import { isTextView } from '../exercise/exercise-state.ts'
import { isLastPage } from '../lesson/lesson-state.ts'
import { stopLabIfPlaying } from '../stage/running-lab.ts'
import { type AppModel, type AppScreen, currentScreen, popScreen, replaceScreen } from './model.ts'

/**
 * Whether escape goes to the screen's own key handler rather than to `goBack`. That is so when the screen may have
 * something to close first, such as an exercise's text view, a step of an incident, or a selection.
 */
export const handlesEscape = (screen: AppScreen): boolean => {
  // If the learner has not edited the starter file yet, escape from the task leaves the exercise.
  if (screen.kind === 'exercise')
    return screen.state.view === 'task' ? !screen.state.attempt.isStarter : isTextView(screen.state)
  if (screen.kind === 'incident') return screen.state.step.kind !== 'evidence'
  return screen.kind === 'sandbox' || screen.kind === 'quiz'
}

/**
 * Goes back one level. That collapses an expanded track on the home screen, closes an open text on the help screen, and
 * otherwise leaves the current screen. Unfinished lessons, incidents and sandboxes are kept, so that they can be
 * resumed.
 */
export const goBack = (model: AppModel): AppModel => {
  const screen = currentScreen(model)
  if (screen.kind === 'home')
    return screen.expandedTrack === null
      ? model
      : replaceScreen(model, { ...screen, expandedTrack: null, highlighted: `track ${screen.expandedTrack}` })
  if (screen.kind === 'help' && screen.openText !== null) return replaceScreen(model, { ...screen, openText: null })
  return editState(popScreen(model), draft => {
    if (screen.kind === 'lesson') {
      const { state } = screen
      const isRoute = state.lesson.route !== undefined
      draft.lastLesson = isLastPage(state) && !isRoute ? null : { ...state, running: stopLabIfPlaying(state.running) }
      if (isRoute) draft.notice = 'You left the route. In it, backspace goes back a page.'
      else if (state.page > 0 && !isLastPage(state))
        draft.notice = 'You left the lesson. In it, backspace goes back a page.'
    }
    if (screen.kind === 'incident') draft.suspendedIncidents[screen.state.outage.incident.id] = screen.state
    if (screen.kind !== 'sandbox') return
    draft.sandboxes[screen.state.name] = screen.state
    if (screen.state.running.session.index > 0)
      draft.notice = 'This run is kept until you quit. It resumes when you open the same sandbox again.'
  })
}
