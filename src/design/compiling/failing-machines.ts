import type { Json } from '#/engine/kernel/json.ts'
import { CONNECTION_REFUSED, DECLINED, ERROR_REASON, NOTE_TEXTS } from '#/engine/kernel/trace-texts.ts'
import type { Call } from '#/engine/protocols/shared/call.ts'
import type { ByzantineContext, ByzantineStrategy } from '#/engine/sim/strategy.ts'
import { type DesignPlan, findStep } from '../reading/plan.ts'
import { type Step, stepsToFail, withAction } from '../reading/steps.ts'
import type { TracedMessage } from './traced-protocol.ts'

/** The simulator knows a message only as JSON. */
const asTraced = (message: Json): TracedMessage => message as unknown as TracedMessage

const failureOf = (call: TracedMessage, reason: string): Json | undefined =>
  call.t === 'call'
    ? { t: 'answer', op: call.op, attempt: call.attempt, result: { outcome: 'fail', reason } }
    : undefined

/** A crashed process's host refuses calls. It refuses a job only if the queue counts deliveries, and needs to know. */
export const refusalOf = (plan: DesignPlan, message: Json): Json | undefined => {
  const content = asTraced(message)
  if (content.t !== 'deliver') return failureOf(content, CONNECTION_REFUSED)
  const queue = findStep(plan, content.step)?.at
  return queue?.kind === 'queue' && queue.maxDeliveries !== null
    ? { t: 'undelivered', id: content.id, delivery: content.attempt }
    : undefined
}

/** A machine that fails the calls and jobs for which `applies` holds, and otherwise works as usual. */
const failingStrategy = (
  name: string,
  reason: string,
  note: string,
  applies: (call: Pick<Call, 'step'>) => boolean,
): ByzantineStrategy => ({
  name,
  description: `answers with "${reason}"`,
  initial: () => ({}),
  onEvent: ({ event, out, send, runHonestly }: ByzantineContext): void => {
    const call = event.type === 'message' ? asTraced(event.message) : undefined
    if (event.type !== 'message' || !(call?.t === 'call' || call?.t === 'deliver') || !applies(call)) {
      for (const outgoing of runHonestly()) send(outgoing)
      return
    }
    out.note(note, { op: call.op })
    const message = failureOf(call, reason)
    if (message !== undefined) send({ to: event.from, message })
  },
})

/** The names of the strategies with which a fault makes a machine fail calls. */
export const STRATEGY_NAMES = {
  failsAll: 'errors',
  /** Fails only the calls of `stepsToFail`. */
  fails: ({ id }: Step) => `fails ${id}`,
  declines: ({ id }: Step) => `declines ${id}`,
} as const

export const strategiesOf = (plan: DesignPlan): readonly ByzantineStrategy[] => {
  const steps = [...plan.steps.values()]
  return [
    failingStrategy(STRATEGY_NAMES.failsAll, ERROR_REASON, NOTE_TEXTS.errs, () => true),
    ...steps.map(step => {
      const failed = stepsToFail(step)
      return failingStrategy(STRATEGY_NAMES.fails(step), ERROR_REASON, NOTE_TEXTS.errs, call =>
        failed.some(({ id }) => id === call.step),
      )
    }),
    ...withAction(steps, 'call').map(step =>
      failingStrategy(STRATEGY_NAMES.declines(step), DECLINED, NOTE_TEXTS.declines, call => call.step === step.id),
    ),
  ]
}
