import type { ProgressEvent } from '../learner/progress-event.ts'
import type { Lesson } from '../lesson/lesson.ts'
import type { Page } from '../lesson/page.ts'
import { MINUTES, median, minutesOnPages, sum } from './times.ts'

export interface TimedPage {
  readonly page: Page
  /** As on the screen, from 1. */
  readonly position: number
  /** A whole number, at least 1, because no room turns a page faster. */
  readonly minutes: number
  readonly isMeasured: boolean
}

/** The events of each participant of an earlier workshop. */
export type Group = readonly (readonly ProgressEvent[])[]

/** How long a group needs for each chosen page of a lesson. */
export const pageTimes = (lesson: Lesson, group: Group): readonly TimedPage[] => {
  // A lesson only estimates its whole length. Incidents, goals and questions get the larger shares of it.
  const share = ({ task }: Page): number =>
    task.kind === 'incidents'
      ? 6 * task.incidents.length
      : { read: 1, answer: 1, predict: 1, goal: 3, puzzle: 3, questions: lesson.quiz.length }[task.kind]
  const perShare = lesson.minutes / sum(lesson.pages.map(share))
  const people = group.map(events => ({
    spent: minutesOnPages(events, lesson.id),
    discussed: events.flatMap(one =>
      one.kind === 'predicted' && one.lesson === lesson.id && one.vote === 2 ? one.prediction : [],
    ),
  }))
  return lesson.pages.flatMap((page, at) => {
    if (page.skipped) return []
    const { task } = page
    const discussion = (discussed: readonly string[]): number =>
      task.kind === 'predict' && !discussed.includes(task.prediction) ? MINUTES.discussion : 0
    const measured = median(
      people.flatMap(({ spent, discussed }) => {
        const minutes = spent.get(page.id)
        return minutes === undefined ? [] : minutes + discussion(discussed)
      }),
    )
    const least = task.kind === 'goal' || task.kind === 'puzzle' ? MINUTES[task.kind] : 1
    const estimate = Math.max(least, share(page) * perShare) + discussion([])
    return {
      page,
      position: at + 1,
      minutes: Math.max(1, Math.round(measured ?? estimate)),
      isMeasured: measured !== null,
    }
  })
}
