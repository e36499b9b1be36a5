import type { MessageRecord, TraceEvent } from '../../kernel/trace.ts'

/**
 * Counts of messages, bytes or operations. The key is usually a node's name; each field of `RunCounters` says which key
 * it uses.
 */
export type CountsByName = { [node: string]: number }

/** Running totals from which measures are computed, so that a run need not keep its trace. */
export interface RunCounters {
  /** Messages sent, by sender. */
  readonly messages: CountsByName
  /** Bytes sent, by sender. */
  readonly bytes: CountsByName
  /** Messages sent for elections, by sender. */
  readonly elections: CountsByName
  /** Messages that did not arrive, by sender. */
  readonly lost: CountsByName
  /** Request messages delivered, by receiver. The measure `calls` reads this counter by its name. */
  readonly calls: CountsByName
  /** Writes applied, by server, as counted from the protocol's `applied` notes. */
  readonly applied: CountsByName
  /** How many requests the client has sent so far for each pending operation, by operation id. */
  readonly pendingAttempts: CountsByName
  /**
   * A histogram of attempts per completed operation. For example, the key `alice 3` counts Alice's operations that took
   * three attempts.
   */
  readonly attempts: CountsByName
  /** Messages sent, by category (`MessagePurpose`), such as `heartbeat`. */
  readonly purposes: CountsByName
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
  purposes: {},
  linkBytes: {},
})

const add = (counts: CountsByName, name: string, by = 1): void => {
  counts[name] = (counts[name] ?? 0) + by
}

const countMessage = (counters: RunCounters, { from, to, info: { bytes, purpose, op } }: MessageRecord): void => {
  add(counters.messages, from)
  add(counters.bytes, from, bytes)
  add(counters.purposes, purpose)
  counters.linkBytes[from] ??= {}
  add(counters.linkBytes[from], to, bytes)
  if (purpose === 'election') add(counters.elections, from)
  if (purpose === 'request' && op?.startsWith(`${from}#`) && op in counters.pendingAttempts)
    add(counters.pendingAttempts, op)
}

/** Adds what happened in an event to the counters, which are changed in place. */
export const countEvent = (counters: RunCounters, { cause, effects }: TraceEvent): void => {
  if (cause.type === 'deliver' && cause.message.info.purpose === 'request') add(counters.calls, cause.node)
  if (cause.type === 'invoke' && cause.waited !== true) add(counters.pendingAttempts, cause.request.id, 0)
  for (const effect of effects) {
    if (effect.type === 'sent') countMessage(counters, effect.message)
    else if (effect.type === 'lost') add(counters.lost, effect.message.from)
    else if (effect.type === 'note' && effect.text === 'applied') add(counters.applied, effect.node)
    else if (effect.type === 'completed' && effect.op in counters.pendingAttempts) {
      add(counters.attempts, `${effect.node} ${counters.pendingAttempts[effect.op]}`)
      delete counters.pendingAttempts[effect.op]
    }
  }
}
