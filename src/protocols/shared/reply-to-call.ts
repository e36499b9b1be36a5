import type { NodeId } from '../../kernel/ids.ts'
import type { Outbox } from '../../kernel/protocol.ts'
import type { Call, CallReply } from './call.ts'

/**
 * Replies to a call. If the lab started the operation directly on this node (`to` is `self`), completes it without a
 * message. A redirect then has no client to follow it, and leaves the operation unfinished; `redirectOrForward`
 * forwards such operations instead.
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
