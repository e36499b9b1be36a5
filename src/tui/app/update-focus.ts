import { type AppModel, currentScreen, isScreenPlaying, stageRunOfScreen } from './model.ts'

/**
 * What `proseIdOf` returns while the prose pane shows a puzzle's explanation. It is a fixed, arbitrary string, so that
 * `updateFocus` can recognise this case for any puzzle.
 */
const PUZZLE_EXPLANATION_ID = 'the reasons of a puzzle'

/**
 * Returns an id for the current content of the prose pane. When the id changes, there is something new to read, and
 * `updateFocus` switches a small screen to that pane. In a lesson, the id changes with each page, question and reached
 * goal.
 */
const proseIdOf = (model: AppModel): string => {
  const screen = currentScreen(model)
  const { kind } = screen
  if (kind === 'quiz')
    return `${kind} ${screen.state.questionIndex} ${screen.state.currentRef === null} ${!screen.state.predictionPage}`
  if (kind === 'exercise')
    return `${model.screens.length} ${kind} ${screen.state.attempt.version} ${screen.state.tipIndex} ${screen.state.playback === null}`
  if (kind !== 'lesson') return `${model.screens.length} ${kind}`
  const { task } = screen.state
  const page = `${screen.state.lesson.id} ${screen.state.page}`
  // Reaching a goal does not change the id on a projected screen, so that the room can still see the run.
  if (task.kind === 'goal' && model.size.isProjected) return `${model.screens.length} ${kind} ${page}`
  if (task.kind === 'puzzle' && task.isShowingExplanation && !isScreenPlaying(model)) return PUZZLE_EXPLANATION_ID
  const positionInTask =
    task.kind === 'goal' ? task.reached.length : task.kind === 'questions' ? task.quiz?.questionIndex : ''
  return `${model.screens.length} ${kind} ${page} ${positionInTask}`
}

const sessionOf = (model: AppModel): unknown => stageRunOfScreen(currentScreen(model))?.session

const isSweeping = ({ screens }: AppModel): boolean =>
  screens.some(screen => screen.kind === 'sandbox' && screen.state.mode.kind === 'sweep')

/**
 * Chooses the pane that a small screen shows after an update. New text to read brings up the prose. Otherwise, changing
 * the run, playing it or repeating it with many seeds brings up the stage. A timer tick never switches to the stage.
 */
export const updateFocus = (before: AppModel, next: AppModel, isTick: boolean): AppModel => {
  // Playing a puzzle's run again changes the prose's id, but the learner wants to watch the stage.
  const resumesPuzzle = proseIdOf(before) === PUZZLE_EXPLANATION_ID && isScreenPlaying(next)
  if (proseIdOf(before) !== proseIdOf(next) && !resumesPuzzle) return { ...next, focus: 'prose' }
  const actsOnRun =
    !isTick &&
    (sessionOf(before) !== sessionOf(next) ||
      (isScreenPlaying(next) && !isScreenPlaying(before)) ||
      (isSweeping(next) && !isSweeping(before)))
  return actsOnRun ? { ...next, focus: 'stage' } : next
}
