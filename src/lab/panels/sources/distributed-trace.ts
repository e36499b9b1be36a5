import type { MessageId, NodeId, RequestId } from '../../../kernel/ids.ts'
import type { MessagePurpose } from '../../../kernel/protocol.ts'
import type { MessageRecord, TraceEvent } from '../../../kernel/trace.ts'

/** One call from one node to another: the request message, and its reply once that has been sent. */
export interface TracedCall {
  readonly message: MessageRecord
  /** The message id of the call that the sender was serving when it made this one. Undefined for a client's call. */
  readonly parent: MessageId | undefined
  readonly requestArrivedUs?: number
  readonly reply?: MessageRecord
  /** When the call ended, because its reply arrived or because its request or reply was lost. */
  readonly endedUs?: number
  readonly isLost?: boolean
}

/** A distributed trace: the calls that one client request has caused so far, directly or indirectly. */
export interface DistributedTrace {
  readonly op: RequestId
  readonly client: NodeId
  /** The first calls, up to the panel's `maxCalls`. The rest are only counted, for a summary row such as "40 more". */
  readonly calls: readonly TracedCall[]
  readonly omittedCallCount: number
  /** When the first call beyond the panel's `maxCalls` was sent. */
  readonly firstOmittedCallUs?: number
  /** The ids of this request's messages that have been sent and have neither arrived nor been lost. */
  readonly inFlight: readonly MessageId[]
  /** How long the client has waited with at least one message in flight, up to `updatedUs`. */
  readonly networkUs: number
  /** The time of the latest event that changed this trace. */
  readonly updatedUs: number
  /** Whether the client's request has completed. Downstream calls that it caused may still be under way. */
  readonly isDone: boolean
}

/** The trace of a request that `client` has just invoked, and that has caused no calls yet. */
export const createDistributedTrace = (op: RequestId, client: NodeId, invokedUs: number): DistributedTrace => ({
  op,
  client,
  calls: [],
  omittedCallCount: 0,
  inFlight: [],
  networkUs: 0,
  updatedUs: invokedUs,
  isDone: false,
})

/** Maps the purpose of a message that starts a call to the purpose of its reply. */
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

/** Whether a message that is being sent or lost is part of this request's distributed trace. */
const belongsTo = ({ op, inFlight, calls }: DistributedTrace, message: MessageRecord): boolean => {
  if (message.info.op !== undefined) return message.info.op === op
  // Some replies carry no request id. Recognise a reply by its call when it is sent, and by `inFlight` when it is lost.
  return calls.some(call => isReplyTo(message, call)) || inFlight.includes(message.id)
}

/** Adds a sent message to a request's distributed trace, as a reply or as a new call. Other messages are ignored. */
const withSentMessage = (trace: DistributedTrace, message: MessageRecord, maxCalls: number): DistributedTrace => {
  const { calls } = trace
  const { purpose } = message.info
  const serving = calls.filter(
    call => call.message.to === message.from && call.requestArrivedUs !== undefined && !call.reply,
  )
  // Match a reply with the oldest unanswered call between the same two nodes, because a reply does not name its call.
  const answered = calls.find(call => isReplyTo(message, call))
  if (answered) return { ...trace, calls: calls.with(calls.indexOf(answered), { ...answered, reply: message }) }
  // The client's connection handshake counts as a call. Other `control` messages are ignored.
  const startsCall = purpose === 'control' ? message.from === trace.client : purpose in REPLY_PURPOSES
  if (!startsCall) return trace
  if (calls.length < maxCalls) return { ...trace, calls: [...calls, { message, parent: serving.at(-1)?.message.id }] }
  return {
    ...trace,
    omittedCallCount: trace.omittedCallCount + 1,
    firstOmittedCallUs: trace.firstOmittedCallUs ?? message.sentUs,
  }
}

/** Removes a message that has arrived or been lost from `inFlight`, and records the time in the message's call. */
const withArrivalOrLoss = (
  trace: DistributedTrace,
  { id }: MessageRecord,
  atUs: number,
  fate: 'arrived' | 'lost',
): DistributedTrace => ({
  ...trace,
  inFlight: trace.inFlight.filter(messageId => messageId !== id),
  calls: trace.calls.map(call => {
    if (call.message.id !== id && call.reply?.id !== id) return call
    const isLost = fate === 'lost'
    return isLost || call.reply?.id === id ? { endedUs: atUs, ...call, isLost } : { requestArrivedUs: atUs, ...call }
  }),
})

/** How long the client has waited with at least one of the request's messages in flight, up to `nowUs`. */
export const networkWaitSoFarUs = (
  { networkUs, updatedUs, inFlight, isDone }: DistributedTrace,
  nowUs: number,
): number => networkUs + (inFlight.length > 0 && !isDone ? nowUs - updatedUs : 0)

/**
 * Updates a request's distributed trace with the messages that one simulator event sends, delivers or loses. Returns
 * `before` itself if the event is unrelated to the request. The first `maxCalls` calls are recorded in full, and later
 * calls are only counted.
 */
export const distributedTraceAfterEvent = (
  before: DistributedTrace,
  { cause, effects, atUs, index: eventIndex }: TraceEvent,
  maxCalls: number,
): DistributedTrace => {
  let trace = before
  const newlyInFlight = new Set<MessageId>()
  if ('message' in cause && trace.inFlight.includes(cause.message.id))
    trace = withArrivalOrLoss(trace, cause.message, atUs, 'arrived')
  for (const effect of effects) {
    if (effect.type === 'completed' && effect.op === trace.op) trace = { ...trace, isDone: true }
    if (!('message' in effect) || !belongsTo(trace, effect.message)) continue
    if (effect.type === 'sent') {
      newlyInFlight.add(effect.message.id)
      trace = withSentMessage(trace, effect.message, maxCalls)
    } else {
      const { id, sentAt: sendingEventIndex } = effect.message
      // A message that is lost at the moment of sending has no `sent` effect, so its sending is added here.
      const lacksSentEffect = sendingEventIndex === eventIndex && !newlyInFlight.has(id)
      if (lacksSentEffect) trace = withSentMessage(trace, effect.message, maxCalls)
      newlyInFlight.delete(id)
      trace = withArrivalOrLoss(trace, effect.message, atUs, 'lost')
    }
  }
  if (trace === before && newlyInFlight.size === 0) return before
  return {
    ...trace,
    inFlight: trace.inFlight.concat([...newlyInFlight]),
    networkUs: networkWaitSoFarUs(before, atUs),
    updatedUs: atUs,
  }
}
