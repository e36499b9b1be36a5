import type { ItemSource } from '../quiz/quiz-topic.ts'

/** A question of the review, and the day from which it is due. */
export interface Scheduled {
  readonly lesson: string
  readonly item: string
  readonly dueDay: number
  /** The learner was sure of the answer last time, and it was wrong. */
  readonly urgent: boolean
}

/** So many questions take about two minutes. A review is never longer, however long the learner was away. */
export const ROUND = 5

const DAY_MS = 86_400_000
const DAY_STARTS_AT_HOUR = 4

/** The number of a local day. It begins early in the morning, so that a mistake does not come back at midnight. */
export const dayOf = (time: number | string): number => {
  const date = new Date(time)
  const day = Date.UTC(date.getFullYear(), date.getMonth(), date.getDate()) / DAY_MS
  return date.getHours() < DAY_STARTS_AT_HOUR ? day - 1 : day
}

export const dueAt = (schedule: readonly Scheduled[], nowMs: number): readonly Scheduled[] =>
  schedule.filter(({ dueDay }) => dueDay <= dayOf(nowMs))

/** One of each group in turn. */
const mixedBy = (all: readonly Scheduled[], groupOf: (one: Scheduled) => unknown): readonly Scheduled[] =>
  all
    .map((one, at) => ({ one, turn: all.slice(0, at).filter(other => groupOf(other) === groupOf(one)).length }))
    .sort((a, b) => a.turn - b.turn)
    .map(({ one }) => one)

/** The questions of one review. Tracks and lessons take turns, each with what is urgent or has waited longest. */
export const roundAt = (schedule: readonly Scheduled[], nowMs: number): readonly ItemSource[] => {
  const due = dueAt(schedule, nowMs).toSorted((a, b) => Number(b.urgent) - Number(a.urgent) || a.dueDay - b.dueDay)
  const byLesson = mixedBy(due, ({ lesson }) => lesson)
  return mixedBy(byLesson, ({ lesson }) => lesson.split('/')[0])
    .slice(0, ROUND)
    .map(({ lesson, item }) => ({ kind: 'lesson', lesson, item }))
}

/** What is due, or when something will be. */
export const outlookAt = (schedule: readonly Scheduled[], nowMs: number): string => {
  if (schedule.length === 0) return 'Nothing to review yet. What you get wrong comes back a day later.'
  const due = dueAt(schedule, nowMs).length
  if (due > 0) return `${due} ${due === 1 ? 'question is' : 'questions are'} due. There is no hurry.`
  const days = Math.min(...schedule.map(({ dueDay }) => dueDay)) - dayOf(nowMs)
  return `Nothing is due now. The next review is ${days === 1 ? 'tomorrow' : `in ${days} days`}.`
}
