import type { Pressed } from '../keymap.ts'
import type { LessonTurn } from '../lesson/lesson-keys.ts'
import type { LessonState } from '../lesson/lesson-state.ts'
import { withTask } from '../lesson/lesson-state.ts'
import type { Context } from '../screen/context.ts'
import { questionKey } from './projector.ts'
import { voteKey } from './vote.ts'
import type { Workshop } from './workshop.ts'
import { missingCode } from './workshop.ts'

const lockKey = (state: LessonState, { id, action }: Pressed, code: string, workshop: Workshop): LessonTurn | null => {
  const { role, codes, typed } = workshop
  if (action === 'back') return null
  if (action === 'previous') return typed === '' ? null : { state, workshop: { typed: typed.slice(0, -1) } }
  const digits = /^\d$/.test(id) ? typed + id : typed
  if (digits === code || (role === 'leader' && action === 'next'))
    return { state, workshop: { codes: [...codes, code], typed: '' } }
  if (digits.length < code.length) return { state, workshop: { typed: digits } }
  return { state, workshop: { typed: '' }, notice: `${digits} is not the code. Try again.` }
}

/** Opens a locked page with a code that was pasted, perhaps with the words around it. */
export const pasteCode = (state: LessonState, text: string, { workshop }: Context): LessonTurn => {
  const code = missingCode(state, workshop)
  if (code === null) return { state }
  return text.replace(/\D/g, '') === code
    ? { state, workshop: { codes: [...workshop.codes, code], typed: '' }, notice: null }
    : { state, notice: 'What you pasted is not the code. Try again.' }
}

/** Shows the answer. Before there is one, it makes the run wait for two votes. */
const holdUp = (state: LessonState): LessonTurn => {
  const { task } = state
  if (task.kind !== 'predict') return { state, notice: 'This page has no prediction to vote on.' }
  if (task.chosen === null) return { state: withTask(state, task, { votes: 0 }) }
  const sign = { digit: task.order.indexOf(task.chosen) + 1, say: task.prediction.options[task.chosen]?.say ?? '' }
  return { state, workshop: { sign, votedAtMs: 0 } }
}

const DOUBLE_TAP_MS = 2000

const onVoteKey = (state: LessonState, key: Pressed, { workshop, nowMs }: Context): LessonTurn | null => {
  const turn = voteKey(state, key, workshop.role)
  if (turn === null) return null
  const vote = turn.happenings?.find(one => one.kind === 'predicted')?.vote
  if (vote === 2 && Math.abs(nowMs - workshop.votedAtMs) < DOUBLE_TAP_MS) return { state }
  return vote === 1 ? { ...turn, workshop: { votedAtMs: nowMs } } : turn
}

/** Any key closes a sign. On the sign of a vote, a digit also votes again. */
const signKey = (state: LessonState, key: Pressed, context: Context): LessonTurn => {
  const { sign } = context.workshop
  if (sign === 'done' && key.action === 'sign') return { state, workshop: { sign: 'help' } }
  const turn = typeof sign === 'object' && /^\d$/.test(key.id) ? onVoteKey(state, key, context) : null
  return { state, ...turn, workshop: { ...turn?.workshop, sign: null } }
}

/** The keys of signs, locks and votes. Null leaves the key to the lesson. */
export const workshopKey = (state: LessonState, key: Pressed, context: Context): LessonTurn | null => {
  const { workshop, progress } = context
  if (workshop.sign !== null) return signKey(state, key, context)
  if (key.action === 'sign') return { state, workshop: { sign: 'done' } }
  const code = missingCode(state, workshop)
  if (code !== null) return lockKey(state, key, code, workshop)
  if (key.action === 'vote' || (key.id === 'v' && state.task.kind === 'predict')) return holdUp(state)
  return (workshop.role === 'leader' ? questionKey(state, key, progress) : null) ?? onVoteKey(state, key, context)
}
