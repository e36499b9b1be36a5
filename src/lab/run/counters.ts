import type { MessageRecord, TraceEvent } from '../../kernel/trace.ts'
import { NOTES } from '../../kernel/trace-texts.ts'

/** Counts keyed by node name, unless the field that holds them says otherwise. */
export type CountsByName = { [node: string]: number }

/**
 * Running totals of what has happened at each node, so that a run need not keep its trace. A measure such as `calls`
 * reads the field of the same name.
 */
export interface RunCounters {
  /**
   * Messages sent, by sender. No count of sent messages or bytes includes a message that is lost at the moment of
   * sending, as on a cut link.
   */
  readonly messages: CountsByName
  /** Bytes sent, by sender. */
  readonly bytes: CountsByName
  /** Messages sent as part of an election, such as requests for votes, by sender. */
  readonly elections: CountsByName
  /** Messages that did not arrive, by sender. */
  readonly lost: CountsByName
  /** Request messages delivered, by receiver. */
  readonly calls: CountsByName
  /** Writes applied, by server. A protocol reports each with `out.note('applied')`. */
  readonly applied: CountsByName
  /**
   * The number of request messages that the client has sent for each pending operation, by operation id. Those lost at
   * the moment of sending are not counted.
   */
  readonly pendingAttempts: CountsByName
  /** A histogram of attempts: the key `alice 3` counts Alice's completed operations that took three attempts. */
  readonly attempts: CountsByName
  /** Messages sent, keyed by what they are for, such as `heartbeat` or `replicate`. */
  readonly messagesByPurpose: CountsByName
  /** Bytes sent, by sender and receiver. */
  readonly linkBytes: { [from: string]: CountsByName }
}

export const createRunCounters = (): RunCounters => ({
  messages: {},
  bytes: {},
  elections: {},
  lost: {},
  calls: {},
  applied: {},
  pendingAttempts: {},
  attempts: {},
  messagesByPurpose: {},
  linkBytes: {},
})

const add = (counts: CountsByName, name: string, by = 1): void => {
  counts[name] = (counts[name] ?? 0) + by
}

const countMessage = (counters: RunCounters, { from, to, info: { bytes, purpose, op } }: MessageRecord): void => {
  add(counters.messages, from)
  add(counters.bytes, from, bytes)
  add(counters.messagesByPurpose, purpose)
  counters.linkBytes[from] ??= {}
  add(counters.linkBytes[from], to, bytes)
  if (purpose === 'election') add(counters.elections, from)
  if (purpose === 'request' && op?.startsWith(`${from}#`) && op in counters.pendingAttempts)
    add(counters.pendingAttempts, op)
}

/** Adds an event's messages, writes and attempts to the counters, in place. */
export const updateRunCounters = (counters: RunCounters, { cause, effects }: TraceEvent): void => {
  if (cause.type === 'deliver' && cause.message.info.purpose === 'request') add(counters.calls, cause.node)
  // Adding 0 registers the operation as pending, so that `countMessage` counts its attempts.
  if (cause.type === 'invoke' && cause.waited !== true) add(counters.pendingAttempts, cause.request.id, 0)
  for (const effect of effects) {
    if (effect.type === 'sent') countMessage(counters, effect.message)
    else if (effect.type === 'lost') add(counters.lost, effect.message.from)
    else if (effect.type === 'note' && effect.text === NOTES.applied) add(counters.applied, effect.node)
    else if (effect.type === 'completed' && effect.op in counters.pendingAttempts) {
      add(counters.attempts, `${effect.node} ${counters.pendingAttempts[effect.op]}`)
      delete counters.pendingAttempts[effect.op]
    }
  }
}
