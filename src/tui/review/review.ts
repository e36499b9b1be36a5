import { allLessons } from '../../course/catalogue/course.ts'
import type { QuizTopic } from '../../course/quiz/quiz-topic.ts'
import { answeredIn, needsReview } from '../../course/review/answered.ts'
import { dueAt, outlookAt, ROUND, roundAt } from '../../course/review/due.ts'
import type { Effect, Of, Updated } from '../app/message.ts'
import { type Model, opened } from '../app/model.ts'
import type { MenuView } from '../home/menus.ts'
import { startTopic } from '../quiz/topic-quiz.ts'

export const REVIEW: QuizTopic = {
  id: 'review',
  title: 'Review',
  about: `What you got wrong or only guessed comes back here, at most ${ROUND} questions at a time. That takes about two minutes. The surer you are of a right answer, the longer it stays away.`,
  lessons: [],
  draws: [],
  by: 'track',
}

const hasMistakes = ({ course, progress }: Model): boolean => answeredIn(allLessons(course), progress).some(needsReview)

/** Asks for a new schedule, if there is anything to schedule. */
export const reschedule = (model: Model): readonly Effect[] =>
  hasMistakes(model) ? [{ type: 'schedule-review', progress: model.progress, starts: false }] : []

export const startReview = (model: Model): Updated => [
  model,
  [{ type: 'schedule-review', progress: model.progress, starts: true }],
]

export const onScheduled = (before: Model, { schedule, starts }: Of<'review-scheduled'>): Updated => {
  const model = { ...before, schedule }
  if (!starts) return [model, []]
  const state = startTopic(REVIEW, model.progress, roundAt(schedule, model.nowMs))
  if (state.source === null) return [{ ...model, notice: outlookAt(schedule, model.nowMs) }, []]
  return [opened(model, { kind: 'quiz', state }), [{ type: 'pose-question', source: state.source }]]
}

/** The row on home, from the first mistake on. It is there before the schedule is, so that the list does not jump. */
export const reviewEntries = (model: Model): MenuView['entries'] => {
  const { schedule, nowMs } = model
  if (!hasMistakes(model)) return []
  const entry = { value: 'review', label: 'Review', about: REVIEW.about }
  if (schedule.length === 0) return [entry]
  const due = dueAt(schedule, nowMs).length
  const about = `${outlookAt(schedule, nowMs)} ${REVIEW.about}`
  if (due === 0) return [{ ...entry, mark: '(nothing due)', about }]
  const count = due > ROUND ? `${ROUND} of ${due}` : due
  return [{ ...entry, label: `Review ${count} ${due === 1 ? 'question' : 'questions'}`, about }]
}
