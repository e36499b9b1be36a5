import type { Page } from '../lesson/page.ts'
import type { LessonOrPuzzleActivity } from './activities.ts'
import { breakPageOf } from './break-pages.ts'

/** A page on which one of a pair acts, while the other watches and advises. */
export interface PairTurn {
  readonly page: Page
  readonly seat: 'Left' | 'Right'
  readonly role: 'breaker' | 'machine' | 'solver'
}

/**
 * One partner breaks the system, and the other is the machine. They swap with each lesson. Where a lesson lacks one of
 * these roles, the keyboard still changes hands: any other goal goes to whoever did not have the last.
 */
export const pairTurnsOf = ({ lesson, number, pages }: LessonOrPuzzleActivity): readonly PairTurn[] => {
  const { goals = [] } = lesson.lab
  const [first, second] = number % 2 === 1 ? (['Left', 'Right'] as const) : (['Right', 'Left'] as const)
  const turns: PairTurn[] = []
  for (const { page } of pages) {
    const { task } = page
    const goal = task.kind === 'goal' ? goals.find(({ id }) => task.goals.includes(id)) : undefined
    const breaks = goal?.faults || page === breakPageOf(lesson)
    if (goal === undefined && !breaks) continue
    const role = goal?.you ? 'machine' : breaks ? 'breaker' : 'solver'
    const isOnlyRole = turns.length > 0 && turns.every(turn => turn.role === role)
    const other = turns.at(-1)?.seat === first ? second : first
    turns.push({ page, role, seat: role === 'solver' || isOnlyRole ? other : role === 'breaker' ? first : second })
  }
  return turns
}
