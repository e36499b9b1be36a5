import type { NodeId } from '../../kernel/ids.ts'
import type { Outbox } from '../../kernel/protocol.ts'
import type { Call, CallReply } from './call.ts'

/**
 * Sends the result of a call to the caller, `to`.
 *
 * If the lab started the operation on this node itself, `to` is `self`, and the operation is completed without a
 * message. A redirect cannot complete an operation, and there is no client to follow it. So a redirect to `self` is
 * dropped on purpose, and the operation's outcome stays unknown.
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
