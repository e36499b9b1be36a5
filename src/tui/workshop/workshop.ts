import type { LessonState } from '../lesson/lesson-state.ts'
import { currentPageOf } from '../lesson/lesson-state.ts'
import type { KeyHint } from '../screen/keys.tsx'

/**
 * The user's role in a workshop. A `participant` votes twice on every prediction, before and after talking to a
 * neighbour. The `instructor` does not vote, and their screen is on the projector. `alone` means that there is no
 * workshop.
 */
export type WorkshopRole = 'alone' | 'participant' | 'instructor'

/** A message in large letters, for the instructor to read from across the room. Nothing is sent anywhere. */
export type WorkshopBanner = 'done' | 'help' | { readonly digit: number; readonly optionText: string }

/** `keys` replace the page's own key hints. */
export interface WorkshopFooter {
  readonly instruction: string | null
  readonly keys: readonly KeyHint[]
}

export interface WorkshopState {
  readonly role: WorkshopRole
  readonly banner: WorkshopBanner | null
  readonly acceptedUnlockCodes: readonly string[]
  readonly typedUnlockDigits: string
  /** The wall-clock time of the first vote on a prediction (see `DOUBLE_TAP_MS`). Null turns the guard off. */
  readonly doubleTapGuardStartMs: number | null
}

/** A workshop can lock a page until the instructor shows its code. Null if the page is not locked. */
export const requiredUnlockCode = (state: LessonState, { acceptedUnlockCodes }: WorkshopState): string | null => {
  const { unlockCode } = currentPageOf(state)
  return unlockCode === undefined || acceptedUnlockCodes.includes(unlockCode) ? null : unlockCode
}

export const unlocksCurrentPage = (state: LessonState, digits: string): boolean => {
  const { unlockCode, otherUnlockCodes = [] } = currentPageOf(state)
  return digits === unlockCode || otherUnlockCodes.includes(digits)
}
