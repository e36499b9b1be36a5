import type { PressedKey } from '../keymap.ts'
import type { LessonTransition } from '../lesson/lesson-keys.ts'
import type { LessonState } from '../lesson/lesson-state.ts'
import { withTask } from '../lesson/lesson-state.ts'
import type { ScreenContext } from '../screen/context.ts'
import { onInstructorQuestionKey } from './projector.ts'
import { onVoteKey } from './vote.ts'
import type { WorkshopState } from './workshop.ts'
import { requiredUnlockCode } from './workshop.ts'

const onLockedPageKey = (
  state: LessonState,
  { id, action }: PressedKey,
  code: string,
  workshop: WorkshopState,
): LessonTransition | null => {
  const { role, acceptedUnlockCodes, typedUnlockDigits } = workshop
  if (action === 'back') return null
  if (action === 'previous')
    return typedUnlockDigits === '' ? null : { state, workshop: { typedUnlockDigits: typedUnlockDigits.slice(0, -1) } }
  const digits = /^\d$/.test(id) ? typedUnlockDigits + id : typedUnlockDigits
  if (digits === code || (role === 'instructor' && action === 'next'))
    return { state, workshop: { acceptedUnlockCodes: [...acceptedUnlockCodes, code], typedUnlockDigits: '' } }
  if (digits.length < code.length) return { state, workshop: { typedUnlockDigits: digits } }
  return { state, workshop: { typedUnlockDigits: '' }, notice: `${digits} is not the code. Try again.` }
}

/** Unlocks the page if the digits of the pasted text are exactly its code. All other characters are ignored. */
export const pasteUnlockCode = (state: LessonState, text: string, { workshop }: ScreenContext): LessonTransition => {
  const code = requiredUnlockCode(state, workshop)
  if (code === null) return { state }
  return text.replace(/\D/g, '') === code
    ? {
        state,
        workshop: { acceptedUnlockCodes: [...workshop.acceptedUnlockCodes, code], typedUnlockDigits: '' },
        notice: null,
      }
    : { state, notice: 'What you pasted is not the code. Try again.' }
}

/**
 * Shows the learner's answer to a prediction as a full-screen banner, for the room to see.
 *
 * If there is no answer yet, it starts a vote instead, by setting the count of votes to 0. A learner who has not joined
 * as a participant then also answers twice, before and after talking to a neighbour.
 */
const showVoteBanner = (state: LessonState): LessonTransition => {
  const { task } = state
  if (task.kind !== 'predict') return { state, notice: 'This page has no prediction to vote on.' }
  if (task.chosen === null) return { state: withTask(state, task, { votes: 0 }) }
  const banner = {
    digit: task.order.indexOf(task.chosen) + 1,
    optionText: task.prediction.options[task.chosen]?.say ?? '',
  }
  // The next digit cannot be an accidental double tap on the first vote, so it need not wait for `DOUBLE_TAP_MS`.
  return { state, workshop: { banner, firstVoteAtMs: 0 } }
}

/** A second vote this soon after the first is ignored as an accidental double tap. */
const DOUBLE_TAP_MS = 2000

const onDebouncedVoteKey = (
  state: LessonState,
  key: PressedKey,
  { workshop, nowMs }: ScreenContext,
): LessonTransition | null => {
  const turn = onVoteKey(state, key, workshop.role)
  if (turn === null) return null
  const vote = turn.events?.find(event => event.kind === 'predicted')?.vote
  if (vote === 2 && Math.abs(nowMs - workshop.firstVoteAtMs) < DOUBLE_TAP_MS) return { state }
  return vote === 1 ? { ...turn, workshop: { firstVoteAtMs: nowMs } } : turn
}

/**
 * Handles a key press while a full-screen banner is shown. Any key closes the banner, except that `#` turns "DONE" into
 * "HELP". If the banner shows a vote, a digit also votes again.
 */
const onBannerKey = (state: LessonState, key: PressedKey, context: ScreenContext): LessonTransition => {
  const { banner } = context.workshop
  if (banner === 'done' && key.action === 'status-banner') return { state, workshop: { banner: 'help' } }
  const turn = typeof banner === 'object' && /^\d$/.test(key.id) ? onDebouncedVoteKey(state, key, context) : null
  return { state, ...turn, workshop: { ...turn?.workshop, banner: null } }
}

/**
 * Handles a lesson's workshop keys: for banners ("DONE", "HELP" or a vote in large letters), locked pages, votes, and
 * skipping or explaining questions as the instructor. Banners and votes are available to every learner, whatever their
 * role. Returns null to leave the key to the lesson.
 */
export const onWorkshopKey = (state: LessonState, key: PressedKey, context: ScreenContext): LessonTransition | null => {
  const { workshop, progress } = context
  if (workshop.banner !== null) return onBannerKey(state, key, context)
  if (key.action === 'status-banner') return { state, workshop: { banner: 'done' } }
  const code = requiredUnlockCode(state, workshop)
  if (code !== null) return onLockedPageKey(state, key, code, workshop)
  if (key.action === 'vote-banner' || (key.id === 'v' && state.task.kind === 'predict')) return showVoteBanner(state)
  return (
    (workshop.role === 'instructor' ? onInstructorQuestionKey(state, key, progress) : null) ??
    onDebouncedVoteKey(state, key, context)
  )
}
