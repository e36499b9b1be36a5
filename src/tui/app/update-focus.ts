import { type AppModel, currentScreen, isScreenPlaying, runningLabOf } from './model.ts'

/** The `proseIdOf` of any puzzle's explanation. The wording is arbitrary. */
const PUZZLE_EXPLANATION_ID = 'the reasons of a puzzle'

/**
 * Identifies the content of the text pane, so that `updateFocus` can tell when there is something new to read. The id
 * changes with the page, and within a page with each question or reached goal.
 */
const proseIdOf = (model: AppModel): string => {
  const screen = currentScreen(model)
  const { kind } = screen
  if (kind === 'quiz')
    return `${kind} ${screen.state.questionIndex} ${screen.state.source === null} ${!screen.state.predictionPage}`
  if (kind === 'exercise')
    return `${model.screens.length} ${kind} ${screen.state.attempt.version} ${screen.state.tip} ${screen.state.playback === null}`
  if (kind !== 'lesson') return `${model.screens.length} ${kind}`
  const { task } = screen.state
  const page = `${screen.state.lesson.id} ${screen.state.page}`
  // A new id would switch a projector, which shows one pane, from the stage to the prose. Reaching a goal must not.
  if (task.kind === 'goal' && model.size.isProjected) return `${model.screens.length} ${kind} ${page}`
  if (task.kind === 'puzzle' && task.isShowingExplanation && !isScreenPlaying(model)) return PUZZLE_EXPLANATION_ID
  const step = task.kind === 'goal' ? task.reached.length : task.kind === 'questions' ? task.quiz?.itemIndex : ''
  return `${model.screens.length} ${kind} ${page} ${step}`
}

const sessionOf = (model: AppModel): unknown => runningLabOf(currentScreen(model))?.session

const isSweeping = ({ screens }: AppModel): boolean =>
  screens.some(screen => screen.kind === 'sandbox' && screen.state.mode.kind === 'sweep')

/**
 * Chooses the pane that a small screen shows after an update. New prose takes priority. Otherwise the stage is shown if
 * the learner has changed the run, played it or started a seed sweep, but never after a mere timer tick.
 */
export const updateFocus = (before: AppModel, next: AppModel, isTick: boolean): AppModel => {
  // Playing a solved puzzle's run changes the prose id, but the learner wants to watch, so the prose gets no focus.
  const resumesPuzzle = proseIdOf(before) === PUZZLE_EXPLANATION_ID && isScreenPlaying(next)
  if (proseIdOf(before) !== proseIdOf(next) && !resumesPuzzle) return { ...next, focus: 'prose' }
  const actsOnRun =
    !isTick &&
    (sessionOf(before) !== sessionOf(next) ||
      (isScreenPlaying(next) && !isScreenPlaying(before)) ||
      (isSweeping(next) && !isSweeping(before)))
  return actsOnRun ? { ...next, focus: 'stage' } : next
}
