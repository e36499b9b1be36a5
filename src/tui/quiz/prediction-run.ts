import { startPredictionRun } from '../lesson/prediction-keys.ts'
import { isAtFinalMoment, jumpToStop, tickStageRun } from '../stage/playback.ts'
import type { StageRun } from '../stage/stage-run.ts'
import type { TopicQuizState } from './topic-quiz.ts'

/** The run ignores the stops of its page, because a quiz does not show their sentences. */
export const playQuizPredictionRun = (state: TopicQuizState): TopicQuizState => {
  if (state.predictionLessonState === undefined) return state
  const page = startPredictionRun(state.predictionLessonState)
  const run = { ...page.run, direction: { ...page.run.direction, stops: [] } }
  return { ...state, predictionLessonState: { ...page, run } }
}

const withRun = (state: TopicQuizState, change: (run: StageRun) => StageRun): TopicQuizState => {
  const { predictionLessonState: page } = state
  if (page === undefined) return state
  const run = change(page.run)
  return { ...state, predictionLessonState: { ...page, run, hasSeenEnd: page.hasSeenEnd || isAtFinalMoment(run) } }
}

export const tickQuizPredictionRun = (state: TopicQuizState, elapsedMs: number): TopicQuizState =>
  withRun(state, run => tickStageRun(run, elapsedMs))

export const finishQuizPredictionRun = (state: TopicQuizState): TopicQuizState => withRun(state, jumpToStop)
