import type { NodeId } from '../../kernel/ids.ts'
import type { Outbox } from '../../kernel/protocol.ts'
import type { Call, CallReply } from './call.ts'

/**
 * Replies to a call. If the lab started the operation directly on this node (`to` is `self`), there is no client to
 * send a message to. The operation is then completed directly, unless the result is a redirect, which is dropped.
 */
export const replyToCall = (
  self: NodeId,
  out: Pick<Outbox<CallReply, never>, 'send' | 'complete'>,
  to: NodeId,
  { op, attempt }: Pick<Call, 'op' | 'attempt'>,
  result: CallReply['result'],
): void => {
  if (to !== self) out.send(to, { t: 'answer', op, attempt, result })
  else if (result.outcome !== 'redirect') out.complete(op, { ...result, servedBy: self })
}
