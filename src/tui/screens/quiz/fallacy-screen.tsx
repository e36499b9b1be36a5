import type { ReactNode } from 'react'
import { headingOf } from '../../../course/lesson/heading.ts'
import { QUESTIONS_PER_ROUND } from '../../../course/quiz/quiz-topic.ts'
import { RETRY_QUIZ_ID, whereAnswerIsExplained } from '../../../course/quiz/scores.ts'
import { sanitizeLine } from '../../terminal/sanitize.ts'
import { Lines } from '../../widgets/prose/lines.tsx'
import { withOptionCursor } from '../../widgets/prose/numbered-options.ts'
import { StyledText } from '../../widgets/prose/styled-text.tsx'
import type { PracticeScreenProps, ScreenContext } from '../../widgets/screen/context.ts'
import type { KeyHint } from '../../widgets/screen/keys.tsx'
import { type PagedText, readsOn, stageTopOf, wordsInView } from '../../widgets/screen/pager.ts'
import { paneLayoutOf, Screen } from '../../widgets/screen/screen.tsx'
import { QUIZ_RETRY_KEY } from '../question/question-keys.ts'
import { questionViewOf } from '../question/question-view.ts'
import { casesAfter } from './fallacy-keys.ts'
import { describeCases, drawOpening, openingOptionsOf } from './opening.ts'
import { ReviewAfterQuiz } from './review-after-quiz.tsx'
import { answersByRow, drawScorecard, fallacyOfQuestion, isRoundFinished, scorecardOptionsOf } from './scorecard.ts'
import { fullWidthRoomOf, snippetTextOf } from './snippet-text.ts'
import { answeredQuizOf, mistakesOf, QUIZ_ROUND_KEY, type TopicQuizState } from './topic-quiz.ts'

/** An answered question, as it looked then, with the page that explains it. */
const answerViewOf = (state: TopicQuizState, index: number, context: ScreenContext) => {
  const answers = answersByRow(state, context.course)
  const { result } = answers[index]!
  const quiz = answeredQuizOf(result)
  const page = whereAnswerIsExplained(context.course, result.questionRef)
  const snippet = quiz && snippetTextOf(result.questionRef, quiz, context)
  const link =
    page && `${page.isUnderMore ? 'See "More" on' : 'See'} the page "${page.title}" of "${page.lessonTitle}".`
  const remarks = [result.question?.assumed, snippet ? undefined : link].flatMap(text =>
    text ? sanitizeLine(text) : [],
  )
  const aside = remarks.join('\n') || null
  const panes = quiz && !snippet ? questionViewOf(quiz, paneLayoutOf({ context, aside, notice: null }), context) : null
  return { count: answers.length, ref: result.questionRef, page, aside, panes, text: snippet ?? panes?.text ?? null }
}

const overviewTextOf = (state: TopicQuizState, context: ScreenContext): PagedText => {
  const room = fullWidthRoomOf(context)
  if (state.fallacyView?.kind === 'opening')
    return { id: 'opening', rows: room.rows, lines: drawOpening(state.topic, context, room) }
  const cases = casesAfter(state, context)
  const advice = cases ? `This quiz also has ${describeCases(cases)}` : null
  return { id: 'scorecard', rows: room.rows, lines: drawScorecard(state, advice, context, room) }
}

export const pagedTextOfFallacyView = (state: TopicQuizState, context: ScreenContext): PagedText | null =>
  state.fallacyView?.kind === 'answer'
    ? answerViewOf(state, state.fallacyView.index, context).text
    : overviewTextOf(state, context)

