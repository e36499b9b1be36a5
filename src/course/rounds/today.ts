import { memoizeLast } from '../../engine/kernel/memoize-last.ts'
import type { CourseIndex } from '../catalogue/course.ts'
import { dayAt, dayOfEvent } from '../events/days.ts'
import { ideasOfItem } from '../ideas/course-ideas.ts'
import type { KnownIdea } from '../ideas/knowledge.ts'
import type { Progress, ReviewEvent } from '../learner/progress.ts'
import { composeRound, ITEMS_PER_ROUND, isPractice } from './compose.ts'
import { isSimulated, minutesOf } from './items.ts'
import { type ItemCandidate, type ScheduledIdea, standingOf } from './standing.ts'

export interface ReviewSource {
  readonly course: CourseIndex
  readonly progress: Progress
  readonly nowMs: number
}

/** What is left of a day's review. */
export interface DaysReview {
  /** 0 for today. */
  readonly inDays: number
  /** Never empty. */
  readonly items: readonly ItemCandidate[]
  readonly minutes: number
}

const MAX_MISTAKES_PER_DAY = 2

/** One event for each item. After a flight to the west, some may be dated tomorrow. */
const reviewedSince = ({ reviews }: Progress, day: number): readonly ReviewEvent[] => {
  const events = reviews.slice(reviews.findLastIndex(event => dayOfEvent(event) < day) + 1)
  return [...new Map(events.map(event => [`${event.owner} ${event.item}`, event])).values()]
}

/**
 * The idea that has just become due, then the one that has waited longest, and so on in turn. A backlog thus shrinks
 * without holding up yesterday's lesson, or an idea that was missed.
 */
const fromBothEnds = (due: readonly ScheduledIdea[]): readonly ScheduledIdea[] => {
  const sorted = due.toSorted((a, b) => a.dueDay - b.dueDay)
  return sorted.map((_, at) => sorted.at(at % 2 === 0 ? -1 - at / 2 : at >> 1)!)
}

/** One round, however much is due. What does not fit waits, and is never counted on a screen. */
const itemsOn = (course: CourseIndex, progress: Progress, day: number): readonly ItemCandidate[] => {
  const standing = standingOf(course, progress)
  const done = reviewedSince(progress, day)
  const mistakesDone = done.filter(({ isMistake }) => isMistake).length
  const due = fromBothEnds(standing.ideas.filter(({ dueDay }) => dueDay <= day))
  const ideas = due.slice(0, Math.max(0, ITEMS_PER_ROUND - (done.length - mistakesDone)))
  const size = ITEMS_PER_ROUND - done.length
  // One mistake comes on top of the ideas, and another if there is room.
  const mistakeCount = Math.min(
    MAX_MISTAKES_PER_DAY - mistakesDone,
    Math.max(1 - mistakesDone, size - ideas.length - 1),
  )
  // Playing frees the items that an idea had last time, and they must not prolong a round that is over.
  const isOnOffer = (one: ItemCandidate): boolean =>
    one.fromDay <= day && (done.length === 0 || one.timesInReview === 0)
  const mistakes = standing.mistakes.filter(isOnOffer).slice(0, Math.max(0, mistakeCount))
  const doneIds = done.flatMap(event => ideasOfItem(course, event)).map(({ id }) => id)
  const isInRound = (scheduled: ScheduledIdea): boolean =>
    ideas.includes(scheduled) ||
    doneIds.includes(scheduled.idea.id) ||
    mistakes.some(({ idea }) => idea === scheduled.idea)
  const spare = standing.ideas.filter(isInRound)
  const hasSimulated = spare
    .flatMap(({ candidates }) => candidates.filter(isSimulated))
    .some(({ owner, id }) => done.some(event => event.owner === owner && event.item === id && !event.isMistake))
  const needsSimulation = !hasSimulated && (ideas.length > 0 || (done.length === 0 && mistakes.length > 0))
  const canFill = (one: ItemCandidate): boolean => !isPractice(one, day) && isOnOffer(one)
  return composeRound(
    { ideas, mistakes, spare, size, simulationFrom: needsSimulation ? standing.ideas : null, canFill, taken: [] },
    day,
  )
}

const nextReviewFrom = memoizeLast((course: CourseIndex, progress: Progress, today: number): DaysReview | null => {
  const { ideas, mistakes } = standingOf(course, progress)
  const days = [...ideas.map(({ dueDay }) => dueDay), ...mistakes.map(({ fromDay }) => fromDay)]
  if (days.length === 0) return null
  for (const day of [today, Math.max(today + 1, Math.min(...days))]) {
    const items = itemsOn(course, progress, day)
    if (items.length > 0) return { inDays: day - today, items, minutes: minutesOf(items) }
  }
  return null
})

/** Today's review or, if none is left, the next. Null if nothing is scheduled. */
export const nextReviewOf = ({ course, progress, nowMs }: ReviewSource): DaysReview | null =>
  nextReviewFrom(course, progress, dayAt(nowMs))

/** A round on some of `ideaIds`, or on any ideas, whether or not they are due. Those due soonest come first. */
export const extraRoundOf = (
  { course, progress, nowMs }: ReviewSource,
  ideaIds: readonly string[] | undefined,
): readonly ItemCandidate[] => {
  const today = dayAt(nowMs)
  const wasPlayedToday = ({ reviewDay }: ScheduledIdea): number => Number(reviewDay !== undefined && reviewDay >= today)
  const spare = standingOf(course, progress)
    .ideas.filter(({ idea }) => ideaIds?.includes(idea.id) ?? true)
    .filter(({ candidates }) => candidates.some(({ fromDay }) => fromDay <= today))
    .toSorted((a, b) => wasPlayedToday(a) - wasPlayedToday(b) || a.dueDay - b.dueDay)
  const [ideas, size] = [spare.slice(0, ITEMS_PER_ROUND), ITEMS_PER_ROUND]
  return composeRound(
    { ideas, mistakes: [], spare, size, simulationFrom: spare, canFill: () => true, taken: [] },
    today,
  )
}

/** In how many days an idea is due, unless it is waiting for a place in a round. Undefined if it is not scheduled. */
export const comebackOf = (idea: KnownIdea, source: ReviewSource): number | 'in-turn' | undefined => {
  const scheduled = standingOf(source.course, source.progress).ideas.find(other => other.idea === idea)
  if (scheduled === undefined) return undefined
  const inDays = scheduled.dueDay - dayAt(source.nowMs)
  if (inDays > 0) return inDays
  const review = nextReviewOf(source)
  return review?.items.some(item => item.idea === idea && !item.isMistake) ? review.inDays : 'in-turn'
}
