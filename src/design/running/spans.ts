// What a run recorded: for each request, the tree of its calls. Audits, causes, stories and pictures all read this.

import { groupBy } from '../../engine/kernel/group-by.ts'
import type { MessageId } from '../../engine/kernel/ids.ts'
import type { Json, JsonObject } from '../../engine/kernel/json.ts'
import type { Operation } from '../../engine/kernel/operation.ts'
import type { LossReason, NodeStatus } from '../../engine/kernel/trace.ts'
import { CONNECTION_REFUSED, DECLINED, NOTE_TEXTS } from '../../engine/kernel/trace-texts.ts'
import { abortedIndexOf, handoverIn } from '../../engine/protocols/services/app-state.ts'
import type { Call, CallReply } from '../../engine/protocols/shared/call.ts'
import {
  carrierOf,
  failuresBefore,
  flatten,
  type Machine,
  type Part,
  type Request,
  type Step,
} from '../reading/plan.ts'

/** When something happened. `index` is that of its event, and orders what happened in the same microsecond. */
export interface Stamp {
  readonly atUs: number
  readonly index: number
}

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
  /** How many tries or deliveries came before this one. Following a redirect is no new try. */
  readonly retry: number
  readonly sent: Stamp
  /** It reached a machine that was up or frozen. */
  arrived: Stamp | null
  /** The machine turned to it, which at an app means that it got a worker. */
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

export interface RequestTrace {
  /** As the run left it. */
  readonly op: Operation
  readonly request: Request
  /** False for a request that serves only the promises, or shows whether the system recovers. */
  readonly isCounted: boolean
  readonly sent: Stamp
  /** Its client got an answer or gave up. */
  ended: Stamp | null
  /** In the order in which they were sent. */
  readonly spans: Span[]
  /** Those of all its spans, and those of replicas. */
  readonly notes: SpanNote[]
  /** What the machines of a database sent each other for it. */
  readonly copies: (Stamp & { readonly from: Machine; readonly to: Machine; readonly isLost: boolean })[]
}

export interface StatusChange extends Stamp {
  readonly machine: Machine
  readonly status: NodeStatus
  readonly hasLostDisk: boolean
  /** For a crash: the job that the machine had taken in that very instant. */
  readonly job: RequestTrace | null
}

/** As its caller saw it. `unknown` may or may not have taken effect. */
export type SpanOutcome = 'ok' | 'declined' | 'failed' | 'unknown'

/** What the callee answered, whether or not that arrived. */
export const answerOf = ({ answer }: Span): SpanOutcome => {
  if (answer === null) return 'unknown'
  const { result } = answer
  if (result.outcome === 'ok') return result.output === DECLINED ? 'declined' : 'ok'
  return result.outcome === 'fail' && result.reason === DECLINED ? 'declined' : 'failed'
}

export const outcomeOf = (span: Span): SpanOutcome => (span.returned === null ? 'unknown' : answerOf(span))

export const outputOf = ({ answer }: Span): Json => (answer?.result.outcome === 'ok' ? answer.result.output : null)

/** A transaction whose condition fails is answered with an OK too. */
export const hasWorked = (span: Span): boolean =>
  answerOf(span) === 'ok' && abortedIndexOf(outputOf(span)) === undefined

export const wasRefused = ({ answer }: Span): boolean =>
  answer?.result.outcome === 'fail' && answer.result.reason === CONNECTION_REFUSED

/** A delivery to a crashed consumer, which a queue with a limit does not count. */
export const wasTakenBack = ({ from: { part }, loss, arrived, timedOut }: Span): boolean =>
  part.kind === 'queue' && part.maxDeliveries !== null && loss?.reason === 'receiver-down' && !arrived && !timedOut

export const wasRedirected = ({ answer }: Span): boolean => answer?.result.outcome === 'redirect'

/** Asking the next machine after a refusal or a redirect belongs to the same call. */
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

/** Whether an OK reached an app server while the step still counted, even if that was after a timeout. */
export const wasAccepted = (span: Span): boolean =>
  outcomeOf(span) === 'ok' &&
  !span.parent?.notes.some(
    ({ text, data, index }) =>
      text === NOTE_TEXTS.stepFails && data.step === span.step?.id && index < (span.returned?.index ?? 0),
  )

export const lineOf = (span: Span): readonly Span[] => (span.parent === null ? [span] : [...lineOf(span.parent), span])

export const isInJob = (span: Span): boolean =>
  span.kind === 'delivery' || span.from.part.kind === 'relay' || (span.parent !== null && isInJob(span.parent))

