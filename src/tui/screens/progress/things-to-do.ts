import type { Track } from '../../../course/catalogue/course.ts'
import { knowledgeOf } from '../../../course/ideas/knowledge.ts'
import { countFinishedLessons } from '../../../course/learner/completion.ts'
import { chaptersReadOn } from '../../../course/learner/pages-read.ts'
import { hasTakenQuiz, latestQuizScore } from '../../../course/quiz/latest-quiz.ts'
import {
  codeReviewsOf,
  hasQuestions,
  QUESTIONS_PER_ROUND,
  type QuizTopic,
  questionsPerSitting,
  quizTopicOfTrack,
} from '../../../course/quiz/quiz-topic.ts'
import { answersInUnfinishedRound } from '../../../course/quiz/round.ts'
import { describeRightLastTime, dueQuestions } from '../../../course/review/due.ts'
import { formatCount } from '../../../engine/kernel/plural.ts'
import { sanitizeLine } from '../../terminal/sanitize.ts'
import { countBegunLessons } from '../../widgets/screen/progress-marks.ts'
import { hasBegunNextStep, type NextStep, nextStepOf } from '../home/next-step.ts'
import type { ProgressSource } from './progress-state.ts'

export const NEXT_HEADING = 'What next'

export type ThingToDo = { readonly label: string; readonly remark?: string | undefined } & (
  | { readonly kind: 'continue'; readonly step: NextStep }
  | { readonly kind: 'review' }
  | { readonly kind: 'retry' }
  | { readonly kind: 'quiz'; readonly topic: QuizTopic }
)

const continueWith = (step: NextStep, source: ProgressSource): ThingToDo | undefined => {
  const next = step.suggestion ?? step.sideLesson ?? step.entry
  const verb = hasBegunNextStep(step, source) ? 'Continue' : 'Start'
  return next && { kind: 'continue', step, label: `${verb} "${sanitizeLine(next.title)}"` }
}

/** Empty if all are from opened lessons. */
const describeUnopened = (items: readonly { readonly isFromOpenedLesson: boolean }[]): string => {
  const { length } = items.filter(({ isFromOpenedLesson }) => !isFromOpenedLesson)
  const where = `from ${length === 1 ? 'a lesson' : 'lessons'} that you have not opened`
  if (length === 0) return ''
  return length === items.length ? where : `${length} ${where}`
}

const reviewOf = ({ schedule, nowMs }: ProgressSource): ThingToDo | undefined => {
  const due = dueQuestions(schedule, nowMs)
  if (due.length === 0) return undefined
  const remark = [describeRightLastTime(due), describeUnopened(due)].filter(Boolean).join('; ')
  return { kind: 'review', label: `Review ${formatCount(due.length, 'question')}`, remark }
}

/** Suggested until a retry has got each mistake right. */
const retryOf = ({ course, progress }: ProgressSource): ThingToDo | undefined => {
  const { openMisses } = knowledgeOf(course, progress)
  if (openMisses.every(({ isRightOnRetry }) => isRightOnRetry)) return undefined
  const share = openMisses.length > QUESTIONS_PER_ROUND ? `${QUESTIONS_PER_ROUND} of ` : ''
  const label = `Retry ${share}${formatCount(openMisses.length, 'mistake')}`
  return { kind: 'retry', label, remark: describeUnopened(openMisses) }
}

const nameOfQuiz = ({ title, fallacyTrack, snippetsByFallacy }: QuizTopic): string =>
  sanitizeLine(snippetsByFallacy ? `code review on "${fallacyTrack!.title}"` : `quiz on "${title}"`)

/** A begun lesson counts, because a route may have shown all that matters of it. */
const hasReadAbout = (track: Track, { course, progress }: ProgressSource): boolean => {
  const finished = countFinishedLessons([...track.lessons, ...chaptersReadOn(track, course, progress)], progress)
  return finished + countBegunLessons(track.lessons, progress) > 1
}

const quizToFinish = (topics: readonly QuizTopic[], { progress }: ProgressSource): ThingToDo | undefined => {
  const topic = topics.find(one => answersInUnfinishedRound(one, progress).length > 0)
  if (topic === undefined) return undefined
  const left = questionsPerSitting(topic) - answersInUnfinishedRound(topic, progress).length
  // Progress still shows the score of the previous round, so the label tells the two rounds apart.
  const label = `Finish ${latestQuizScore(topic, progress) ? 'your new' : 'the'} ${nameOfQuiz(topic)}`
  return { kind: 'quiz', topic, label, remark: `${formatCount(left, 'question')} left` }
}

const quizToBegin = (topics: readonly QuizTopic[], { progress }: ProgressSource): ThingToDo | undefined => {
  const topic = topics.find(one => !hasTakenQuiz(one, progress))
  return topic && { kind: 'quiz', topic, label: `Take the ${nameOfQuiz(topic)}` }
}

/** No quiz is suggested on a subject whose quiz "Continue" opens already. */
const quizOf = ({ suggestion, entry }: NextStep, source: ProgressSource): ThingToDo | undefined => {
  const { course, progress } = source
  const step = suggestion ?? entry
  const nextSubject = step?.kind === 'quiz' ? step.id.split('/')[0] : undefined
  const isOnOffer = (topic: QuizTopic): boolean => hasQuestions(topic) && topic.id.split('/')[0] !== nextSubject
  const quizzesOn = (tracks: readonly Track[]): readonly QuizTopic[] => tracks.map(quizTopicOfTrack).filter(isOnOffer)
  const reviews = codeReviewsOf(course).filter(isOnOffer)
  const studied = course.tracks.filter(({ lessons }) => countFinishedLessons(lessons, progress) > 1)
  const familiarReviews = reviews.filter(({ fallacyTrack }) => hasReadAbout(fallacyTrack!, source))
  return (
    quizToFinish([...reviews, ...quizzesOn(course.tracks)], source) ??
    quizToBegin(quizzesOn(studied), source) ??
    quizToBegin(familiarReviews, source)
  )
}

/** The review if it is due, and what "Continue" opens on the home screen. */
export const nextThingsToDo = (source: ProgressSource, step = nextStepOf(source)): readonly ThingToDo[] =>
  [reviewOf(source), continueWith(step, source)].flatMap(thing => thing ?? [])

/** At most three, beginning with `nextThingsToDo`. A retry is no help while the review is due. */
export const thingsToDo = (source: ProgressSource): readonly ThingToDo[] => {
  const step = nextStepOf(source)
  const next = nextThingsToDo(source, step)
  const retry = next[0]?.kind === 'review' ? undefined : retryOf(source)
  return next.concat(retry ?? [], quizOf(step, source) ?? [])
}

export const describeThingToDo = ({ label, remark }: ThingToDo): string => (remark ? `${label} (${remark})` : label)
