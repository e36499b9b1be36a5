import { questionSets } from '../../course/catalogue/course.ts'
import type { QuizTopic } from '../../course/quiz/quiz-topic.ts'
import { describeReviewStatus, dueQuestions, QUESTIONS_PER_REVIEW } from '../../course/review/due.ts'
import { questionHistories, wasEverMissedOrGuessed } from '../../course/review/question-history.ts'
import type { ScreenContext } from '../screen/context.ts'
import type { AppEffect } from '../screen/effect.ts'
import type { DescribedMenuEntries } from '../screen/menu.tsx'

/** Has no questions of its own, because the review asks whichever ones are due. */
export const SPACED_REVIEW_TOPIC: QuizTopic = {
  id: 'review',
  title: 'Review',
  about: `What you got wrong or only guessed comes back here, at most ${QUESTIONS_PER_REVIEW} questions at a time. That takes about two minutes. The surer you are of a right answer, the longer it stays away.`,
  handWrittenSets: [],
  generatedKinds: [],
}

const hasAnythingToReview = ({ course, progress }: ScreenContext): boolean =>
  questionHistories(questionSets(course.tracks), progress).some(wasEverMissedOrGuessed)

export const effectsToScheduleReview = (context: ScreenContext): readonly AppEffect[] =>
  hasAnythingToReview(context) ? [{ type: 'schedule-review', progress: context.progress, startsReview: false }] : []

export const homeEntriesForReview = (context: ScreenContext): DescribedMenuEntries => {
  const { schedule, nowMs } = context
  if (!hasAnythingToReview(context)) return []
  const entry = { value: 'review', label: 'Review', about: SPACED_REVIEW_TOPIC.about }
  // The schedule is computed only after the first frame. Show the entry already, so that the menu does not shift.
  if (schedule.length === 0) return [entry]
  const due = dueQuestions(schedule, nowMs).length
  const about = `${describeReviewStatus(schedule, nowMs)} ${SPACED_REVIEW_TOPIC.about}`
  if (due === 0) return [{ ...entry, suffix: '(nothing due)', about }]
  const count = due > QUESTIONS_PER_REVIEW ? `${QUESTIONS_PER_REVIEW} of ${due}` : due
  return [{ ...entry, label: `Review ${count} ${due === 1 ? 'question' : 'questions'}`, about }]
}