export const rootsOf = ({ spans }: RequestTrace): readonly Span[] => spans.filter(({ parent }) => parent === null)

/** The calls that an app server made for a step. */
export const callsFor = ({ spans }: RequestTrace, step: Step): readonly Span[] =>
  spans.filter(span => span.step === carrierOf(step) && span.from.part === step.runner)

/** Whether a request came to owe a step. One in a fallback is owed only once something in that fallback has worked. */
export const wasDue = ({ spans }: RequestTrace, step: Step): boolean => {
  const [failed] = failuresBefore(step)
  const fallback = flatten(failed?.otherwise ?? [])
  return failed === undefined || spans.some(span => fallback.includes(span.step as Step) && outcomeOf(span) === 'ok')
}

/** The ids under which a call was made: those in the keys of its records, or the one that it hands over. */
export const idsInCall = ({ call }: Pick<Span, 'call'>): readonly string[] => {
  const handover = handoverIn(call.input)
  if (handover) return handover.id ? [handover.id] : []
  const keys = call.kind === 'txn' ? (call.input as readonly JsonObject[]).map(({ key }) => String(key)) : [call.key]
  return keys.flatMap(key => idInKey(key) ?? [])
}

export const isConfirmed = ({ outcome, output }: Operation): boolean => outcome === 'ok' && output !== DECLINED

/** The step's name, without the request's id that follows it in the key of a record or a call. */
export const nameInKey = (key: Json | undefined): string => String(key).split(' ')[0] ?? ''

export const idInKey = (key: Json | undefined): string | undefined => String(key).split(' ')[1]

/** Each time that a machine stored what a request wrote in one step. */
export const copiesOf = (trace: RequestTrace, { name, target }: Pick<Step, 'name' | 'target'>): readonly SpanNote[] =>
  trace.notes.filter(
    ({ text, machine, data }) => text === NOTE_TEXTS.applied && machine.part === target && nameInKey(data.key) === name,
  )

/** The work that one `enqueue` left for one app. If the request was repeated, several messages stand for it. */
export interface EnqueuedJob {
  readonly step: Step
  readonly consumer: string
  readonly queued: Stamp
  readonly deliveries: readonly Span[]
  /** A worker first got to the end of its steps. */
  readonly done: Stamp | null
  readonly deadLetter: SpanNote | undefined
}

export const jobsOf = ({ spans }: RequestTrace): readonly EnqueuedJob[] => {
  const accepted = spans.filter(span => span.to.part.kind === 'queue' && answerOf(span) === 'ok')
  return [...groupBy(accepted, ({ step }) => step as Step)].flatMap(([step, [first]]) =>
    (step.at.kind === 'queue' ? step.at.consumers : []).map(consumer => {
      const deliveries = spans.filter(
        span => span.kind === 'delivery' && span.step === step && span.to.part.name === consumer && !wasTakenBack(span),
      )
      const [done = null] = deliveries.flatMap(({ answer }) => answer?.sent ?? []).sort((a, b) => a.index - b.index)
      const deadLetter = deliveries.map(span => noteOf(span, NOTE_TEXTS.deadLetter)).find(note => note !== undefined)
      return { step, consumer, queued: first.finished as Stamp, deliveries, done, deadLetter }
    }),
  )
}

export interface RefusedCall extends Stamp {
  readonly kind: 'declined' | 'sold-out'
  readonly part: Part
  readonly step: Step
}

/** What ended a request or one of its jobs early, by declining a call or having no item left. */
export const refusalsOf = (trace: RequestTrace): readonly RefusedCall[] => {
  const declines = trace.spans.flatMap((span): RefusedCall | [] =>
    span.to.part.kind === 'provider' && span.answer !== null && answerOf(span) === 'declined'
      ? { ...span.answer.sent, kind: 'declined', part: span.to.part, step: span.step as Step }
      : [],
  )
  const sellOuts = trace.request.allSteps.flatMap((step): RefusedCall | [] => {
    if (step.action !== 'take') return []
    const sight = notesOf(trace, NOTE_TEXTS.seesList).findLast(({ data }) => data.name === step.name)
    const askers = carrierOf(step) === step ? [step] : (carrierOf(step).parent?.steps ?? [])
    const isOwn = (span: Span): boolean => span.returned?.index === sight?.index && askers.includes(span.step as Step)
    return sight?.data.left === 0 && trace.spans.some(isOwn)
      ? { atUs: sight.atUs, index: sight.index, kind: 'sold-out', part: step.at, step }
      : []
  })
  return [...declines, ...sellOuts]
}
