import { flatten, type Step, type StepAction } from './steps.ts'

/**
 * What an action leaves behind. The promises `once` and `every` count each `record`, and each `handover` of work to
 * another app. They ignore `idempotent` actions, so use that only where a repeat changes nothing.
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

/** Whether `once` and `every` count it. */
export const isEffect = ({ action }: Step): boolean => EFFECTS[action] === 'record' || EFFECTS[action] === 'handover'

/** Whether the step itself changes anything. The steps within it do not count. */
export const leavesSomething = ({ action }: Step): boolean =>
  EFFECTS[action] !== 'none' && EFFECTS[action] !== 'handover'

/** A call to an app that changes nothing there, and so has no use for a key. */
export const isQuery = ({ action, steps }: Step): boolean =>
  action === 'invoke' && !flatten(steps).some(leavesSomething)
