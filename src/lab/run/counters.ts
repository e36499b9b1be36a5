import type { MessageRecord, TraceEvent } from '../../kernel/trace.ts'

/** Counts by node or client. */
export type Counts = { [node: string]: number }

/** What a run's measures need of its trace, so that the trace itself need not be kept. */
export interface Counters {
  /** Messages sent, by sender. */
  readonly messages: Counts
  readonly bytes: Counts
  readonly elections: Counts
  /** Messages that did not arrive, by sender. */
  readonly lost: Counts
  /** Requests that arrived, by server. */
  readonly calls: Counts
  /** Writes applied, by server. */
  readonly applied: Counts
  /** Requests that its client sent so far, by open operation. */
  readonly attempting: Counts
  /** How many closed operations took so many requests, by `alice 3`. */
  readonly attempts: Counts
  /** Messages sent, by purpose. */
  readonly purposes: Counts
  /** Bytes sent, by sender and receiver. */
  readonly linkBytes: { [from: string]: Counts }
}

export const newCounters = (): Counters => ({
  messages: {},
  bytes: {},
  elections: {},
  lost: {},
  calls: {},
  applied: {},
  attempting: {},
  attempts: {},
  purposes: {},
  linkBytes: {},
})

const add = (counts: Counts, name: string, by = 1): void => {
  counts[name] = (counts[name] ?? 0) + by
}

const countMessage = (counters: Counters, { from, to, info: { bytes, purpose, op } }: MessageRecord): void => {
  add(counters.messages, from)
  add(counters.bytes, from, bytes)
  add(counters.purposes, purpose)
  counters.linkBytes[from] ??= {}
  add(counters.linkBytes[from], to, bytes)
  if (purpose === 'election') add(counters.elections, from)
  if (purpose === 'request' && op?.startsWith(`${from}#`) && op in counters.attempting) add(counters.attempting, op)
}

/** Adds an event to the counters. */
export const countEvent = (counters: Counters, { cause, effects }: TraceEvent): void => {
  if (cause.type === 'deliver' && cause.message.info.purpose === 'request') add(counters.calls, cause.node)
  if (cause.type === 'invoke' && cause.waited !== true) add(counters.attempting, cause.request.id, 0)
  for (const effect of effects) {
    if (effect.type === 'sent') countMessage(counters, effect.message)
    else if (effect.type === 'lost') add(counters.lost, effect.message.from)
    else if (effect.type === 'note' && effect.text === 'applied') add(counters.applied, effect.node)
    else if (effect.type === 'completed' && effect.op in counters.attempting) {
      add(counters.attempts, `${effect.node} ${counters.attempting[effect.op]}`)
      delete counters.attempting[effect.op]
    }
  }
}
