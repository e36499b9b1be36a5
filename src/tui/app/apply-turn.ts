import type { Turn } from '../screen/turn.ts'
import { goBack } from './go-back.ts'
import type { Updated } from './message.ts'
import type { Model, Screen, States } from './model.ts'
import { opened, withShown } from './model.ts'

/** Does what the screen that is shown has asked for. */
export const applyTurn = <Kind extends keyof States>(
  model: Model,
  kind: Kind,
  turn: Turn<States[Kind], Screen>,
): Updated => {
  const { state, notice = model.notice, front = model.front, happenings = [], copies, opens, leaves } = turn
  // A run code is shown as well as copied, because not every terminal has a clipboard.
  let next = withShown({ ...model, notice, front, code: copies ?? model.code }, { kind, state } as Screen)
  if (leaves !== undefined) next = leaves === 'back' ? goBack(next) : { ...next, screens: [next.screens[0]] }
  if (opens !== undefined) next = opened(next, opens)
  const effects = [...(turn.effects ?? [])]
  if (happenings.length > 0) effects.unshift({ type: 'record', happenings })
  if (copies !== undefined) effects.push({ type: 'copy', text: copies })
  return [next, effects]
}
