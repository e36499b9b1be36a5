// What a run recorded: for each request, the tree of its calls. Audits, causes, stories and pictures all read this.

import type { MessageId } from '#/engine/kernel/ids.ts'
import type { Json, JsonObject } from '#/engine/kernel/json.ts'
import type { Operation } from '#/engine/kernel/operation.ts'
import type { LossReason } from '#/engine/kernel/trace.ts'
import { CONNECTION_REFUSED, DECLINED, NOTE_TEXTS } from '#/engine/kernel/trace-texts.ts'
import { abortedIndexOf } from '#/engine/protocols/services/app-state.ts'
import type { Call, CallReply } from '#/engine/protocols/shared/call.ts'
import type { Machine } from '../reading/parts.ts'
import type { Request } from '../reading/plan.ts'
import { carrierOf, failuresBefore, flatten, type Step } from '../reading/steps.ts'

/** When something happened. `index` is that of its event, and orders what happened in the same microsecond. */
export interface Stamp {
  readonly atUs: number
  readonly index: number
}

export const stampOf = ({ atUs, index }: Stamp): Stamp => ({ atUs, index })

export interface SpanNote extends Stamp {
  readonly machine: Machine
  readonly text: string
  readonly data: JsonObject
}

/** One call, or one delivery of a job, from the moment when it was sent. Each stamp is null if that never happened. */
export interface Span {
  readonly kind: 'call' | 'delivery'
  readonly trace: RequestTrace
  /** The call that its sender was serving. For a delivery, the call that put the job into the queue. */
  readonly parent: Span | null
  readonly children: Span[]
  /** The step for which an app made this call, or the call that a balancer, cache or queue is passing on. */
  readonly step: Step | null
  readonly from: Machine
  readonly to: Machine
  readonly call: Omit<Call, 't'> & { readonly id?: number }
  readonly message: MessageId
  /** How many tries or deliveries came before this one. Following a redirect does not count as a try. */
  readonly retry: number
  readonly sent: Stamp
  /** It reached a machine that was up or frozen. */
  arrived: Stamp | null
  /** The machine began to work on it. At an app, that is when it got a worker. */
  started: Stamp | null
  /** The machine answered, or gave up. */
  finished: Stamp | null
  /** For a delivery, the acknowledgement. */
  answer: { readonly message: MessageId; readonly sent: Stamp; readonly result: CallReply['result'] } | null
  /** The answer reached the caller. */
  returned: Stamp | null
  /** The caller stopped waiting. A late answer may still have counted. */
  timedOut: Stamp | null
  loss: (Stamp & { readonly leg: 'request' | 'answer'; readonly reason: LossReason }) | null
  /** For a read from a cache: the query whose answer it got or waited for, which may be another request's. */
  source: Span | null
  /** What the callee noted while it served this call. */
  readonly notes: SpanNote[]
}

/** A span that belongs to a step, as all do but those of clients. */
export type StepSpan = Span & { readonly step: Step }

export const hasStep = (span: Span): span is StepSpan => span.step !== null

/** A write on its way between two machines of a database. A lost one is recorded again when it is lost. */
export interface Copy extends Stamp {
  readonly from: Machine
  readonly to: Machine
  readonly isLost: boolean
}

export interface RequestTrace {
  /** With the outcome that it had when the run ended. */
  readonly op: Operation
  readonly request: Request
  /** False for a request that only tests a promise, or shows whether the system recovers. */
  readonly isCounted: boolean
  readonly sent: Stamp
  /** Its client got an answer or gave up. */
  ended: Stamp | null
  /** Its customer closed the app while waiting, so the client did not retry. */
  wasAbandoned: boolean
  /** In the order in which they were sent. */
  readonly spans: Span[]
  /** The notes of all its spans, and those that replicas made about it. */
  readonly notes: SpanNote[]
  readonly copies: Copy[]
}

/** A call whose outcome is `unknown` may or may not have taken effect. */
type SpanOutcome = 'ok' | 'declined' | 'failed' | 'unknown'

/** What the callee answered, whether or not that arrived. */
export const answerOf = ({ answer }: Span): SpanOutcome => {
  if (answer === null) return 'unknown'
  const { result } = answer
  if (result.outcome === 'ok') return result.output === DECLINED ? 'declined' : 'ok'
  return result.outcome === 'fail' && result.reason === DECLINED ? 'declined' : 'failed'
}

/** What the caller saw. */
export const outcomeOf = (span: Span): SpanOutcome => (span.returned === null ? 'unknown' : answerOf(span))

export const outputOf = ({ answer }: Span): Json => (answer?.result.outcome === 'ok' ? answer.result.output : null)

/** An OK is not enough, because a transaction whose condition fails is answered with one too. */
export const hasWorked = (span: Span): boolean =>
  answerOf(span) === 'ok' && abortedIndexOf(outputOf(span)) === undefined

export const wasRefused = ({ answer }: Span): boolean =>
  answer?.result.outcome === 'fail' && answer.result.reason === CONNECTION_REFUSED

export const wasRedirected = ({ answer }: Span): boolean => answer?.result.outcome === 'redirect'

/** Whether it reached its callee only after the caller had stopped waiting. */
export const arrivedLate = ({ arrived, timedOut }: Span): boolean =>
  arrived !== null && timedOut !== null && arrived.index > timedOut.index

/** Whether it asks the next machine after a refusal or a redirect, which is part of the same try. */
export const isFollowUp = (span: Span): boolean => {
  const before = span.parent?.children.findLast(other => other.step === span.step && other.sent.index < span.sent.index)
  return before !== undefined && before.retry === span.retry && (wasRefused(before) || wasRedirected(before))
}

/** When its caller stopped waiting for it; Infinity if it crashed first. */
export const endUsOf = ({ returned, timedOut }: Span): number =>
  Math.min(returned?.atUs ?? Infinity, timedOut?.atUs ?? Infinity)

export const noteOf = ({ notes }: Pick<Span, 'notes'>, text: string): SpanNote | undefined =>
  notes.find(note => note.text === text)

export const notesOf = ({ notes }: Pick<Span, 'notes'>, text: string): readonly SpanNote[] =>
  notes.filter(note => note.text === text)

/** Whether an OK reached the app server before it gave the step up. That can be after this try's timeout. */
export const wasAccepted = (span: Span): boolean =>
  outcomeOf(span) === 'ok' &&
  !span.parent?.notes.some(
    ({ text, data, index }) =>
      text === NOTE_TEXTS.stepFails && data.step === span.step?.id && index < (span.returned?.index ?? 0),
  )

/** The span's ancestors from the root down, and then the span itself. */
export const chainTo = (span: Span): readonly Span[] =>
  span.parent === null ? [span] : [...chainTo(span.parent), span]

export const rootsOf = ({ spans }: RequestTrace): readonly Span[] => spans.filter(({ parent }) => parent === null)

/** The calls that an app server made for a step. */
export const callsFor = ({ spans }: RequestTrace, step: Step): readonly StepSpan[] =>
  spans.filter((span): span is StepSpan => span.step === carrierOf(step) && span.from.part === step.runner)

/** Whether a request had to do a step. A step in a fallback is due only once something in that fallback has worked. */
export const wasDue = ({ spans }: RequestTrace, step: Step): boolean => {
  const [failed] = failuresBefore(step)
  const fallback = flatten(failed?.otherwise ?? [])
  return (
    failed === undefined ||
    spans.some(span => hasStep(span) && fallback.includes(span.step) && outcomeOf(span) === 'ok')
  )
}

export const isConfirmed = ({ outcome, output }: Operation): boolean => outcome === 'ok' && output !== DECLINED
