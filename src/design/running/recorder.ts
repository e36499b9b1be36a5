// Builds the spans of a run from its events, as a tracing system would.
import { fieldsOf } from '#/engine/kernel/fields-of.ts'
import type { NodeId, RequestId } from '#/engine/kernel/ids.ts'
import type { ClientRequest, Operation } from '#/engine/kernel/operation.ts'
import type { MessageRecord, TraceEffect, TraceEvent } from '#/engine/kernel/trace.ts'
import { NOTE_TEXTS, TAKEOVER_NOTES } from '#/engine/kernel/trace-texts.ts'
import { callIdOf, handoverIn } from '#/engine/protocols/services/app-state.ts'
import { contentOf, type TracedMessage } from '../compiling/traced-protocol.ts'
import type { Machine } from '../reading/parts.ts'
import { type DesignPlan, findStep, type Request } from '../reading/plan.ts'
import type { LinkCut, PeerMessage, StatusChange, TraceAct } from './machine-events.ts'
import { cutOf, cutsHealedBy, isNewTakeover } from './machine-events.ts'
import { notesOf, type RequestTrace, type Span, type SpanNote, type Stamp, stampOf } from './spans.ts'

type Effect<Type extends TraceEffect['type']> = Extract<TraceEffect, { type: Type }>
type Sending = Extract<TracedMessage, { t: 'call' | 'deliver' }>
type Answering = Extract<TracedMessage, { t: 'answer' | 'ack' }>

export interface DesignRecording {
  readonly traces: ReadonlyMap<RequestId, RequestTrace>
  /** In the order in which they were sent. */
  readonly spansTo: ReadonlyMap<Machine, readonly Span[]>
  /** The crashes, pauses and recoveries after the start. */
  readonly statusChanges: readonly StatusChange[]
  /** Each time that a machine became a primary. */
  readonly takeovers: readonly SpanNote[]
  /** Recorded only for databases whose capacity counts them. */
  readonly peerMessages: readonly PeerMessage[]
  /** The messages within any database that were lost on a cut link, heartbeats included. */
  readonly cutPeerMessages: readonly PeerMessage[]
  readonly cuts: readonly LinkCut[]
}

const ACKNOWLEDGED = { outcome: 'ok', output: null } as const

/** How many tries or deliveries came before this one. Only apps and queues number what they send. */
const retryOf = (trace: RequestTrace, parent: Span | null, call: Sending, from: Machine, to: Machine): number => {
  if (call.t === 'deliver') return call.attempt - 1
  if (from.part.kind === 'relay')
    return parent?.children.filter(other => other.to === to && other.call.step === call.step).length ?? 0
  return call.retry ?? parent?.retry ?? notesOf(trace, NOTE_TEXTS.asksAgain).length
}

export class Recorder implements DesignRecording {
  readonly traces = new Map<RequestId, RequestTrace>()
  readonly spansTo = new Map<Machine, Span[]>()
  readonly statusChanges: StatusChange[] = []
  readonly takeovers: SpanNote[] = []
  readonly peerMessages: PeerMessage[] = []
  readonly cutPeerMessages: PeerMessage[] = []
  readonly cuts: LinkCut[] = []
  /** Whether the next request will count in the shares. */
  isCounting = true
  /** When a message was last sent on behalf of a request. */
  lastTrafficUs = 0
  /** When any work last came closer to its end. A redelivery counts only if the queue limits its deliveries. */
  lastProgressUs = 0
  readonly #plan: DesignPlan
  readonly #requestOf: (request: ClientRequest) => Request | undefined
  /** By cache and key: the query that last filled the entry. */
  readonly #fills = new Map<string, Span>()
  /** By cache and key: the query that was last sent for the entry. */
  readonly #misses = new Map<string, Span>()
  /** The span whose request or answer the current event handles. */
  #handling: Span | null = null
  /** The same for the previous event, if that was in the same instant. */
  #handledBefore: Span | null = null
  #lastEventUs = 0

  constructor(plan: DesignPlan, requestOf = ({ key }: ClientRequest): Request | undefined => plan.requests.get(key)) {
    this.#plan = plan
    this.#requestOf = requestOf
    for (const machine of plan.machines.values()) this.spansTo.set(machine, [])
  }

