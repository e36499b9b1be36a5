import type { MessageInfo } from '../../kernel/protocol.ts'
import type { Call, CallReply } from '../shared/call.ts'
import { describeCallOrReply, messageInfo } from '../shared/call-message.ts'

/**
 * A balancer's periodic health check, and its reply. The server replies at once, bypassing its queue, as it would to a
 * TCP check or a shallow `/healthz`. So a check detects a machine that is dead, partitioned or hung, but not one that
 * is overloaded. `round` matches a reply to its check.
 */
type HealthCheck = { readonly t: 'check'; readonly round: number } | { readonly t: 'healthy'; readonly round: number }

/** The messages between clients, balancers, services and servers. */
export type ServiceMessage = Call | CallReply | HealthCheck

/**
 * Appends a call's sequence number, if it has one, to the short text that stands for the call on the map (`word`), so
 * that a retry can be told from a new call. For example, a client's first call, with the input 30, shows as `30 #1`.
 */
const withSequenceNumber = (info: MessageInfo, message: Call | CallReply): MessageInfo => {
  const idempotencyKey = message.t === 'call' ? message.session : null
  if (idempotencyKey === null || info.word === undefined) return info
  return { ...info, word: `${info.word} #${idempotencyKey.seq}` }
}

/** Describes a message for the simulated network and the screen: its label, category of traffic and size. */
export const describeServiceMessage = (message: ServiceMessage): MessageInfo =>
  message.t === 'check' || message.t === 'healthy'
    ? messageInfo(message.t, 'heartbeat')
    : withSequenceNumber(describeCallOrReply(message), message)
