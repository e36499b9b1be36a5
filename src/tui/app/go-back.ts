import { editState } from '../edit-state.ts'
import { isTextView } from '../exercise/exercise-state.ts'
import { isLastPageOfSection } from '../lesson/lesson-state.ts'
import { stopLabIfPlaying } from '../stage/running-lab.ts'
import { type AppModel, type AppScreen, currentScreen, popScreen, replaceCurrentScreen } from './model.ts'

/**
 * Whether the screen handles the escape key itself. If not, escape calls `goBack`. A screen handles the key when it has
 * an inner view to close first: an incident, for example, returns from a list of choices to the evidence.
 */
export const handlesEscape = (screen: AppScreen): boolean => {
  // Escape normally closes an exercise's text view. The exception is the instructions (the `task` view) while the
  // learner's file is still the starter code, where `goBack` leaves the exercise.
  if (screen.kind === 'exercise')
    return screen.state.view === 'task' ? !screen.state.attempt.isStarter : isTextView(screen.state)
  if (screen.kind === 'incident') return screen.state.step.kind !== 'evidence'
  return screen.kind === 'sandbox' || screen.kind === 'quiz'
}

/**
 * Goes back one level: collapses the home screen's expanded track, returns from a help text to the help menu, or else
 * leaves the current screen. An incident or a sandbox is kept for resuming. So is a lesson, as `lastLesson`, unless it
 * is left on the last page of a section and outside a route.
 */
export const goBack = (model: AppModel): AppModel => {
  const screen = currentScreen(model)
  if (screen.kind === 'home')
    return screen.expandedTrack === null
      ? model
      : replaceCurrentScreen(model, { ...screen, expandedTrack: null, highlighted: `track ${screen.expandedTrack}` })
  if (screen.kind === 'help' && screen.openText !== null)
    return replaceCurrentScreen(model, { ...screen, openText: null })
  return editState(popScreen(model), draft => {
    if (screen.kind === 'lesson') {
      const { state } = screen
      const isRoute = state.lesson.route !== undefined
      draft.lastLesson =
        isLastPageOfSection(state) && !isRoute ? null : { ...state, running: stopLabIfPlaying(state.running) }
      if (isRoute) draft.notice = 'You left the route. In it, backspace goes back a page.'
      else if (state.page > 0 && !isLastPageOfSection(state))
        draft.notice = 'You left the lesson. In it, backspace goes back a page.'
    }
    if (screen.kind === 'incident') draft.suspendedIncidents[screen.state.simulation.incident.id] = screen.state
    if (screen.kind !== 'sandbox') return
    draft.sandboxes[screen.state.name] = screen.state
    if (screen.state.running.session.index > 0)
      draft.notice = 'This run is kept until you quit. It resumes when you open the same sandbox again.'
  })
}