  observe(event: TraceEvent): void {
    const { cause, effects } = event
    this.#handledBefore = event.atUs === this.#lastEventUs ? this.#handling : null
    this.#lastEventUs = event.atUs
    this.#handling = null
    if (cause.type === 'deliver' || cause.type === 'arrive') this.#receive(event, cause.message, cause.type)
    else if (cause.type === 'invoke') this.#begin(event, cause.node, cause.request)
    else if (cause.type === 'act') this.#act(event, cause)
    for (const effect of effects) {
      if (effect.type === 'sent') this.#send(event, effect.message)
      else if (effect.type === 'lost') this.#lose(event, effect)
      else if (effect.type === 'note') this.#note(event, effect)
      else if (effect.type === 'completed') this.#complete(event, effect)
      else if (effect.type === 'status') this.#changeStatus(event, effect)
    }
  }

  #act(event: Stamp, act: TraceAct): void {
    // A client is reconfigured to take away its retries when its customer closes the app.
    if (act.kind === 'configure')
      for (const trace of this.traces.values())
        trace.wasAbandoned ||= !trace.ended && act.nodes.includes(trace.op.client)
    if (act.kind === 'cut') this.cuts.push(cutOf(this.#plan, event, act))
    if (act.kind === 'heal') for (const cut of cutsHealedBy(this.#plan, this.cuts, act)) cut.healed ??= stampOf(event)
  }

  #begin({ atUs, index }: Stamp, client: NodeId, invoked: ClientRequest): void {
    const request = this.#requestOf(invoked)
    if (request === undefined || this.traces.has(invoked.id)) return
    const { id, kind, key } = invoked
    const { input = invoked.input } = handoverIn(invoked.input) ?? {}
    const op: Operation = {
      id,
      client,
      kind,
      key,
      input,
      output: null,
      outcome: 'unknown',
      invokedUs: atUs,
      returnedUs: null,
      gaveUpUs: null,
    }
    const sent = { atUs, index }
    this.traces.set(op.id, {
      op,
      request,
      isCounted: this.isCounting,
      sent,
      ended: null,
      wasAbandoned: false,
      spans: [],
      notes: [],
      copies: [],
    })
    this.lastProgressUs = atUs
  }

  #complete({ atUs, index }: Stamp, { op, outcome, output }: Effect<'completed'>): void {
    const trace = this.traces.get(op)
    if (trace === undefined) return
    trace.ended = { atUs, index }
    const times = outcome === 'unknown' ? { gaveUpUs: atUs } : { returnedUs: atUs }
    Object.assign(trace.op, { outcome, output }, times)
    if (outcome !== 'ok') this.#stopWaiting(trace.ended, trace, trace.op.client)
    this.lastProgressUs = atUs
  }

  /** Marks the caller's open call as timed out. */
  #stopWaiting(stamp: Stamp, { spans }: RequestTrace, caller: NodeId): void {
    const open = spans.find(
      ({ from, returned, timedOut }) => from.id === caller && returned === null && timedOut === null,
    )
    if (open) open.timedOut = stamp
  }

