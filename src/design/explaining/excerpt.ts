// The part of a run that one story tells. The story's words and its sequence diagram are both made from this.
import { parseRequestId } from '#/engine/kernel/ids.ts'
import type { Json } from '#/engine/kernel/json.ts'
import type { Breach, Harm } from '../judging/harm.ts'
import { leavesSomething } from '../reading/effects.ts'
import type { Machine } from '../reading/parts.ts'
import { distanceMsOf } from '../reading/plan.ts'
import { namesIn } from '../reading/promised-steps.ts'
import { readsRecord, type Step } from '../reading/steps.ts'
import { idsInCall } from '../running/records.ts'
import type { DesignRun } from '../running/run-scenario.ts'
import { outputOf, type RequestTrace, type Span } from '../running/spans.ts'
import { callsToTell } from './calls-to-tell.ts'
import type { DiagnosedHarm, Diagnosis } from './diagnosis.ts'
import { isOverwrite, overwriterOf } from './list-causes.ts'

const CUSTOMERS = ['Ada', 'Ben', 'Cleo', 'Dora', 'Eva', 'Finn', 'Gita', 'Hugo']

/** A customer and their request. */
export interface Participant {
  readonly customer: string
  readonly trace: RequestTrace
  /** The calls that are told, in the order in which they were sent. A span's parent is always among them. */
  readonly spans: readonly Span[]
}

export interface Excerpt {
  readonly run: DesignRun
  /** Both are null for a request that went well. */
  readonly harm: Harm | null
  readonly cause: Diagnosis | null
  /** The harm, if it is a broken promise. */
  readonly breach: Breach | null
  /** The names of the steps that the broken promise is about. */
  readonly promisedNames: readonly string[]
  /** The story is about the first. The others are needed to explain the harm. */
  readonly participants: readonly [Participant, ...Participant[]]
  /** The machines that the told calls went to, all others of their databases, and those of the blamed part. */
  readonly machines: ReadonlySet<Machine>
  /** The ids of the requests' records and keys, in the order of their first use. */
  readonly ids: readonly string[]
  /** When the last told call ended. Later events are told only if they decide what a store holds in the end. */
  readonly lastUs: number
}

/** The other requests without which the harm would not have happened. */
const othersInvolvedIn = (run: DesignRun, { harm, cause }: DiagnosedHarm): readonly RequestTrace[] => {
  switch (harm.kind) {
    case 'lost-item': {
      const overwriter = isOverwrite(cause) && overwriterOf(run, harm.trace, harm.step, harm.machine)
      return overwriter ? [overwriter] : []
    }
    case 'oversale': {
      const buyer = harm.rival ?? harm.lastBuyer
      return buyer ? [buyer] : []
    }
    case 'stale-read': {
      const older = cause.mechanism === 'late-write' ? harm.older : undefined
      const traces = new Set([harm.missed, harm.read.source?.trace, older].filter(trace => trace !== undefined))
      return [...traces].filter(trace => trace !== harm.trace)
    }
    default:
      return []
  }
}

const promisedNamesOf = ({ plan }: DesignRun, breach: Breach, cause: Diagnosis | null): readonly string[] => [
  ...namesIn(plan, breach.promise),
  // What was repeated may be a step within the promised call.
  ...(breach.kind === 'repeat' && cause?.step ? [cause.step.name] : []),
]

/** When the story ends; Infinity if it follows the request's work to the end. */
const cutOffUsOf = (trace: RequestTrace, breach: Breach | null, cause: Diagnosis | null): number => {
  if (breach?.kind === 'stale-read') {
    const { read, step } = breach
    return Math.max(read.returned?.atUs ?? 0, step.isAwaited ? (trace.ended?.atUs ?? 0) : 0)
  }
  if (breach?.kind === 'too-many-deliveries' && cause?.span) return (cause.span.arrived ?? cause.span.sent).atUs
  const endsWithAnswer = breach === null && !trace.request.allSteps.some(leavesSomething)
  return endsWithAnswer ? (trace.ended?.atUs ?? Infinity) : Infinity
}

