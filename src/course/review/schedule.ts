import { type FSRSState, fsrs, Rating } from 'ts-fsrs'
import { type CourseIndex, questionSets } from '../catalogue/course.ts'
import type { Progress } from '../learner/progress.ts'
import { SURE } from '../quiz/grade.ts'
import { type Answered, type Attempt, answeredIn, needsReview } from './answered.ts'
import { dayOf, type Scheduled } from './due.ts'

const scheduler = fsrs({ enable_short_term: false })

const RATINGS = { 1: Rating.Hard, 2: Rating.Good, 3: Rating.Easy } as const

/** One answer a day counts: the first wrong one, or else the first. Repeating a solution that one has just read proves nothing. */
const byDay = (attempts: readonly Attempt[]): ReadonlyMap<number, Attempt> => {
  const days = new Map<number, Attempt>()
  for (const attempt of attempts.toSorted((a, b) => Date.parse(a.at) - Date.parse(b.at))) {
    const day = dayOf(attempt.at)
    const known = days.get(day)
    if (!Number.isNaN(day) && (known === undefined || (known.right && !attempt.right))) days.set(day, attempt)
  }
  return days
}

const scheduled = ({ lesson, item, attempts }: Answered): Scheduled => {
  let memory: FSRSState | null = null
  let dayBefore: number | undefined
  let next = { dueDay: 0, urgent: false }
  for (const [day, { right, certainty }] of byDay(attempts)) {
    const elapsed = day - (dayBefore ?? day)
    memory = scheduler.next_state(memory, elapsed, right ? RATINGS[certainty] : Rating.Again)
    next = { dueDay: day + scheduler.next_interval(memory.stability, elapsed), urgent: !right && certainty === SURE }
    dayBefore = day
  }
  return { lesson, item, ...next }
}

/** When each mistake comes back. The schedule is not stored: it follows from the answers in the journal. */
export const scheduleOf = (course: CourseIndex, progress: Progress): readonly Scheduled[] =>
  answeredIn(questionSets(course.tracks), progress).filter(needsReview).map(scheduled)
