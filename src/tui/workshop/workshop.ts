import { allLessons, type LessonSummary } from '../../course/catalogue/course.ts'
import { type Model, shownScreen } from '../app/model.ts'
import { lessonAfter } from '../home/menus.ts'
import { pageOf } from '../lesson/lesson-state.ts'

/** A participant votes twice on every prediction. The leader's screen is on the projector. */
export type Role = 'alone' | 'participant' | 'leader'

/** What somebody holds up for the room to see. A vote has the digit that chose it. */
export type Sign = 'done' | 'help' | { readonly digit: number; readonly say: string }

export interface Workshop {
  readonly role: Role
  /** It covers the screen until the next key. */
  readonly sign: Sign | null
  /** The codes of the locked pages that are open by now, and the digits typed so far. */
  readonly codes: readonly string[]
  readonly typed: string
  /** When the latest first vote was cast. */
  readonly votedAtMs: number
}

export const withWorkshop = (model: Model, change: Partial<Workshop>): Model => ({
  ...model,
  workshop: { ...model.workshop, ...change },
})

export const withRole = (model: Model, role: Role): Model => ({
  ...withWorkshop(model, { role }),
  size: { ...model.size, isProjected: role === 'leader' },
})

/** The lesson that enter opens at the end of this one. A group stays together, so nobody skips a lesson that they have finished before. */
export const followingLesson = ({ course, progress, workshop }: Model, id: string): LessonSummary | undefined => {
  if (workshop.role === 'alone') return lessonAfter(course, progress, id)
  const lessons = allLessons(course)
  return lessons[lessons.findIndex(lesson => lesson.id === id) + 1]
}

/** The code that the page on the screen is waiting for. */
export const missingCode = (model: Model): string | null => {
  const screen = shownScreen(model)
  const code = screen.kind === 'lesson' ? pageOf(screen.state).code : undefined
  return code === undefined || model.workshop.codes.includes(code) ? null : code
}
