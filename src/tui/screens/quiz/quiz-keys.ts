import type { NewProgressEvent } from '../../../course/events/progress-event.ts'
import type { QuestionRef } from '../../../course/quiz/quiz-topic.ts'
import { pickReviewQuestions } from '../../../course/review/due.ts'
import { jumpToStop, tickStageRun } from '../../../engine/player/playback.ts'
import { isDigitKey, type PressedKey } from '../../widgets/keymap.ts'
import type { ScreenContext } from '../../widgets/screen/context.ts'
import { effectToExplain } from '../../widgets/screen/effect.ts'
import type { ScreenTransition } from '../../widgets/screen/transition.ts'
import { isKeyBoundInAnswerInput } from '../question/answer-input.ts'
import { describeIdleKeyInQuestion, onCurrentQuestionKey, QUIZ_RETRY_KEY } from '../question/question-keys.ts'
import { includesAnswerBeingSaved, withGradedAnswer } from '../question/quiz-state.ts'
import { SPACED_REVIEW_TOPIC } from '../review/review.ts'
import { onFallacyViewKey } from './fallacy-keys.ts'
import { paginateMissedQuestions } from './missed-questions.ts'
import { playPredictionRun, withPlayedRun } from './prediction-run.ts'
import {
  advanceTopicQuiz,
  canStartQuizRound,
  firstTryResults,
  initialTopicQuizState,
  mistakesOf,
  ownerIdOfQuestion,
  QUIZ_ROUND_KEY,
  retryMistakes,
  startOrResumeQuizRound,
  stopTopicQuiz,
  type TopicQuizState,
  withQuestionLoading,
} from './topic-quiz.ts'
import { enterActionAfterAnswer, watchNeighbouringRepair, watchOwnAnswer, watchRightRepair } from './watch-case.ts'

export const isKeyBoundInTopicQuiz = ({ currentQuestionState: quiz }: TopicQuizState, id: string): boolean =>
  id === QUIZ_ROUND_KEY || id === QUIZ_RETRY_KEY || (quiz !== null && isKeyBoundInAnswerInput(quiz.input, id))

/** Empty unless this is the result of a review, and more questions are due. */
export const nextQuestionsOfReview = (
  state: TopicQuizState,
  { schedule, nowMs }: ScreenContext,
): readonly QuestionRef[] =>
  state.topic === SPACED_REVIEW_TOPIC && state.currentRef === null ? pickReviewQuestions(schedule, nowMs) : []

const playRun = (state: TopicQuizState): TopicQuizState =>
  state.predictionRun ? { ...state, predictionRun: playPredictionRun(state.predictionRun) } : watchOwnAnswer(state)

export const tickTopicQuiz = (state: TopicQuizState, elapsedMs: number): TopicQuizState => {
  const { predictionRun: shown } = state
  return shown ? { ...state, predictionRun: withPlayedRun(shown, tickStageRun(shown.run, elapsedMs)) } : state
}

const onResultKey = (
  state: TopicQuizState,
  { id, action }: PressedKey,
  context: ScreenContext,
): ScreenTransition<TopicQuizState> => {
  if (action === 'next' || action === 'leave') return { state, leaves: 'back' }
  if (id === QUIZ_RETRY_KEY)
    return mistakesOf(state).length > 0
      ? withQuestionLoading(retryMistakes(state, context.progress))
      : { state, notice: 'You have no mistake to put right here.' }
  const { pages, current } = paginateMissedQuestions(state, context)
  const resultPageIndex = current + (id === 'right' ? 1 : id === 'left' ? -1 : 0)
  if (resultPageIndex !== current && resultPageIndex in pages)
    return { state: { ...state, resultPageIndex, lookedUp: undefined } }
  const missed = isDigitKey(id) ? pages[current]?.[Number(id) - 1] : undefined
  if (missed === undefined) return { state }
  const { page } = missed
  if (page === undefined)
    return {
      state: { ...state, lookedUp: Number(id) },
      notice: `No page says more about number ${id} than its answer does.`,
    }
  return {
    state: { ...state, lookedUp: Number(id) },
    effects: [effectToExplain(page)],
  }
}

/** `isOnRoute` says that enter leads on along a route once the quiz is over. */
export const onTopicQuizKey = (
  state: TopicQuizState,
  key: PressedKey,
  context: ScreenContext,
  isOnRoute: boolean,
): ScreenTransition<TopicQuizState> => {
  const { id, action } = key
  const { course, progress } = context
  if (state.currentRef === null && state.fallacyView) return onFallacyViewKey(state, key, context, isOnRoute)
  if (id === QUIZ_ROUND_KEY && canStartQuizRound(state))
    return withQuestionLoading(startOrResumeQuizRound(state.topic, course, progress))
  const dueNext = id === QUIZ_ROUND_KEY ? nextQuestionsOfReview(state, context) : []
  if (dueNext.length > 0) return withQuestionLoading(initialTopicQuizState(state.topic, progress, dueNext))
  const { currentRef, currentQuestionState, predictionRun } = state
  const isOnResultScreen = currentRef === null
  if (isOnResultScreen) return onResultKey(state, key, context)
  if (action === 'leave') {
    // If anything has been answered, the learner sees their score before they leave.
    const stopped = stopTopicQuiz(state, progress)
    return firstTryResults(stopped).length > 0 ? withQuestionLoading(stopped) : { state, leaves: 'back' }
  }
  const isQuestionLoading = currentQuestionState === null
  if (isQuestionLoading) return { state }
  const idle = { state, notice: describeIdleKeyInQuestion(currentQuestionState, key) }
  const isUnanswered = currentQuestionState.feedback === null
  if (isUnanswered) {
    const next = onCurrentQuestionKey(currentQuestionState, id, ownerIdOfQuestion(currentRef), progress)
    const { input } = currentQuestionState
    if (next.quiz.input === input && input.phase === 'answer') return idle
    const events = next.events.map(event =>
      event.kind === 'answered' && state.topic.hasFixedVariant ? { ...event, variant: state.timesAsked } : event,
    )
    return { state: { ...state, currentQuestionState: next.quiz }, events }
  }
  if (id === 'space') return { state: playRun(state) }
  if (id === 'left' || id === 'right') return { state: watchNeighbouringRepair(state, id === 'left' ? -1 : 1) }
  if (action === 'previous') return { state: { ...state, predictionRun: undefined } }
  if (action !== 'next') return idle
  switch (enterActionAfterAnswer(state, context)) {
    case 'skip-ahead':
      return { state: { ...state, predictionRun: withPlayedRun(predictionRun!, jumpToStop(predictionRun!.run)) } }
    case 'watch-right-repair':
      return { state: watchRightRepair(state) }
    case 'explain':
      return { state: { ...state, predictionRun: undefined } }
    case 'move-on':
      return withQuestionLoading(advanceTopicQuiz(state, progress))
  }
}

export const onQuizProgressSaved = (state: TopicQuizState, events: readonly NewProgressEvent[]): TopicQuizState =>
  state.currentQuestionState !== null && includesAnswerBeingSaved(events, state.currentQuestionState)
    ? playRun({ ...state, currentQuestionState: withGradedAnswer(state.currentQuestionState) })
    : state
