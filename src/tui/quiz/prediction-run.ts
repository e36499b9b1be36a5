import { editState } from '../edit-state.ts'
import { createPredictionRun, currentPageOf, withTask } from '../lesson/lesson-state.ts'
import { playLab, tickLab, withSession } from '../stage/stage-run.ts'
import type { TopicQuiz } from './topic-quiz.ts'

/** Plays the prediction's run from its start, beside the question. Does nothing if the question is not a prediction. */
export const playQuizRun = (state: TopicQuiz): TopicQuiz => {
  const { predictionPage } = state
  if (predictionPage?.task.kind !== 'predict') return state
  const run = playLab(
    createPredictionRun(
      predictionPage.lab,
      predictionPage.task.prediction,
      currentPageOf(predictionPage).showsBackgroundTraffic,
    ),
  )
  return {
    ...state,
    predictionPage: withTask({ ...predictionPage, running: run }, predictionPage.task, { hasRunStarted: true }),
  }
}

/**
 * Advances the prediction's run. Playback may stop by itself before the run's end. The run then jumps to the end,
 * because the prediction is about the final state.
 */
export const tickQuizRun = (state: TopicQuiz, elapsedMs: number): TopicQuiz => {
  const { predictionPage } = state
  if (predictionPage?.task.kind !== 'predict' || !predictionPage.running.playing) return state
  const next = tickLab(predictionPage.running, elapsedMs)
  const run = next.playing
    ? next
    : withSession(next, next.session.advanceTo(predictionPage.task.prediction.run.untilUs))
  return editState(state, draft => {
    if (draft.predictionPage) draft.predictionPage.running = run
  })
}
