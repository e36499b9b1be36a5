import type { LessonState } from '../lesson/lesson-state.ts'
import { currentPageOf } from '../lesson/lesson-state.ts'

/**
 * The user's role in a workshop. A `participant` votes twice on every prediction, before and after talking to a
 * neighbour. The `instructor` does not vote, and their screen is on the projector. `alone` means that there is no
 * workshop.
 */
export type WorkshopRole = 'alone' | 'participant' | 'instructor'

/**
 * A message in large letters that fills a participant's screen, so that the instructor can read it from across the
 * room: "DONE", "HELP", or the number and text of the option that they voted for in a prediction.
 */
export type WorkshopBanner = 'done' | 'help' | { readonly digit: number; readonly optionText: string }

/** The state of the features for teaching a group in one room. */
export interface WorkshopState {
  readonly role: WorkshopRole
  /** The message to the instructor that fills the screen until the next key press, if any. */
  readonly banner: WorkshopBanner | null
  /** The unlock codes that have been entered correctly. Their pages are no longer locked. */
  readonly acceptedUnlockCodes: readonly string[]
  /** The digits typed so far on a locked page, where participants wait until the instructor reveals its code. */
  readonly typedUnlockDigits: string
  /**
   * When the learner cast the first of their two votes on a prediction. A second vote right after it is ignored as a
   * double tap. 0 turns that check off.
   */
  readonly firstVoteAtMs: number
}

/**
 * The code that unlocks the current page, or null if the page is not locked. A workshop can lock a page so that
 * participants wait there until the instructor shows the code.
 */
export const requiredUnlockCode = (state: LessonState, { acceptedUnlockCodes }: WorkshopState): string | null => {
  const { code } = currentPageOf(state)
  return code === undefined || acceptedUnlockCodes.includes(code) ? null : code
}
