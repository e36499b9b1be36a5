import type { MessageId } from '../../../kernel/ids.ts'
import type { Need } from '../../../kernel/need.ts'
import type { TraceEvent } from '../../../kernel/trace.ts'
import { compileSpec } from '../../../sim/compiled-spec.ts'
import type { Envelope } from '../../../sim/world.ts'
import type { RunState } from '../../run/run-state.ts'

/** The trace has no contents, so a replay has to look at a message before it is delivered. */
export const nextEnvelopeOf = ({ world }: RunState): Envelope | undefined => {
  const event = world.queue[0]?.event
  const next = event?.type === 'wake' ? world.nodes[event.node]?.inbox[0] : event
  return next && 'envelope' in next ? next.envelope : undefined
}

/** `envelope` is the one that was next before the event. */
export const recordNeed = (
  needs: Map<MessageId, Need>,
  { constants, world }: RunState,
  { cause }: TraceEvent,
  envelope: Envelope | undefined,
): void => {
  if (cause.type !== 'deliver' || cause.message !== envelope?.record || cause.message.info.purpose !== 'request') return
  const { protocol } = compileSpec(constants.spec).nodes.get(cause.node)!
  const need = protocol.needFor?.(world.nodes[cause.node]!.state!, envelope.content)
  if (need) needs.set(cause.message.id, need)
}
