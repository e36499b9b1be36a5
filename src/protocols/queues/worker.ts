/**
 * A consumer of a `broker`. It takes one message at a time, works on it, and sends its write to a store.
 *
 * The write and the ack go to different machines, so a crash can always come between them (Kafka documentation,
 * "Message Delivery Semantics"). If the ack goes first, the write may never happen: at most once. If it goes last, the
 * write may happen again: at least once. The client's idempotency key travels with the message, so a store that
 * deduplicates can recognise the repeat.
 *
 * A worker that fails simply sends no ack, and leaves the retry to the broker's timeout.
 */

import { textFact } from '../../kernel/facts.ts'
import type { NodeId } from '../../kernel/ids.ts'
import { textOf } from '../../kernel/json.ts'
import type { NodeEvent, Outbox, Protocol, ProtocolState } from '../../kernel/protocol.ts'
import { msToUs } from '../../kernel/time.ts'
import { NOTE_TEXTS } from '../../kernel/trace-texts.ts'
import {
  type ConfigOf,
  defineOptions,
  durationRangeOption,
  enumOption,
  nodeListOption,
  nodeOption,
  numberOption,
  textListOption,
} from '../options.ts'
import type { CallReply } from '../shared/call.ts'
import { msToTimerRange } from '../shared/timer.ts'
import { type Delivery, describeQueueMessage, type QueueMessage } from './broker.ts'

export const workerOptions = defineOptions({
  broker: nodeOption({ default: '', doc: 'The broker whose messages the worker takes.' }),
  downstream: nodeListOption({ doc: 'The nodes of the store to which the worker sends each write.' }),
  ack: enumOption(['last', 'first'], {
    doc: 'The worker acknowledges a message when the store has confirmed its write, or before it starts to work.',
  }),
  workMs: durationRangeOption({
    min: 0,
    default: [100, 100],
    doc: 'How long the worker works on a message before it sends the write.',
    whatIf: { label: 'time per message', unit: 'ms', isMain: true },
  }),
  timeoutMs: numberOption({
    min: 1,
    default: 200,
    doc: "How long the worker waits for the store's answer.",
    whatIf: { label: 'timeout', unit: 'ms', mattersOn: 'timeout' },
  }),
  poison: textListOption({ doc: 'The values on which the work always fails.' }),
})

type Config = ConfigOf<typeof workerOptions>
type Memory = {
  config: Config
  /** The first is being worked on. There can be more if a poll has crossed a delivery. */
  deliveries: Delivery[]
  /** The node of the store that gets the next write; null for the first one. */
  server: NodeId | null
  /** How often the current write has been sent, counting redirects. */
  calls: number
}
type Timer = 'poll' | 'work' | 'timeout'
type Out = Outbox<QueueMessage, Timer>

/** An idle worker repeats its poll, which the network or a crash of the broker may have lost. */
const POLL_INTERVAL_MS = 1000
const MAX_CALLS = 5

const acknowledge = ({ config }: Memory, { id, op }: Delivery, out: Out): void => {
  if (config.broker !== '') out.send(config.broker, { t: 'ack', id, op })
  out.note(NOTE_TEXTS.acks, { op })
}

const takeNext = (memory: Memory, out: Out): void => {
  const { broker, ack, workMs } = memory.config
  const [delivery] = memory.deliveries
  if (delivery !== undefined) {
    out.cancelTimer('poll')
    out.note(NOTE_TEXTS.takes, { op: delivery.op, delivery: delivery.attempt })
    if (ack === 'first') acknowledge(memory, delivery, out)
    out.setTimer('work', { minUs: msToUs(workMs[0]), maxUs: msToUs(workMs[1]) })
  } else if (broker !== '') {
    out.send(broker, { t: 'poll' })
    out.setTimer('poll', msToTimerRange(POLL_INTERVAL_MS))
  }
}

const finish = (memory: Memory, delivery: Delivery, isDone: boolean, out: Out): void => {
  if (!isDone) out.note(NOTE_TEXTS.fails, { op: delivery.op })
  else if (memory.config.ack === 'last') acknowledge(memory, delivery, out)
  out.cancelTimer('timeout')
  memory.deliveries.shift()
  memory.calls = 0
  takeNext(memory, out)
}

const write = (memory: Memory, delivery: Delivery, out: Out): void => {
  const { downstream, poison, timeoutMs } = memory.config
  const { id: _, ...call } = delivery
  const to = memory.server ?? downstream[0]
  if (to === undefined || memory.calls >= MAX_CALLS || poison.includes(textOf(call.input)))
    finish(memory, delivery, false, out)
  else {
    memory.calls += 1
    out.send(to, { ...call, t: 'call' })
    out.setTimer('timeout', msToTimerRange(timeoutMs))
  }
}

const nextServer = ({ config: { downstream }, server }: Memory): NodeId | null =>
  downstream[((server === null ? 0 : downstream.indexOf(server)) + 1) % downstream.length] ?? null

const receiveReply = (memory: Memory, { op, attempt, result }: CallReply, out: Out): void => {
  const [delivery] = memory.deliveries
  if (memory.calls === 0 || delivery?.op !== op || delivery.attempt !== attempt) return
  if (result.outcome === 'redirect') {
    memory.server = result.to ?? nextServer(memory)
    write(memory, delivery, out)
  } else finish(memory, delivery, result.outcome === 'ok', out)
}

const on = ({ memory }: ProtocolState<null, Memory>, event: NodeEvent<QueueMessage, Timer, Config>, out: Out): void => {
  const [current] = memory.deliveries
  if (event.type === 'configured') {
    memory.config = event.config
    memory.server = null
  }
  if (event.type === 'message') {
    const { message } = event
    if (message.t === 'answer') receiveReply(memory, message, out)
    else if (message.t === 'deliver') {
      memory.deliveries.push(message)
      if (current === undefined) takeNext(memory, out)
    }
  } else if (current === undefined) takeNext(memory, out)
  else if (event.type === 'timer' && event.timer === 'work') write(memory, current, out)
  else if (event.type === 'timer' && event.timer === 'timeout') {
    memory.server = nextServer(memory)
    finish(memory, current, false, out)
  }
}

export const worker: Protocol<null, Memory, QueueMessage, Timer, Config> = {
  name: 'worker',
  revision: 1,
  boot: (_self, _peers, _disk, config) => ({ disk: null, memory: { config, deliveries: [], server: null, calls: 0 } }),
  on,
  view: ({ memory: { deliveries } }) => ({
    role: 'worker',
    values: {},
    unapplied: deliveries.map(({ op }) => op),
    facts: [textFact('message', deliveries[0] === undefined ? 'none' : textOf(deliveries[0].input))],
  }),
  holdsNoValues: true,
  timerPurposes: { timeout: 'call-timeout' },
  describe: describeQueueMessage,
  ignoresClock: () => true,
  noteSentences: {
    [NOTE_TEXTS.takes]: '{node} {takes|take} message {value}',
    [NOTE_TEXTS.acks]: '{node} {acks|ack} message {value}',
    [NOTE_TEXTS.fails]: '{node} {fails|fail} on message {value}',
  },
}
