import type { LessonState } from '../lesson/lesson-state.ts'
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

/** The code that a page is waiting for. */
export const missingCode = (state: LessonState, { codes }: Workshop): string | null => {
  const { code } = pageOf(state)
  return code === undefined || codes.includes(code) ? null : code
}
