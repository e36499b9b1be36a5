import type { ReactNode } from 'react'
import { formatNextReview, type NextReview, nextReviewOf } from '../../../course/review/due.ts'
import { StyledText } from '../../widgets/prose/styled-text.tsx'
import type { ScreenContext } from '../../widgets/screen/context.ts'
import { SPACED_REVIEW_TOPIC } from '../review/review.ts'
import { firstTryResults, type TopicQuizState } from './topic-quiz.ts'

const describeEarlier = ({ questions }: NextReview, state: TopicQuizState): string => {
  const asked = firstTryResults(state).flatMap(({ questionRef: ref }) => (ref.kind === 'hand-written' ? ref : []))
  const { length } = questions.filter(
    ({ ownerId, questionId }) => !asked.some(ref => ref.ownerId === ownerId && ref.questionId === questionId),
  )
  return length === 0 || state.topic === SPACED_REVIEW_TOPIC ? '' : ` (${length} from earlier)`
}

/** For the title row of a result, whose list of mistakes would otherwise seem to disagree with the count. */
export const ReviewAfterQuiz = ({
  context: { schedule, nowMs },
  state,
}: {
  readonly context: ScreenContext
  readonly state: TopicQuizState
}): ReactNode => {
  const next = nextReviewOf(schedule, nowMs)
  return <StyledText style="highlight">{next ? formatNextReview(next) + describeEarlier(next, state) : ''}</StyledText>
}
