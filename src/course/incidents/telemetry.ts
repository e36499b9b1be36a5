import type { NodeId } from '../../kernel/ids.ts'
import type { Json } from '../../kernel/json.ts'
import { type History, isAwaitingReply, isRead, type Operation } from '../../kernel/operation.ts'
import type { MessageRecord, TraceEvent } from '../../kernel/trace.ts'
import { NOTE_TEXTS } from '../../kernel/trace-texts.ts'
import { wallClockUs } from '../../sim/clock.ts'
import type { World } from '../../sim/world.ts'

// What the machines and customers can observe of a run. The simulator also knows the faults and why each message was
// lost, but none of that appears here.

/** The text of the log entry that `TelemetryCollector` adds when a machine restarts. */
export const RESTART_LOG_TEXT = 'started'

/** A record in a machine's log: a message sent or received, or something that its protocol reported with `out.note`. */
export type TelemetryEntry = {
  readonly node: string
  /** The simulator's own time, which no machine's clock error affects. */
  readonly atMs: number
  /** The time on the machine's own clock. */
  readonly clockMs: number
  /** The id of the customer request that the entry belongs to, if any. A note supplies it as untyped `Json`. */
  readonly op: Json | undefined
} & (
  | { readonly kind: 'sent' | 'received'; readonly message: MessageRecord }
  /** A log line from the protocol (`out.note`). `peer` is the other machine that it is about, or empty. */
  | { readonly kind: 'note'; readonly text: string; readonly peer: string }
)

/**
 * Converts the simulation time `us` into a log entry's two timestamps: the true time (`atMs`), and the time on `node`'s
 * own clock, which may be wrong (`clockMs`).
 */
const timesOf = (world: World, node: NodeId, us: number): Pick<TelemetryEntry, 'atMs' | 'clockMs'> => {
  const clock = world.nodes[node]?.clock
  return { atMs: us / 1000, clockMs: (clock === undefined ? us : wallClockUs(clock, us)) / 1000 }
}

/**
 * Turns the trace events of an incident into the entries that its machines would log. Call `record` with every event,
 * in order. A message to a busy machine causes two events, `arrive` when it enters the inbox and `deliver` when it is
 * handled, and the collector must see both to log the message only once.
 */
export class TelemetryCollector {
  readonly entries: TelemetryEntry[] = []
  /** The ids of the messages that wait in an inbox. They are logged on arrival, and not again when they are handled. */
  readonly #inboxIds = new Set<string>()

  record({ index, atUs, cause, effects }: TraceEvent, world: World): void {
    const logMessage = (kind: 'sent' | 'received', node: NodeId, us: number, message: MessageRecord): void =>
      void this.entries.push({ node, ...timesOf(world, node, us), op: message.info.op, kind, message })
    const logNote = (node: NodeId, text: string, data: Json): void => {
      const fields = (data ?? {}) as { readonly [name: string]: Json }
      // Find the other machine that the note is about. Each kind of note uses its own field for that machine.
      const peer = String(fields.node ?? fields.missing ?? fields.from ?? '')
      this.entries.push({ node, ...timesOf(world, node, atUs), op: fields.op, kind: 'note', text, peer })
    }
    if (cause.type === 'start' && cause.restarted) logNote(cause.node, RESTART_LOG_TEXT, null)
    if (cause.type === 'deliver') {
      if (!this.#inboxIds.has(cause.message.id)) logMessage('received', cause.node, atUs, cause.message)
      this.#inboxIds.delete(cause.message.id)
    }
    if (cause.type === 'arrive' && !effects.some(({ type }) => type === 'lost')) {
      this.#inboxIds.add(cause.message.id)
      logMessage('received', cause.node, atUs, cause.message)
    }
    for (const effect of effects) {
      if (effect.type === 'note') logNote(effect.node, effect.text, effect.data)
      // Log only the messages that the current event sent. `sentAt` is an event index, not a time.
      if (!('message' in effect) || effect.message.sentAt !== index) continue
      const { from } = effect.message
      // A node that is busy processing logs an outgoing message at the time when it finishes. The gap between a request
      // and its reply then shows the processing time.
      logMessage('sent', from, Math.max(atUs, world.nodes[from]?.busyUntilUs ?? 0), effect.message)
    }
  }
}

/** What a customer can notice about a request that went wrong. */
export const CUSTOMER_SYMPTOMS = [
  'cart failed',
  'cart slow',
  'cart outdated',
  'payment failed',
  'payment slow',
  'charged again',
] as const

/** A customer's cart request or payment that got a reply or was given up. It has no `symptoms` if it went well. */
export interface CompletedCustomerRequest {
  readonly operation: Operation
  /** When the request completed. */
  readonly atMs: number
  readonly symptoms: readonly (typeof CUSTOMER_SYMPTOMS)[number][]
  /** For a stale read, the acknowledged write that it should have seen. */
  readonly missedWrite: Operation | undefined
  /** The times at which the bank charged the payment, or a db applied the write. A double charge has two entries. */
  readonly appliedTimesMs: readonly number[]
}

/**
 * A successful cart request or payment that takes longer than this counts as slow. The limits are rough choices, well
 * above the times without a fault.
 */
export const SLOW_REQUEST_MS_BY_KIND = { cart: 120, payment: 2000 }

/** The acknowledged write that a read missed, if any. Assumes that written values only increase. */
const findMissedWrite = (read: Operation, history: History): Operation | undefined => {
  if (!isRead(read) || read.outcome !== 'ok') return undefined
  const latest = history.findLast(
    ({ kind, key, outcome, returnedUs }) =>
      kind === 'write' && key === read.key && outcome === 'ok' && (returnedUs ?? 0) < read.invokedUs,
  )
  return Number(latest?.input) > Number(read.output) ? latest : undefined
}

/**
 * The customer requests that got a response or were given up, with the symptoms that the customer noticed. `telemetry`
 * shows how many times each request was applied, which reveals a double charge.
 */
export const completedRequestsOf = (
  history: History,
  telemetry: readonly TelemetryEntry[],
): readonly CompletedCustomerRequest[] => {
  const applied = telemetry.filter(entry => entry.kind === 'note' && entry.text === NOTE_TEXTS.applied)
  return history
    .filter(operation => !isAwaitingReply(operation))
    .map(operation => {
      // A payment is modelled as an `add` to the amount paid. Cart requests are reads and writes.
      const kind = operation.kind === 'add' ? 'payment' : 'cart'
      const atMs = (operation.returnedUs ?? operation.gaveUpUs ?? 0) / 1000
      const missedWrite = findMissedWrite(operation, history)
      const symptoms: CompletedCustomerRequest['symptoms'][number][] = []
      if (operation.outcome !== 'ok') symptoms.push(`${kind} failed`)
      else if (atMs - operation.invokedUs / 1000 > SLOW_REQUEST_MS_BY_KIND[kind]) symptoms.push(`${kind} slow`)
      if (missedWrite !== undefined) symptoms.push('cart outdated')
      const appliedTimesMs = applied.filter(({ op }) => op === operation.id).map(entry => entry.atMs)
      if (kind === 'payment' && appliedTimesMs.length > 1) symptoms.push('charged again')
      return { operation, atMs, symptoms, missedWrite, appliedTimesMs }
    })
}