const lastUsOf = ({ sent, arrived, finished, returned, timedOut, loss, notes }: Span): number =>
  Math.max(...[sent, arrived, finished, returned, timedOut, loss, ...notes].map(stamp => stamp?.atUs ?? 0))

/** Includes the ids of the tries that are left out between two told ones, so that the sixth record is called F. */
const idsUsedBy = (participants: readonly Participant[]): readonly string[] => {
  const liesAmong = (told: readonly Span[], { step, sent }: Span): boolean => {
    const indexes = told.filter(span => span.step === step).map(span => span.sent.index)
    return Math.min(...indexes) <= sent.index && sent.index <= Math.max(...indexes)
  }
  const spans = participants
    .flatMap(({ spans: told, trace }) => trace.spans.filter(span => liesAmong(told, span)))
    .sort((a, b) => a.sent.index - b.sent.index)
  return [...new Set(spans.flatMap(span => (span.step?.action === 'invoke' && !span.step.key ? [] : idsInCall(span))))]
}

/** The subject is a harm, or a request that went well. */
export const excerptOf = (run: DesignRun, subject: DiagnosedHarm | RequestTrace): Excerpt => {
  const { harm, cause } = 'harm' in subject ? subject : { harm: null, cause: null }
  const [first, ...others] = 'harm' in subject ? [subject.harm.trace, ...othersInvolvedIn(run, subject)] : [subject]
  const breach = harm && 'promise' in harm ? harm : null
  const promisedNames = breach ? promisedNamesOf(run, breach, cause) : []
  const untilUs = cutOffUsOf(first, breach, cause)
  const ordinal = parseRequestId(first.op.id)?.ordinal ?? 0
  const participants = [first, ...others].map((trace, index) => ({
    customer: CUSTOMERS[(ordinal + index) % CUSTOMERS.length] as string,
    trace,
    spans: callsToTell({ trace, isMain: trace === first, breach, cause, promisedNames, untilUs }),
  })) as [Participant, ...Participant[]]
  const calls = participants.flatMap(({ spans }) => spans)
  const machines = new Set([
    ...calls.flatMap(({ to }) => (to.part.kind === 'database' ? to.part.machines : to)),
    ...calls.flatMap(({ from }) => (from.part.kind === 'relay' ? from : [])),
    ...(cause?.part.machines ?? []),
  ])
  const endsUs = [...calls.map(lastUsOf), ...participants.map(({ trace }) => trace.ended?.atUs ?? 0)]
  const lastUs = Math.min(untilUs, Math.max(...endsUs))
  return { run, harm, cause, breach, promisedNames, participants, machines, ids: idsUsedBy(participants), lastUs }
}

/** When the first of its requests was sent. */
export const firstUsOf = ({ participants }: Excerpt): number =>
  Math.min(...participants.map(({ trace }) => trace.sent.atUs))

/** Stories and diagrams call the ids A, B and so on. */
export const letterOf = ({ ids }: Excerpt, id: string | undefined): string =>
  String.fromCharCode(65 + ((id === undefined ? 0 : Math.max(0, ids.indexOf(id))) % 26))

type Version = 'missing' | 'new' | 'old' | 'other'

/** How the value of a step compares with that of the stale read, if the story is about a stale read of that name. */
export const versionOf = ({ harm }: Excerpt, step: Step, value: Json | undefined): Version => {
  if (readsRecord(step)) return value === null ? 'missing' : 'other'
  if (harm?.kind !== 'stale-read' || harm.step.name !== step.name) return 'other'
  if (value === harm.missed.op.input) return 'new'
  return value === outputOf(harm.read) ? 'old' : 'other'
}

/** Null unless distance is to blame for the harm, and the machines are in distant places. */
export const blamedDistanceMsOf = ({ run, cause }: Excerpt, from: Machine, to: Machine): number | null => {
  const ms = distanceMsOf(run.plan, from, to)
  return cause?.mechanism === 'too-far' && ms > 0 ? ms : null
}
