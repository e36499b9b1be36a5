import { turned } from '../app/lesson-turns.ts'
import type { Updated } from '../app/message.ts'
import type { Model } from '../app/model.ts'
import type { Pressed } from '../keymap.ts'
import type { LessonState } from '../lesson/lesson-state.ts'
import { questionKey } from './projector.ts'
import { voteKey } from './vote.ts'
import { missingCode, withWorkshop } from './workshop.ts'

const lockKey = (model: Model, code: string, { id, action }: Pressed): Updated | null => {
  const { role, codes, typed } = model.workshop
  if (action === 'back') return null
  if (action === 'previous') return typed === '' ? null : [withWorkshop(model, { typed: typed.slice(0, -1) }), []]
  const digits = /^\d$/.test(id) ? typed + id : typed
  if (digits === code || (role === 'leader' && action === 'next'))
    return [withWorkshop(model, { codes: [...codes, code], typed: '' }), []]
  if (digits.length < code.length) return [withWorkshop(model, { typed: digits }), []]
  return [{ ...withWorkshop(model, { typed: '' }), notice: `${digits} is not the code. Try again.` }, []]
}

/** Opens a locked page with a code that was pasted, perhaps with the words around it. */
export const pasteCode = (model: Model, text: string): Model => {
  const code = missingCode(model)
  if (code === null) return model
  return text.replace(/\D/g, '') === code
    ? { ...withWorkshop(model, { codes: [...model.workshop.codes, code], typed: '' }), notice: null }
    : { ...model, notice: 'What you pasted is not the code. Try again.' }
}

/** Shows the answer. Before there is one, it makes the run wait for two votes. */
const holdUp = (model: Model, state: LessonState): Updated => {
  const { task } = state
  if (task.kind !== 'predict') return [{ ...model, notice: 'This page has no prediction to vote on.' }, []]
  if (task.chosen === null) return turned(model, { state: { ...state, task: { ...task, votes: 0 } } })
  const sign = { digit: task.order.indexOf(task.chosen) + 1, say: task.prediction.options[task.chosen]?.say ?? '' }
  return [withWorkshop(model, { sign, votedAtMs: 0 }), []]
}

const DOUBLE_TAP_MS = 2000

const onVoteKey = (model: Model, state: LessonState, key: Pressed): Updated | null => {
  const turn = voteKey(state, key, model.workshop.role)
  if (turn === null) return null
  const vote = turn.happenings?.find(one => one.kind === 'predicted')?.vote
  if (vote === 2 && Math.abs(model.nowMs - model.workshop.votedAtMs) < DOUBLE_TAP_MS) return [model, []]
  return turned(vote === 1 ? withWorkshop(model, { votedAtMs: model.nowMs }) : model, turn)
}

/** Any key closes a sign. On the sign of a vote, a digit also votes again. */
const signKey = (model: Model, state: LessonState, key: Pressed): Updated => {
  const { sign } = model.workshop
  const next = withWorkshop(model, { sign: sign === 'done' && key.action === 'sign' ? 'help' : null })
  const isVote = typeof sign === 'object' && /^\d$/.test(key.id)
  return (isVote ? onVoteKey(next, state, key) : null) ?? [next, []]
}

/** The keys of signs, locks and votes. Null leaves the key to the lesson. */
export const workshopKey = (model: Model, state: LessonState, key: Pressed): Updated | null => {
  const { sign, role } = model.workshop
  if (sign !== null) return signKey(model, state, key)
  if (key.action === 'sign') return [withWorkshop(model, { sign: 'done' }), []]
  const code = missingCode(model)
  if (code !== null) return lockKey(model, code, key)
  if (key.action === 'vote' || (key.id === 'v' && state.task.kind === 'predict')) return holdUp(model, state)
  const turn = role === 'leader' ? questionKey(state, key, model.progress) : null
  return turn ? turned(model, turn) : onVoteKey(model, state, key)
}
