import { sum } from '../../kernel/sum.ts'
import type { ProgressEvent } from '../learner/progress-event.ts'
import type { Lesson } from '../lesson/lesson.ts'
import { mainPath, questionsOnPage } from '../lesson/main-path.ts'
import type { Page } from '../lesson/page.ts'
import { displayedPageNumber } from './counted-pages.ts'
import { median, minutesOnPages, WORKSHOP_PLANNING_MINUTES } from './times.ts'

export interface PageWithDuration {
  readonly page: Page
  /** The number on the participants' screens, which can differ from `page.number`. */
  readonly displayedNumber: number
  /** Whole minutes, at least 1. */
  readonly minutes: number
  /** Whether `minutes` is based on how long the participants of an earlier workshop took, rather than estimated. */
  readonly isMeasured: boolean
}

/** One list for each participant of an earlier workshop. Empty if there was none. */
export type PastWorkshopEvents = readonly (readonly ProgressEvent[])[]

/** A stop has one sentence, and a plain page about four. */
const WEIGHT_OF_STOP = 0.25

/** A heuristic for how long pages take, in plain pages. */
export const weightOfPages = (lesson: Lesson, pages: readonly Page[]): number => {
  const weight = (page: Page): number =>
    page.task.kind === 'incidents'
      ? 6 * page.task.incidents.length
      : { read: 1, answer: 1, predict: 1, goal: 3, puzzle: 3, questions: questionsOnPage(page, lesson.quiz).length }[
          page.task.kind
        ]
  return sum(pages.map(page => weight(page) + WEIGHT_OF_STOP * (page.stops?.length ?? 0)))
}

/** Estimated as a share of the lesson's `minutes`, which is the time for its main path. */
export const selfStudyMinutesOfPages = (lesson: Lesson, pages: readonly Page[]): number =>
  weightOfPages(lesson, pages) * (lesson.minutes / weightOfPages(lesson, mainPath(lesson.pages)))

/** For an excerpt, only the pages that it shows count. */
export const selfStudyMinutes = (lesson: Lesson): number => {
  if (!lesson.isExcerpt) return lesson.minutes
  const shownPages = lesson.pages.filter(({ skipped }) => !skipped)
  return Math.round(selfStudyMinutesOfPages(lesson, shownPages))
}

/** A page gets the median time that the participants of `pastWorkshop` took, or an estimate if nobody finished it. */
export const pagesWithDurationsOf = (lesson: Lesson, pastWorkshop: PastWorkshopEvents): readonly PageWithDuration[] => {
  const people = pastWorkshop.map(events => ({
    spent: minutesOnPages(events, lesson),
    // Participants vote again after discussing a prediction, so a second vote shows that the discussion took place.
    discussed: events.flatMap(event =>
      event.kind === 'predicted' && event.lesson === lesson.id && event.vote === 2 ? event.prediction : [],
    ),
  }))
  const { minGoalPage: minimumForGoal, minPuzzle: minimumForPuzzle } = WORKSHOP_PLANNING_MINUTES
  return mainPath(lesson.pages).flatMap((page): PageWithDuration | [] => {
    if (page.skipped) return []
    const { task } = page
    const discussionMinutes = task.kind === 'predict' && !lesson.isQuick ? WORKSHOP_PLANNING_MINUTES.discussion : 0
    const measured = median(
      people.flatMap(({ spent, discussed }) => {
        const minutes = spent.get(page.id)
        if (minutes === undefined) return []
        const alreadyIncludesDiscussion = task.kind === 'predict' && discussed.includes(task.prediction)
        return minutes + discussionMinutes - (alreadyIncludesDiscussion ? WORKSHOP_PLANNING_MINUTES.discussion : 0)
      }),
    )
    const minimumMinutes = task.kind === 'goal' ? minimumForGoal : task.kind === 'puzzle' ? minimumForPuzzle : 1
    const hasWalkthrough = (task.kind === 'goal' && !lesson.isQuick) || task.kind === 'questions'
    const estimate =
      Math.max(minimumMinutes, selfStudyMinutesOfPages(lesson, [page])) +
      discussionMinutes +
      (hasWalkthrough ? WORKSHOP_PLANNING_MINUTES.walkthrough : 0)
    return {
      page,
      displayedNumber: displayedPageNumber(lesson, page),
      minutes: Math.max(1, Math.round(measured ?? estimate)),
      isMeasured: measured !== null,
    }
  })
}
