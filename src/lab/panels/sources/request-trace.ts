import type { MessageId, NodeId, RequestId } from '../../../kernel/ids.ts'
import type { MessagePurpose } from '../../../kernel/protocol.ts'
import type { MessageRecord, TraceEvent } from '../../../kernel/trace.ts'

/** One call from one node to another: the request message, and its reply once that has been sent. */
export interface TracedCall {
  readonly message: MessageRecord
  /**
   * The call that the sender was serving when it made this one, by the id of its message. Undefined if it was serving
   * none, as when it is the client.
   */
  readonly parent: MessageId | undefined
  readonly requestArrivedUs?: number
  readonly reply?: MessageRecord
  /** When the reply arrived, or either message was lost. */
  readonly endedUs?: number
  readonly isLost?: boolean
}

/**
 * The calls that one client request has caused so far, directly or through other calls. The waterfall panel draws them.
 */
export interface RequestTrace {
  readonly op: RequestId
  readonly client: NodeId
  /**
   * The first calls, up to the panel's `maxCalls`. Later calls are omitted and drawn as a single row, such as "40
   * more".
   */
  readonly calls: readonly TracedCall[]
  readonly omittedCallCount: number
  /** When the first call that did not fit into `calls` was sent. */
  readonly firstOmittedCallUs?: number
  /** The ids of this request's messages that have been sent and have neither arrived nor been lost. */
  readonly inFlight: readonly MessageId[]
  /**
   * The request's total network time up to `updatedUs`: the time during which the client was waiting and at least one
   * message was in flight.
   */
  readonly networkUs: number
  /** The time of the latest event that changed this trace. */
  readonly updatedUs: number
  /** Whether the client's request has completed. Downstream calls that it caused may still be under way. */
  readonly isDone: boolean
}

/** The purposes of messages that start a call, each with the purpose of its reply. */
const REPLY_PURPOSES: { readonly [purpose in MessagePurpose]?: MessagePurpose } = {
  request: 'reply',
  replicate: 'acknowledge',
  control: 'control',
}

const isReplyTo = ({ from, to, info }: MessageRecord, { message, requestArrivedUs, reply }: TracedCall): boolean =>
  requestArrivedUs !== undefined &&
  !reply &&
  message.to === from &&
  message.from === to &&
  REPLY_PURPOSES[message.info.purpose] === info.purpose

/**
 * Whether a message is part of this trace. A message usually names its request in `info.op`. One that does not, such as
 * an acknowledgement that covers several requests, belongs if it is already being followed or answers one of the calls.
 */
const belongsTo = ({ op, inFlight, calls }: RequestTrace, message: MessageRecord): boolean =>
  message.info.op === undefined
    ? inFlight.includes(message.id) || calls.some(call => isReplyTo(message, call))
    : message.info.op === op

/**
 * Records a sent message as a reply or as a new call. A reply does not name its call, so it is matched with the oldest
 * unanswered call between the same two nodes. A `control` message starts a call only if the client sends it, and is
 * then drawn as a handshake.
 */
const afterSending = (trace: RequestTrace, message: MessageRecord, maxCalls: number): RequestTrace => {
  const { calls } = trace
  const { purpose } = message.info
  const serving = calls.filter(
    call => call.message.to === message.from && call.requestArrivedUs !== undefined && !call.reply,
  )
  const answered = calls.find(call => isReplyTo(message, call))
  if (answered) return { ...trace, calls: calls.with(calls.indexOf(answered), { ...answered, reply: message }) }
  if (!(purpose in REPLY_PURPOSES) || (purpose === 'control' && message.from !== trace.client)) return trace
  if (calls.length < maxCalls) return { ...trace, calls: [...calls, { message, parent: serving.at(-1)?.message.id }] }
  return {
    ...trace,
    omittedCallCount: trace.omittedCallCount + 1,
    firstOmittedCallUs: trace.firstOmittedCallUs ?? message.sentUs,
  }
}

const afterFlight = (trace: RequestTrace, { id }: MessageRecord, atUs: number, isLost: boolean): RequestTrace => ({
  ...trace,
  inFlight: trace.inFlight.filter(messageId => messageId !== id),
  calls: trace.calls.map(call => {
    if (call.message.id !== id && call.reply?.id !== id) return call
    return isLost || call.reply?.id === id ? { endedUs: atUs, ...call, isLost } : { requestArrivedUs: atUs, ...call }
  }),
})

/** How long the client has waited with at least one of the request's messages in flight, up to `nowUs`. */
export const networkTimeUs = ({ networkUs, updatedUs, inFlight, isDone }: RequestTrace, nowUs: number): number =>
  networkUs + (inFlight.length > 0 && !isDone ? nowUs - updatedUs : 0)

/**
 * Folds an event into the trace, which stores up to `maxCalls` calls and counts the rest. Returns the same object if
 * the event is unrelated.
 */
export const updateRequestTrace = (
  before: RequestTrace,
  { cause, effects, atUs, index }: TraceEvent,
  maxCalls: number,
): RequestTrace => {
  let trace = before
  const sent = new Set<MessageId>()
  if ('message' in cause && trace.inFlight.includes(cause.message.id))
    trace = afterFlight(trace, cause.message, atUs, false)
  for (const effect of effects) {
    if (effect.type === 'completed' && effect.op === trace.op) trace = { ...trace, isDone: true }
    if (!('message' in effect) || !belongsTo(trace, effect.message)) continue
    if (effect.type === 'sent') {
      sent.add(effect.message.id)
      trace = afterSending(trace, effect.message, maxCalls)
    } else {
      // The simulator reports a message that is lost as it is sent with only a `lost` effect, and no `sent` effect. So
      // record the sending here, if it happened in this event.
      if (!sent.delete(effect.message.id) && effect.message.sentAt === index)
        trace = afterSending(trace, effect.message, maxCalls)
      trace = afterFlight(trace, effect.message, atUs, true)
    }
  }
  if (trace === before && sent.size === 0) return before
  return {
    ...trace,
    inFlight: trace.inFlight.concat([...sent]),
    networkUs: networkTimeUs(before, atUs),
    updatedUs: atUs,
  }
}
