import { isDigitKey, type PressedKey } from '../../widgets/keymap.ts'
import {
  BACK_FROM_FIELD_KEY,
  BACK_FROM_FIELD_NOTICE,
  isErasingKey,
  textAfterErasing,
} from '../../widgets/prose/text-field.ts'
import type { ScreenContext } from '../../widgets/screen/context.ts'
import type { WorkshopState } from '../../widgets/workshop-state.ts'
import type { LessonScreenTransition } from '../lesson/lesson-keys.ts'
import type { LessonState } from '../lesson/lesson-state.ts'
import { withTaskChanges } from '../lesson/page-state.ts'
import { chosenOptionOf } from '../lesson/tasks/prediction-options.ts'
import { progressEventForCurrentPage, turnPage } from '../lesson/turn-page.ts'
import { onInstructorQuestionKey } from './projector.ts'
import { onVoteKey } from './vote.ts'
import { requiredUnlockCode, unlocksCurrentPage } from './workshop.ts'

const unlock = (state: LessonState, code: string, { acceptedUnlockCodes }: WorkshopState): LessonScreenTransition => ({
  state,
  workshop: { acceptedUnlockCodes: [...acceptedUnlockCodes, code], typedUnlockDigits: '' },
  events: [{ ...progressEventForCurrentPage(state), unlockCode: code }],
})

const onLockedPageKey = (
  state: LessonState,
  { id, action }: PressedKey,
  code: string,
  { workshop, progress }: ScreenContext,
): LessonScreenTransition | null => {
  const { role, typedUnlockDigits } = workshop
  if (action === 'leave') return null
  if (id === BACK_FROM_FIELD_KEY) return { ...turnPage(state, -1, progress), workshop: { typedUnlockDigits: '' } }
  // The instructor types no code, so their backspace has nothing to erase.
  if (action === 'previous' && typedUnlockDigits === '')
    return role === 'instructor' ? null : { state, notice: BACK_FROM_FIELD_NOTICE }
  if (/^[a-z]$/i.test(id)) return { state, notice: 'The code has only digits. To leave, press esc.' }
  if (isErasingKey(id)) return { state, workshop: { typedUnlockDigits: textAfterErasing(typedUnlockDigits, id) } }
  const digits = isDigitKey(id) ? typedUnlockDigits + id : typedUnlockDigits
  if (unlocksCurrentPage(state, digits) || (role === 'instructor' && action === 'next'))
    return unlock(state, code, workshop)
  if (digits.length < code.length) return { state, workshop: { typedUnlockDigits: digits } }
  return { state, workshop: { typedUnlockDigits: '' }, notice: `${digits} is not the code. Try again.` }
}

export const pasteUnlockCode = (
  state: LessonState,
  text: string,
  { workshop }: ScreenContext,
): LessonScreenTransition => {
  const code = requiredUnlockCode(state, workshop)
  if (code === null) return { state }
  return unlocksCurrentPage(state, text.replace(/\D/g, ''))
    ? { ...unlock(state, code, workshop), notice: null }
    : { state, notice: 'What you pasted is not the code. Try again.' }
}

/** Before the learner has chosen an answer, `V` makes the coming one count as a vote. */
const onVoteBannerKey = (state: LessonState): LessonScreenTransition => {
  const { task } = state
  if (task.kind !== 'predict') return { state, notice: 'This page has no prediction to vote on.' }
  if (task.chosenIndex === null)
    return { state: task.phase === 'asking' ? withTaskChanges({ ...state, task }, { phase: 'voting' }) : state }
  const banner = { digit: task.order.indexOf(task.chosenIndex) + 1, optionText: chosenOptionOf(task)?.say ?? '' }
  // Turn off the double-tap guard, because a digit pressed after `V` is a deliberate new vote.
  return { state, workshop: { banner, doubleTapGuardStartMs: null } }
}

/** A digit this soon after the first vote is a double tap, and does not count as the second. */
const DOUBLE_TAP_MS = 2000

const onVoteKeyIgnoringDoubleTap = (
  state: LessonState,
  key: PressedKey,
  { workshop, nowMs }: ScreenContext,
): LessonScreenTransition | null => {
  const transition = onVoteKey(state, key, workshop.role)
  if (transition === null) return null
  const round = transition.events?.find(event => event.kind === 'predicted')?.vote
  if (round === 1) return { ...transition, workshop: { doubleTapGuardStartMs: nowMs } }
  const startMs = workshop.doubleTapGuardStartMs
  const isDoubleTap = round === 2 && startMs !== null && Math.abs(nowMs - startMs) < DOUBLE_TAP_MS
  return isDoubleTap ? { state } : transition
}

const onBannerKey = (state: LessonState, key: PressedKey, context: ScreenContext): LessonScreenTransition => {
  const { banner } = context.workshop
  const isVoteKey = isDigitKey(key.id) || key.action === 'toggle-playback'
  const transition = typeof banner === 'object' && isVoteKey ? onVoteKeyIgnoringDoubleTap(state, key, context) : null
  return { state, ...transition, workshop: { ...transition?.workshop, banner: null } }
}

/** Returns null to leave the key to the lesson. Banners and votes also work outside a workshop. */
export const onWorkshopKey = (
  state: LessonState,
  key: PressedKey,
  context: ScreenContext,
): LessonScreenTransition | null => {
  const { workshop, progress } = context
  if (workshop.banner !== null) return onBannerKey(state, key, context)
  const code = requiredUnlockCode(state, workshop)
  if (code !== null) return onLockedPageKey(state, key, code, context)
  if (key.action === 'vote-banner' || (key.id === 'v' && state.task.kind === 'predict')) return onVoteBannerKey(state)
  return (
    (workshop.role === 'instructor' ? onInstructorQuestionKey(state, key, progress) : null) ??
    onVoteKeyIgnoringDoubleTap(state, key, context)
  )
}
