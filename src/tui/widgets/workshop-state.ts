/**
 * The user's role in a workshop. A `participant` votes twice on every prediction, before and after talking to a
 * neighbour. The `instructor` does not vote, and their screen is on the projector. `alone` means that there is no
 * workshop.
 */
export type WorkshopRole = 'alone' | 'participant' | 'instructor'

/** A message in large letters, for the instructor to read from across the room. Nothing is sent anywhere. */
export type WorkshopBanner = 'done' | 'help' | { readonly digit: number; readonly optionText: string }

export interface WorkshopState {
  readonly role: WorkshopRole
  readonly banner: WorkshopBanner | null
  /** The command with which the room joins. While it is set, the projector shows it in place of the first page. */
  readonly joinCommand: string | null
  /** What the lessons ask of the group's own system. Only the projector has them. */
  readonly discussionQuestions: readonly string[]
  readonly acceptedUnlockCodes: readonly string[]
  readonly typedUnlockDigits: string
  /** The wall-clock time of the first vote on a prediction (see `DOUBLE_TAP_MS`). Null turns the guard off. */
  readonly doubleTapGuardStartMs: number | null
}
