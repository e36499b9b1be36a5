import { quizTopicOfTrack } from '../../../course/quiz/quiz-topic.ts'
import { whereAnswerIsExplained } from '../../../course/quiz/scores.ts'
import { describeIdleKey, type PressedKey } from '../../widgets/keymap.ts'
import type { NumberedOptions } from '../../widgets/prose/numbered-options.ts'
import type { ScreenContext } from '../../widgets/screen/context.ts'
import { effectToExplain } from '../../widgets/screen/effect.ts'
import type { ScreenTransition } from '../../widgets/screen/transition.ts'
import { QUIZ_RETRY_KEY } from '../question/question-keys.ts'
import { openingOptionsOf, roundsOnOffer } from './opening.ts'
import { answersByRow, isRoundFinished, scorecardOptionsOf } from './scorecard.ts'
import {
  enterTopicQuiz,
  mistakesOf,
  QUIZ_ROUND_KEY,
  retryMistakes,
  SCORECARD,
  startOrResumeQuizRound,
  type TopicQuizState,
  withQuestionLoading,
} from './topic-quiz.ts'

type Transition = ScreenTransition<TopicQuizState>

export const fallacyOptionsOf = (state: TopicQuizState, context: ScreenContext): NumberedOptions | null => {
  if (state.fallacyView?.kind === 'opening') return openingOptionsOf(state.topic, context)
  return state.fallacyView?.kind === 'scorecard' ? scorecardOptionsOf(state) : null
}

const startRound = (round: TopicQuizState): Transition => ({
  ...withQuestionLoading(round),
  ...(round.questionIndex > 0 && { notice: 'The quiz continues where you left it.' }),
})

const onOpeningKey = (state: TopicQuizState, key: PressedKey, context: ScreenContext): Transition => {
  if (key.action === 'leave') return { state, leaves: 'back' }
  const digit = key.action === 'next' ? openingOptionsOf(state.topic, context).current : Number(key.id)
  const round = roundsOnOffer(state.topic, context.course, context.progress)[digit - 1]
  return round ? startRound(round) : { state, notice: describeIdleKey(key, 'Choose a round, and press enter.') }
}

/** The harder round. Undefined unless the learner has just finished a code review, and the track has one. */
export const casesAfter = (state: TopicQuizState, { course, progress }: ScreenContext): TopicQuizState | undefined =>
  state.topic.snippetsByFallacy && isRoundFinished(state)
    ? roundsOnOffer(quizTopicOfTrack(state.topic.fallacyTrack!), course, progress)[1]
    : undefined

const showAnswer = (state: TopicQuizState, index: number, { course }: ScreenContext): Transition => {
  const shown = answersByRow(state, course)[index]
  if (shown === undefined) return { state }
  const { question, questionRef, timesAsked } = shown.result
  return {
    state: { ...state, fallacyView: { kind: 'answer', index }, lookedUp: shown.row || undefined },
    effects: question ? [] : [{ type: 'load-question', questionRef, timesAsked }],
  }
}

const onScorecardKey = (
  state: TopicQuizState,
  key: PressedKey,
  context: ScreenContext,
  isOnRoute: boolean,
): Transition => {
  const { id, action } = key
  const { course, progress } = context
  const cases = action === 'next' && !isOnRoute ? casesAfter(state, context) : undefined
  if (cases) return startRound(cases)
  if (action === 'next' || action === 'leave') return { state, leaves: 'back' }
  if (id === QUIZ_ROUND_KEY)
    return state.topic.snippetsByFallacy && isRoundFinished(state)
      ? { state: enterTopicQuiz(quizTopicOfTrack(state.topic.fallacyTrack!), course, progress) }
      : withQuestionLoading(startOrResumeQuizRound(state.topic, course, progress))
  if (id === QUIZ_RETRY_KEY)
    return mistakesOf(state).length > 0
      ? withQuestionLoading(retryMistakes(state, progress))
      : { state, notice: 'You have no mistake to put right here.' }
  if (!scorecardOptionsOf(state).digits.includes(Number(id))) return { state }
  const all = answersByRow(state, course)
  const onRow = all.filter(({ row }) => row === Number(id))
  const shown = onRow.find(({ result }) => !result.right) ?? onRow[0]
  return shown
    ? showAnswer(state, all.indexOf(shown), context)
    : { state, notice: 'You have not been asked about that one yet.' }
}

const onAnswerKey = (state: TopicQuizState, index: number, key: PressedKey, context: ScreenContext): Transition => {
  const { id, action } = key
  if (id === 'left' || id === 'right') return showAnswer(state, index + (id === 'left' ? -1 : 1), context)
  const { questionRef } = answersByRow(state, context.course)[index]!.result
  const page = action === 'next' && whereAnswerIsExplained(context.course, questionRef)
  if (page) return { state, effects: [effectToExplain(page)] }
  return action === 'next' || action === 'leave' || action === 'previous'
    ? { state: { ...state, fallacyView: SCORECARD } }
    : { state, notice: describeIdleKey(key, 'Press esc for the scorecard.') }
}

/** `isOnRoute` says that enter leads on along a route once the quiz is over. */
export const onFallacyViewKey = (
  state: TopicQuizState,
  key: PressedKey,
  context: ScreenContext,
  isOnRoute: boolean,
): Transition => {
  const { fallacyView: view } = state
  if (view?.kind === 'answer') return onAnswerKey(state, view.index, key, context)
  return view?.kind === 'opening' ? onOpeningKey(state, key, context) : onScorecardKey(state, key, context, isOnRoute)
}
