import { flatten, type Step, type StepAction } from './plan.ts'

/**
 * What an action leaves behind. `once` and `every` count each `record` and each `handover` to another app, also within
 * a call that the promise names. They overlook what is `idempotent`, so only an action whose repeat changes nothing
 * more may have that effect.
 */
type Effect = 'none' | 'record' | 'handover' | 'idempotent' | 'job'

const EFFECTS: { readonly [action in StepAction]: Effect } = {
  read: 'none',
  sequence: 'none',
  parallel: 'none',
  save: 'record',
  call: 'record',
  invoke: 'handover',
  write: 'idempotent',
  add: 'idempotent',
  take: 'idempotent',
  invalidate: 'idempotent',
  commit: 'idempotent',
  enqueue: 'job',
}

export const isEffect = ({ action }: Step): boolean => EFFECTS[action] === 'record' || EFFECTS[action] === 'handover'

/** By itself, whatever the steps within it do. */
export const leavesSomething = ({ action }: Step): boolean =>
  EFFECTS[action] !== 'none' && EFFECTS[action] !== 'handover'

/** A call to an app that changes nothing there, and so has no use for a key. */
export const isQuery = ({ action, steps }: Step): boolean =>
  action === 'invoke' && !flatten(steps).some(leavesSomething)
