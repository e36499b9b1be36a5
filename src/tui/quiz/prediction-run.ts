import { startPredictionRun } from '../lesson/prediction-keys.ts'
import { isAtFinalMoment, jumpToStop, tickStageRun } from '../stage/playback.ts'
import type { StageRun } from '../stage/stage-run.ts'
import type { TopicQuizState } from './topic-quiz.ts'

/** Plays the run that the question is about. Does nothing unless the question is a prediction. */
export const playQuizPredictionRun = (state: TopicQuizState): TopicQuizState =>
  state.predictionLessonState === undefined
    ? state
    : { ...state, predictionLessonState: startPredictionRun(state.predictionLessonState) }

const withRun = (state: TopicQuizState, change: (run: StageRun) => StageRun): TopicQuizState => {
  const { predictionLessonState: page } = state
  if (page === undefined) return state
  const run = change(page.run)
  return { ...state, predictionLessonState: { ...page, run, hasSeenEnd: page.hasSeenEnd || isAtFinalMoment(run) } }
}

export const tickQuizPredictionRun = (state: TopicQuizState, elapsedMs: number): TopicQuizState =>
  withRun(state, run => tickStageRun(run, elapsedMs))

export const finishQuizPredictionRun = (state: TopicQuizState): TopicQuizState => withRun(state, jumpToStop)