const AnswerScreen = ({
  context,
  state,
  index,
}: {
  context: ScreenContext
  state: TopicQuizState
  index: number
}): ReactNode => {
  const { count, ref, page, aside, panes, text } = answerViewOf(state, index, context)
  const fallacy = fallacyOfQuestion(context.course, ref)
  const words = text ? wordsInView(text, context) : []
  return (
    <Screen
      context={context}
      title={sanitizeLine(fallacy ? headingOf(fallacy) : state.topic.title)}
      indicator={<StyledText style="dim">{`answer ${index + 1} of ${count}`}</StyledText>}
      {...(panes
        ? {
            prose: <Lines lines={words} />,
            proseColumns: panes.columns,
            stage: panes.drawStage?.(stageTopOf(panes.text, context)) ?? [],
          }
        : { fullWidthLines: words })}
      aside={context.notice === null ? aside : null}
      screenReaderGetsFullStage
      readsOn={text !== null && readsOn(text, context)}
      commonKeyHints={[
        ...(page
          ? [{ key: 'enter', label: `read the page "${sanitizeLine(page.title)}"`, short: 'read the page' }]
          : []),
        { key: 'esc', label: 'back', isWayOn: !page, priority: 1 },
        ...(count > 1 ? [{ key: '← →', label: 'the others' }] : []),
      ]}
    />
  )
}

const rangeOf = (digits: readonly number[]): string => (digits.length > 1 ? `1-${digits.length}` : '1')

const roundLabelOf = (state: TopicQuizState): string => {
  if (!isRoundFinished(state)) return 'continue the quiz'
  return state.topic.snippetsByFallacy ? 'another round' : `${QUESTIONS_PER_ROUND} more questions`
}

const enterHintOf = ({ context, state, nextOnRoute }: PracticeScreenProps<TopicQuizState>): KeyHint => {
  if (context.optionCursor !== undefined) return { key: 'enter', label: 'look again' }
  if (nextOnRoute !== null) return { key: 'enter', label: `next: ${nextOnRoute}`, short: 'next' }
  return casesAfter(state, context)
    ? { key: 'enter', label: 'harder questions' }
    : { key: 'enter', label: 'leave the quiz', short: 'leave' }
}

const scorecardKeyHints = (props: PracticeScreenProps<TopicQuizState>): readonly KeyHint[] => {
  const { context, state } = props
  const retry = { key: QUIZ_RETRY_KEY, label: 'try the missed ones again', short: 'try again', priority: 1 }
  const needsEscape = context.optionCursor !== undefined || casesAfter(state, context) !== undefined
  return [
    { ...enterHintOf(props), priority: 2 },
    ...(mistakesOf(state).length > 0 ? [retry] : []),
    ...(context.optionCursor === undefined
      ? [{ key: rangeOf(scorecardOptionsOf(state).digits), label: 'look again' }]
      : []),
    ...(needsEscape ? [{ key: 'esc', label: 'leave' }] : []),
    {
      key: QUIZ_ROUND_KEY,
      label: roundLabelOf(state),
      short: isRoundFinished(state) ? 'more' : 'continue',
      priority: needsEscape ? -1 : 1,
    },
  ]
}

/** The opening of a quiz on fallacies, its scorecard, or an answer that was opened from there. */
export const FallacyScreen = (props: PracticeScreenProps<TopicQuizState>): ReactNode => {
  const { context, state } = props
  const { fallacyView: view, topic } = state
  if (view?.kind === 'answer') return <AnswerScreen context={context} state={state} index={view.index} />
  const text = overviewTextOf(state, context)
  const common = { context, title: topic.fallacyTrack!.title, readsOn: readsOn(text, context) }
  if (view?.kind === 'opening')
    return (
      <Screen
        {...common}
        fullWidthLines={wordsInView(text, context)}
        commonKeyHints={[
          { key: 'enter', label: 'start' },
          { key: rangeOf(openingOptionsOf(topic, context).digits), label: 'choose a round' },
          { key: 'esc', label: 'back' },
        ]}
      />
    )
  return (
    <Screen
      {...common}
      indicator={<ReviewAfterQuiz context={context} state={state} />}
      notice={context.notice ?? (state.id === RETRY_QUIZ_ID ? 'Trying again does not change your review.' : null)}
      fullWidthLines={withOptionCursor(wordsInView(text, context), context)}
      commonKeyHints={scorecardKeyHints(props)}
    />
  )
}
