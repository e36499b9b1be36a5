// The trace has no payloads, so a panel reads them in `observe`, during the event that sends the message.

import type { MessageRecord } from '../../kernel/trace.ts'
import type { LogShippingMessage } from '../../protocols/log-shipping/messages.ts'
import type { DiscoveryMessage } from '../../protocols/naming/messages.ts'
import type { PbftMessage } from '../../protocols/pbft/messages.ts'
import { isEncrypted, type SecurityMessage } from '../../protocols/security/messages.ts'
import type { Call, CallReply } from '../../protocols/shared/call.ts'
import type { ConnectionMessage } from '../../protocols/transport/connection.ts'
import { contentInFlight, contentLostAtSender } from '../../sim/network.ts'
import type { RunView } from '../run/run-view.ts'

type Content =
  Call | CallReply | ConnectionMessage | DiscoveryMessage | LogShippingMessage | PbftMessage | SecurityMessage

const contentOf = (message: MessageRecord, run: RunView): Content | undefined =>
  (contentLostAtSender(message) ?? contentInFlight(run.world, message.id)) as Content | undefined

/** What a call or its reply says about the attempt. Empty unless the message is in flight. */
export const attemptOf = ({ id }: MessageRecord, run: RunView): Partial<Pick<Call, 'session' | 'attempt'>> =>
  Object(contentInFlight(run.world, id))

/** The number of a call in its session, of a TCP segment or of a log record. */
export const sequenceNumberOf = (message: MessageRecord, run: RunView): number | undefined => {
  const content = contentOf(message, run)
  if (content?.t === 'segment') return content.seq
  return content?.t === 'record' ? content.record.seq : attemptOf(message, run).session?.seq
}

/** Undefined if the message is no reply, or if it is encrypted. */
export const resultOfReply = (message: MessageRecord, run: RunView): CallReply['result'] | undefined => {
  const content = message.info.purpose === 'reply' ? contentOf(message, run) : undefined
  if (content?.t === 'answer') return content.result
  if (content?.t === 'used') return content.result.outcome === 'ok' ? content.result : undefined
  if (content?.t !== 'reply') return undefined
  if ('signed' in content) return { outcome: 'ok', output: content.signed.payload.output }
  // The replies of an API are tagged `reply` too.
  return 'body' in content && !isEncrypted(content.body) ? content.body.result : undefined
}

export const isRefusal = (message: MessageRecord, run: RunView): boolean =>
  resultOfReply(message, run)?.outcome === 'fail'
