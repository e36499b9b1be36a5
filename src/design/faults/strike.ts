// A fault that is aimed at one message. Up to that message, its run is the same as the rehearsal, so the index of an
// event says when to strike.
import type { MessageId } from '#/engine/kernel/ids.ts'
import type { AimedFaultKind } from '../reading/demands.ts'
import type { Machine } from '../reading/parts.ts'
import type { DesignPlan } from '../reading/plan.ts'
import type { RequestTrace, Stamp } from '../running/spans.ts'
import { afterEvent, type Cue, reconfigure } from './scenario.ts'

export const RESTART_MS = 1000
/** A fault at one moment of a request. */
export interface Strike {
  readonly at: Stamp
  readonly cues: readonly Cue[]
  readonly faultIds: readonly string[]
  /** Set if the call is held until its retry. With `cuesFor`, it comes `lagMs` later than the retry, or earlier. */
  readonly race?: { readonly held: MessageId; cuesFor(lagMs: number): readonly Cue[] }
}

/** A design, and the kinds of fault to aim at it. */
export interface Aim {
  readonly plan: DesignPlan
  readonly kinds: readonly AimedFaultKind[]
  /** How long it takes to replace a machine of a database that has been destroyed. */
  replacementMsOf(machine: Machine): number
}

/** The customer closes the app, so this request is not retried. Later requests of the same client still are. */
export const leaveAt = (plan: DesignPlan, { op, request }: RequestTrace, { index }: Stamp): Cue => {
  const client = plan.machines.get(op.client) as Machine
  const comesBack: Cue = {
    when: { holds: ({ effects }) => effects.some(effect => effect.type === 'completed' && effect.op === op.id) },
    acts: [reconfigure(plan, client, { retries: request.clients.retries })],
  }
  return afterEvent(index, [reconfigure(plan, client, { retries: 0 })], comesBack)
}

export const canLeave = ({ request, ended }: RequestTrace, { index }: Stamp): boolean =>
  request.clients.retries > 0 && index < (ended?.index ?? Infinity)
