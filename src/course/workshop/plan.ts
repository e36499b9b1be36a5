import type { ProgressEvent } from '../learner/progress-event.ts'
import type { Lesson } from '../lesson/lesson.ts'
import type { Page } from '../lesson/page.ts'
import { median, minutesOnPages, sum } from './times.ts'

/** Minutes for what happens around the lessons. A break is due after `beforeBreak`. */
export const MINUTES = { welcome: 5, discussion: 2, break: 5, beforeBreak: 50, closing: 5 } as const

export interface PlannedPage {
  readonly page: Page
  /** As on the screen, from 1. */
  readonly number: number
  readonly minutes: number
  readonly isMeasured: boolean
}

export interface PlannedLesson {
  readonly lesson: Lesson
  readonly pages: readonly PlannedPage[]
  readonly minutes: number
}

export interface Plan {
  readonly minutes: number
  /** `at` is the minute of the workshop at which a lesson begins. */
  readonly lessons: readonly (PlannedLesson & { readonly at: number; readonly afterBreak: boolean })[]
  readonly leftOut: readonly PlannedLesson[]
  readonly spare: number
}

type Group = readonly (readonly ProgressEvent[])[]

const timed = (lesson: Lesson, group: Group): PlannedLesson => {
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
  const pages = lesson.pages.flatMap((page, at) => {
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
    return {
      page,
      number: at + 1,
      minutes: measured ?? share(page) * perShare + discussion([]),
      isMeasured: measured !== null,
    }
  })
  return { lesson, pages, minutes: Math.max(1, Math.round(sum(pages.map(({ minutes }) => minutes)))) }
}

/** As many lessons as fit, in their order, because each builds on those before it. `group` has the events of each earlier participant. */
export const planWorkshop = (lessons: readonly Lesson[], minutes: number, group: Group): Plan => {
  const all = lessons.map(lesson => timed(lesson, group))
  const planned: Plan['lessons'][number][] = []
  let now: number = MINUTES.welcome
  let restedAt = 0
  for (const one of all) {
    const afterBreak = now - restedAt >= MINUTES.beforeBreak
    const at = now + (afterBreak ? MINUTES.break : 0)
    if (at + one.minutes + MINUTES.closing > minutes) break
    planned.push({ ...one, at, afterBreak })
    if (afterBreak) restedAt = at
    now = at + one.minutes
  }
  return { minutes, lessons: planned, leftOut: all.slice(planned.length), spare: minutes - now - MINUTES.closing }
}
