import { allQuestionSets } from '../../../course/catalogue/course.ts'
import { CERTAINTY_GUESSED } from '../../../course/questions/grade.ts'
import type { QuizTopic } from '../../../course/quiz/quiz-topic.ts'
import { REVIEW_QUIZ_ID } from '../../../course/quiz/scores.ts'
import { formatReviewDay, nextReviewOf } from '../../../course/review/due.ts'
import { questionHistories, wasEverMissedOrGuessed } from '../../../course/review/question-history.ts'
import type { ScreenContext } from '../../widgets/screen/context.ts'
import type { AppEffect } from '../../widgets/screen/effect.ts'
import type { DescribedMenuEntry } from '../../widgets/screen/menu.tsx'

const describeReview = (what: string): string =>
  `What you ${what} comes back here, less often each time you get it right.`

/** Has no questions of its own, because the review asks whichever ones are due. */
export const SPACED_REVIEW_TOPIC: QuizTopic = {
  id: REVIEW_QUIZ_ID,
  title: 'Review',
  about: describeReview('get wrong'),
  handWrittenSets: [],
  generatedKinds: [],
}

const hasAnythingToReview = ({ course, progress }: ScreenContext): boolean =>
  questionHistories(allQuestionSets(course), progress).some(wasEverMissedOrGuessed)

export const effectsToScheduleReview = (context: ScreenContext): readonly AppEffect[] =>
  hasAnythingToReview(context) ? [{ type: 'schedule-review', progress: context.progress, startsReview: false }] : []

export const homeEntryForReview = ({ progress, schedule, nowMs }: ScreenContext): DescribedMenuEntry<'review'> => {
  const next = nextReviewOf(schedule, nowMs)
  const marksGuesses = progress.calibration[CERTAINTY_GUESSED].asked > 0
  const about = marksGuesses ? describeReview('get wrong or mark as a guess') : SPACED_REVIEW_TOPIC.about
  const entry = { value: 'review', label: 'Review', about } as const
  if (next === null) return entry
  const { questions, inDays } = next
  return { ...entry, suffix: `${questions.length} due ${formatReviewDay(inDays)}` }
}
