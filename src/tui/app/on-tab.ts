import { nextExerciseTabStop } from '../exercise/exercise-stage.ts'
import { nextLessonTabStop } from '../lesson/lesson-footer.ts'
import { sandboxTabStop } from '../sandbox/sandbox-stage.ts'
import { layoutOf } from '../screen/layout.ts'
import { type AppModel, type AppScreen, replaceScreen } from './model.ts'

/**
 * Handles `tab` by switching to the next view or, on a small screen, between the prose and the stage. Returns null to
 * leave the key to the screen.
 */
export const onTabKey = (model: AppModel, screen: AppScreen): AppModel | null => {
  if (screen.kind === 'lesson') {
    const stop = nextLessonTabStop(screen.state, model)
    if (stop !== null)
      return replaceScreen({ ...model, focus: stop.focus }, { ...screen, state: { ...screen.state, view: stop.view } })
  }
  if (screen.kind === 'sandbox') {
    const stop = sandboxTabStop(screen.state, model)
    if (stop !== null) {
      const state = { ...screen.state, view: stop.view, selection: null }
      return replaceScreen({ ...model, focus: stop.focus }, { ...screen, state })
    }
  }
  if (screen.kind === 'exercise') {
    const stop = nextExerciseTabStop(screen.state, model)
    if (stop !== null)
      return replaceScreen({ ...model, focus: stop.focus }, { ...screen, state: { ...screen.state, view: stop.view } })
  }
  return layoutOf(model.size).isSideBySide ? null : { ...model, focus: model.focus === 'prose' ? 'stage' : 'prose' }
}
