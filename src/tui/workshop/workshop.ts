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

/** The user's role, their banner and their progress with locked pages. Outside a workshop, `role` is `alone`. */
export interface WorkshopState {
  readonly role: WorkshopRole
  /** The banner that the learner is showing to the room, if any. It fills their own screen until the next key press. */
  readonly banner: WorkshopBanner | null
  /** The unlock codes that have been entered correctly. Their pages are no longer locked. */
  readonly acceptedUnlockCodes: readonly string[]
  /**
   * The digits of an unlock code that have been typed so far. Participants wait on a locked page until the instructor
   * reveals these digits.
   */
  readonly typedUnlockDigits: string
  /**
   * When the learner cast the first of two votes. A digit within `DOUBLE_TAP_MS` of that time is ignored as a double
   * tap. Null before that vote, and after the banner key, since the next digit is then deliberate.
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