  #traceOf({ info: { op } }: MessageRecord): RequestTrace | undefined {
    return op === undefined ? undefined : this.traces.get(op)
  }

  #spanOf(message: MessageRecord): Span | undefined {
    const { id } = message
    return this.#traceOf(message)?.spans.findLast(span => span.message === id || span.answer?.message === id)
  }

  #receive({ atUs, index, effects }: TraceEvent, message: MessageRecord, how: 'deliver' | 'arrive'): void {
    const span = this.#spanOf(message)
    if (span === undefined || (how === 'arrive' && effects[0]?.type === 'lost')) return
    const stamp = { atUs, index }
    if (how === 'deliver') this.#handling = span
    if (span.message !== message.id) span.returned = how === 'deliver' ? stamp : null
    else {
      span.arrived ??= stamp
      if (how === 'deliver') span.started = stamp
    }
  }

  #send(event: TraceEvent, message: MessageRecord): void {
    const content = contentOf(message)
    const trace = this.#traceOf(message)
    const [from, to] = [this.#plan.machines.get(message.from), this.#plan.machines.get(message.to)]
    if (from === undefined || to === undefined) return
    const stamp = stampOf(event)
    if (content === undefined && from.part === to.part && from.part.kind === 'database') {
      if (from.part.capacity?.counts === 'messages') this.peerMessages.push({ atUs: event.atUs, from, to })
      if (message.info.purpose === 'replicate') trace?.copies.push({ ...stamp, from, to, isLost: false })
    }
    if (trace === undefined) return
    this.lastTrafficUs = event.atUs
    if (content?.t === 'call' || content?.t === 'deliver') this.#open(stamp, trace, message, content, from, to)
    else if (content !== undefined) this.#answer(stamp, trace, message, content)
  }

  /** The call that the sender is serving. An app's message names it, and for other machines it has to be inferred. */
  #parentOf({ spans }: RequestTrace, content: Sending, from: Machine): Span | null {
    if (content.t === 'deliver') {
      const enqueues = spans.filter(
        ({ to, call, started }) =>
          to === from && started && call.step === content.step && call.parent === content.parent,
      )
      const isOwn = ({ children }: Span): boolean => children.some(({ call }) => call.id === content.id)
      return enqueues.find(isOwn) ?? enqueues.find(({ children }) => children.length === 0) ?? enqueues.at(-1) ?? null
    }
    if (from.part.kind === 'app') return this.#spanWithCallId(spans, from, content.parent) ?? null
    if (from.part.kind === 'relay') {
      const commit = findStep(this.#plan, content.step)?.parent
      const commits = spans.filter(({ step, call }) => step === commit && call.parent === content.parent)
      return commits.findLast(({ started }) => started) ?? null
    }
    const handling = this.#handling
    return handling?.to === from ? handling : (handling?.parent ?? null)
  }

  #spanWithCallId(spans: readonly Span[], server: Machine, callId: unknown): Span | undefined {
    return spans.findLast(({ from, to, call }) => to === server && callIdOf(from.id, call) === callId)
  }

  #open(sent: Stamp, trace: RequestTrace, { id }: MessageRecord, call: Sending, from: Machine, to: Machine): void {
    const parent = this.#parentOf(trace, call, from)
    const retry = retryOf(trace, parent, call, from, to)
    const span: Span = {
      kind: call.t === 'deliver' ? 'delivery' : 'call',
      trace,
      parent,
      children: [],
      step: findStep(this.#plan, call.step) ?? parent?.step ?? null,
      from,
      to,
      call,
      message: id,
      retry,
      sent,
      arrived: null,
      started: null,
      finished: null,
      answer: null,
      returned: null,
      timedOut: null,
      loss: null,
      source: null,
      notes: [],
    }
    parent?.children.push(span)
    trace.spans.push(span)
    this.spansTo.get(to)?.push(span)
    if (from.part.kind === 'cache' && call.kind === 'read' && parent !== null) {
      parent.source = span
      this.#misses.set(`${from.id} ${call.key}`, span)
    }
    if (from.part.kind === 'queue' && (retry === 0 || from.part.maxDeliveries !== null)) this.lastProgressUs = sent.atUs
  }

  #answer(sent: Stamp, { spans }: RequestTrace, { id, from, to }: MessageRecord, content: Answering): void {
    const [attempt, job] = content.t === 'ack' ? [content.delivery, content.id] : [content.attempt, undefined]
    const matches = ({ call }: Span): boolean => call.attempt === attempt && call.id === job
    const span = spans.findLast(each => matches(each) && !each.answer && each.to.id === from && each.from.id === to)
    if (span === undefined) return
    span.answer = { message: id, sent, result: content.t === 'ack' ? ACKNOWLEDGED : content.result }
    span.finished ??= sent
    const handling = this.#handling
    if (span.to.part.kind === 'cache' && handling?.from === span.to && span.call.kind === 'read') span.source = handling
    this.#noteProgress(span)
  }

  #noteProgress({ kind, step, finished, answer, from }: Span): void {
    const isProgress = kind === 'delivery' ? answer !== null : from.part.kind !== 'relay' && step?.isAwaited !== false
    if (isProgress) this.lastProgressUs = finished?.atUs ?? this.lastProgressUs
  }

  #lose(event: TraceEvent, { message, reason }: Effect<'lost'>): void {
    // A message that is lost as it leaves has no effect `sent`.
    if (message.sentAt === event.index) this.#send(event, message)
    const { atUs, index } = event
    const span = this.#spanOf(message)
    const [from, to] = [this.#plan.machines.get(message.from), this.#plan.machines.get(message.to)]
    if (span) span.loss ??= { atUs, index, reason, leg: span.message === message.id ? 'request' : 'answer' }
    else if (from && to && from.part === to.part) {
      if (reason === 'cut') this.cutPeerMessages.push({ atUs, from, to })
      if (message.info.purpose === 'replicate')
        this.#traceOf(message)?.copies.push({ atUs, index, from, to, isLost: true })
    }
  }

  /** The span that a note is about, if it is about one. */
  #subjectOf(event: TraceEvent, { spans }: RequestTrace, { machine, text, data }: SpanNote): Span | undefined {
    if (data.call !== undefined) return this.#spanWithCallId(spans, machine, data.call)
    if (text === NOTE_TEXTS.noAck || text === NOTE_TEXTS.deadLetter) {
      // Only the name of the queue's timer says which job has run out of time.
      const timer = event.cause.type === 'timer' ? event.cause.timer : undefined
      return spans.findLast(({ from, call }) => from === machine && timer === `ack:${call.id}`)
    }
    const handling = this.#handling
    if (handling?.to === machine) return handling
    if (handling?.from === machine) return handling.parent ?? undefined
    return spans.find(
      ({ to, started, answer, call }) =>
        to === machine &&
        started &&
        !answer &&
        (data.key === undefined || call.kind === 'txn' || call.key === data.key),
    )
  }

  #note(event: TraceEvent, { node, text, data: written }: Effect<'note'>): void {
    const machine = this.#plan.machines.get(node)
    if (machine === undefined || text === NOTE_TEXTS.beginsStep) return
    const data = fieldsOf(written)
    const note: SpanNote = { atUs: event.atUs, index: event.index, machine, text, data }
    if (TAKEOVER_NOTES.includes(text) && isNewTakeover(this.takeovers, note)) this.takeovers.push(note)
    const trace = data.op === undefined ? this.#handling?.trace : this.traces.get(data.op as RequestId)
    if (trace === undefined) return
    trace.notes.push(note)
    if (text === NOTE_TEXTS.timesOut) {
      const late = trace.spans.findLast(({ from, call }) => from === machine && call.attempt === data.attempt)
      if (late) late.timedOut = note
    } else if (text === NOTE_TEXTS.asksAgain || (text === NOTE_TEXTS.gaveUp && machine.part.kind !== 'app'))
      this.#stopWaiting(note, trace, node)
    else {
      const span = this.#subjectOf(event, trace, note)
      if (span?.trace === trace) this.#attach(span, note)
    }
  }

  #attach(span: Span, note: SpanNote): void {
    const key = `${note.machine.id} ${note.data.key}`
    span.notes.push(note)
    switch (note.text) {
      case NOTE_TEXTS.noFreeWorker:
      case NOTE_TEXTS.queueFull:
        span.started = null
        break
      case NOTE_TEXTS.getsWorker:
        span.started = note
        break
      case NOTE_TEXTS.gaveUp:
      case NOTE_TEXTS.errs:
        span.finished = note
        this.#noteProgress(span)
        break
      case NOTE_TEXTS.noAck:
        span.timedOut = note
        break
      case NOTE_TEXTS.cacheFill:
        if (this.#handling) this.#fills.set(key, this.#handling)
        break
      case NOTE_TEXTS.cacheHit:
        span.source = this.#fills.get(key) ?? null
        break
      case NOTE_TEXTS.coalesced:
        span.source = this.#misses.get(key) ?? null
        break
    }
  }

  #changeStatus({ atUs, index, cause }: TraceEvent, { node, status }: Effect<'status'>): void {
    const machine = this.#plan.machines.get(node)
    // Every machine starts at time 0, which is no change.
    if (machine === undefined || atUs === 0) return
    const before = this.#handledBefore
    const hasTaken = status === 'down' && before?.kind === 'delivery' && before.to === machine && !before.answer
    const hasLostDisk = cause.type === 'start' && !cause.diskKept
    this.statusChanges.push({ atUs, index, machine, status, hasLostDisk, job: hasTaken ? before.trace : null })
  }
}
