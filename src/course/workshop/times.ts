import type { ProgressEvent } from '../learner/progress-event.ts'
import type { Lesson } from '../lesson/lesson.ts'
import { findPageById } from '../lesson/page-aliases.ts'

export const WORKSHOP_PLANNING_MINUTES = {
  welcome: 5,
  /** For discussing a prediction with a neighbour. */
  discussion: 2,
  /** The lowest estimate for a page with a goal, even if its share of the lesson's estimated time is less. */
  minGoalPage: 2,
  /** The lowest estimate for a page with a puzzle. */
  minPuzzle: 6,
  /** Added to a goal or to questions, which the leader goes through once everybody has tried. */
  walkthrough: 1,
  /** Added to each exercise, for watching the starter fail and opening an editor. */
  briefing: 2,
  /** Added to each exercise, for discussing it afterwards. */
  debrief: 5,
  /** The shortest part of a lesson that is worth including when the whole lesson does not fit. */
  minLessonPart: 5,
  incident: 8,
  break: 5,
  longBreak: 10,
  closing: 5,
} as const

/** If two progress events are further apart than this, the gap counts as a break, not as time spent on a page. */
export const MAX_IDLE_MINUTES = 10

/**
 * The minutes that one person spent on each page of a lesson, the first time through. Pages that they never finished
 * are left out, and the time on a former page counts for the page that it was merged into.
 */
export const minutesOnPages = (events: readonly ProgressEvent[], lesson: Lesson): ReadonlyMap<string, number> => {
  const currentIdOf = (id: string): string => findPageById(lesson.pages, id)?.id ?? id
  const spent = new Map<string, number>()
  const readPages = new Set<string>()
  let open: { readonly page: string; readonly at: string } | null = null
  let isFinished = false
  for (const event of events) {
    if (!('lesson' in event) || event.lesson !== lesson.id) {
      open = null
      continue
    }
    // Opening a page saves the learner's `position`. A page opened after the lesson was finished is being reread, so
    // stop measuring.
    if (isFinished && event.kind === 'position') break
    if (open !== null) {
      const minutes = (Date.parse(event.at) - Date.parse(open.at)) / 60_000
      if (minutes <= MAX_IDLE_MINUTES) spent.set(open.page, (spent.get(open.page) ?? 0) + minutes)
      open = { page: open.page, at: event.at }
    }
    if (event.kind === 'position') open = { page: currentIdOf(event.page), at: event.at }
    if (event.kind === 'page-read') {
      readPages.add(currentIdOf(event.page))
      open = null
    }
    isFinished ||= event.kind === 'lesson-finished'
  }
  return new Map([...spent].filter(([page]) => readPages.has(page)))
}

export const median = (numbers: readonly number[]): number | null => {
  const sorted = numbers.toSorted((a, b) => a - b)
  const [low, high] = [sorted[Math.ceil(sorted.length / 2) - 1], sorted[Math.floor(sorted.length / 2)]]
  return low === undefined || high === undefined ? null : (low + high) / 2
}
