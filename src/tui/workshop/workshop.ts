import type { LessonState } from '../lesson/lesson-state.ts'
import { currentPageOf } from '../lesson/lesson-state.ts'
import type { KeyHint } from '../screen/keys.tsx'

/**
 * The user's role in a workshop. A `participant` votes twice on every prediction, before and after talking to a
 * neighbour. The `instructor` does not vote, and their screen is on the projector. `alone` means that there is no
 * workshop.
 */
export type WorkshopRole = 'alone' | 'participant' | 'instructor'

/**
 * A message in large letters that fills a participant's screen, so that the instructor can read it from across the
 * room. It is "DONE", "HELP", or the number and text of the option that the participant voted for in a prediction.
 */
export type WorkshopBanner = 'done' | 'help' | { readonly digit: number; readonly optionText: string }

/** What a workshop puts into a lesson's footer: an instruction, and key hints that replace the page's own. */
export interface WorkshopFooter {
  readonly instruction: string | null
  readonly keys: readonly KeyHint[]
}

/**
 * The state of the features for teaching in a room: banners, locked pages and voting. The app always has this state.
 * Outside a workshop, `role` is `alone`.
 */
export interface WorkshopState {
  readonly role: WorkshopRole
  /**
   * The message in large letters that covers this user's screen, such as "HELP", or null. Nothing is sent anywhere: the
   * instructor reads it off the screen from across the room. The next key press closes it.
   */
  readonly banner: WorkshopBanner | null
  /**
   * A workshop can lock a page, so that participants wait there until the instructor shows them a code of a few digits.
   * These are the codes that the user has entered correctly.
   */
  readonly acceptedUnlockCodes: readonly string[]
  /** The digits that the user has typed so far on a locked page. */
  readonly typedUnlockDigits: string
  /**
   * The wall-clock time of the participant's first vote on a prediction. A digit pressed within `DOUBLE_TAP_MS` of this
   * time is ignored as an accidental double tap. Null turns the guard off.
   */
  readonly doubleTapGuardStartMs: number | null
}

/**
 * The code that unlocks the current page, or null if the page is not locked. A workshop can lock a page so that
 * participants wait there until the instructor shows the code.
 */
export const requiredUnlockCode = (state: LessonState, { acceptedUnlockCodes }: WorkshopState): string | null => {
  const { unlockCode } = currentPageOf(state)
  return unlockCode === undefined || acceptedUnlockCodes.includes(unlockCode) ? null : unlockCode
}

export const unlocksCurrentPage = (state: LessonState, digits: string): boolean => {
  const { unlockCode, otherUnlockCodes = [] } = currentPageOf(state)
  return digits === unlockCode || otherUnlockCodes.includes(digits)
}
