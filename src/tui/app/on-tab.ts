import { nextExerciseTabDestination } from '../exercise/exercise-stage.ts'
import { nextLessonTabDestination } from '../lesson/lesson-footer.ts'
import { nextSandboxTabDestination } from '../sandbox/sandbox-stage.ts'
import { layoutOf } from '../screen/layout.ts'
import { type AppModel, type AppScreen, replaceCurrentScreen } from './model.ts'

/**
 * Handles `tab`, which switches to the next view of the run or, in a small terminal, between the prose and the stage.
 * Returns null to pass the key on to the current screen's own handler.
 */
export const onTabKey = (model: AppModel, screen: AppScreen): AppModel | null => {
  if (screen.kind === 'lesson') {
    const stop = nextLessonTabDestination(screen.state, model)
    if (stop !== null)
      return replaceCurrentScreen(
        { ...model, focus: stop.focus },
        { ...screen, state: { ...screen.state, view: stop.view } },
      )
  }
  if (screen.kind === 'sandbox') {
    const stop = nextSandboxTabDestination(screen.state, model)
    if (stop !== null) {
      const state = { ...screen.state, view: stop.view, selection: null }
      return replaceCurrentScreen({ ...model, focus: stop.focus }, { ...screen, state })
    }
  }
  if (screen.kind === 'exercise') {
    const stop = nextExerciseTabDestination(screen.state, model)
    if (stop !== null)
      return replaceCurrentScreen(
        { ...model, focus: stop.focus },
        { ...screen, state: { ...screen.state, view: stop.view } },
      )
  }
  return layoutOf(model.size).isSideBySide ? null : { ...model, focus: model.focus === 'prose' ? 'stage' : 'prose' }
}
