// The calls of a request, as the arrows and marks of a sequence diagram.
import { formatDuration, msToUs } from '#/engine/kernel/time.ts'
import { NOTE_TEXTS } from '#/engine/kernel/trace-texts.ts'
import type { SequenceMark } from '#/engine/pictures/shapes/sequence.ts'
import { blamedDistanceMsOf, type Excerpt, type Participant } from '../explaining/excerpt.ts'
import type { Machine } from '../reading/parts.ts'
import { distanceMsOf } from '../reading/plan.ts'
import { wasOut } from '../running/observations.ts'
import { answerOf, arrivedLate, noteOf, type Span, type Stamp, wasRedirected, wasRefused } from '../running/spans.ts'
import { labelOfAnswer, labelOfCall, labelOfNote } from './call-labels.ts'
import type { Actor, CallRow } from './unplaced-row.ts'

/** An answer that travels for this much longer than its distance needs is late. */
const LATE_US = 10_000

/** A balancer that only passes calls and answers on gets no lane, so its calls are drawn as those of its caller. */
interface DrawnCall {
  readonly excerpt: Excerpt
  readonly participant: Participant
  readonly span: Span
  /** The call to the balancer, if `span` comes from one; otherwise `span` itself. */
  readonly original: Span
  readonly caller: Actor
  readonly callee: Actor
  /** Null unless distance is to blame. */
  readonly distanceMs: number | null
}

const mark = (
  { participant, span }: DrawnCall,
  stamp: Stamp,
  kind: SequenceMark['kind'],
  at: Actor,
  label: string,
): CallRow => ({ about: 'call', participant, span, stamp, kind, at, label })

const withDistance = ({ distanceMs }: DrawnCall, label: string): string =>
  distanceMs !== null ? `${label} (${formatDuration(distanceMs)})` : label

const requestRowOf = (call: DrawnCall): CallRow => {
  const { excerpt, participant, span, original, caller: from, callee: to } = call
  const stamp = original.children[0] === span ? original.sent : span.sent
  const label = withDistance(call, labelOfCall(excerpt, original))
  const isLost = span.loss?.leg === 'request' && span.arrived === null
  return { about: 'call', participant, span, stamp, kind: 'call', from, to, label, isLost, isArrival: false }
}

const noteRowsOf = (call: DrawnCall): readonly CallRow[] =>
  call.span.notes.flatMap(note => {
    const label = labelOfNote(call.excerpt, call.span, note)
    const kind = note.text === NOTE_TEXTS.cacheFill ? 'store' : 'note'
    return label === null ? [] : mark(call, note, kind, call.callee, label)
  })

const labelOfTimeout = (span: Span): string => {
  if (span.kind === 'call') return 'times out'
  return noteOf(span, NOTE_TEXTS.deadLetter) ? 'gets no ack: dead letter' : 'gets no ack'
}

/** The next step implies a plain OK, so one is drawn only if it is late or far, or if a promise rests on it. */
const isOkNotable = ({ excerpt: { harm, cause }, span, original, distanceMs }: DrawnCall): boolean =>
  original.timedOut !== null ||
  distanceMs !== null ||
  span.step?.action === 'invoke' ||
  (harm?.kind === 'gap' && cause?.part === span.to.part)

/**
 * An answer usually stands where it is sent, so that a read never seems to come after a write that it lacks. A
 * customer's answer stands where it arrives, and so does a late one, because what overtook it may be the point.
 */
const isDrawnOnArrival = (call: DrawnCall, sent: Stamp, arrival: Stamp, isLate: boolean): boolean => {
  const { excerpt, span, original, caller } = call
  if (!wasOut(excerpt.run, span.to, { fromUs: sent.atUs, toUs: arrival.atUs })) return isLate || 'customer' in caller
  // The sender has stopped since, so it would seem to answer while it is down. Only an overtaken answer justifies that.
  return isLate && (original.timedOut !== null || excerpt.harm?.kind === 'stale-read')
}

const answerRowsOf = (call: DrawnCall, sent: Stamp): readonly CallRow[] => {
  const { excerpt, participant, span, original, caller: to, callee: from } = call
  const isPassedBack = span.returned !== null && original.children.at(-1) === span
  const lastLeg = isPassedBack ? original : span
  const isLost = span.loss?.leg === 'answer' || lastLeg.loss?.leg === 'answer'
  const isError = answerOf(span) === 'failed' && !wasRedirected(span)
  const content = isError ? null : labelOfAnswer(excerpt, span)
  if (content === null && !isError && !isLost && !isOkNotable(call)) return []
  const arrival = lastLeg.returned
  const distanceUs = msToUs(distanceMsOf(excerpt.run.plan, span.to, span.from))
  const isLate = arrival !== null && arrival.atUs - sent.atUs - distanceUs > LATE_US
  const isArrival = arrival !== null && isDrawnOnArrival(call, sent, arrival, isLate)
  // The arrow of an error shows by itself that it is one.
  const labelOfError = wasRefused(span) ? 'refused' : ''
  const label = withDistance(call, isError ? labelOfError : (content ?? 'OK'))
  const stamp = isArrival ? arrival : sent
  const kind = isError ? 'error' : 'reply'
  const arrow: CallRow = { about: 'call', participant, span, stamp, kind, from, to, label, isLost, isArrival }
  const showsSending = isLate && content !== null && excerpt.harm?.kind === 'stale-read'
  return showsSending ? [mark(call, sent, 'note', from, `sends ${content}, slowly`), arrow] : [arrow]
}

export const rowsOfCall = (excerpt: Excerpt, participant: Participant, span: Span): readonly CallRow[] => {
  const { from, to, parent, arrived, timedOut, answer } = span
  const actorOf = (machine: Machine): Actor => (machine.part.kind === 'clients' ? participant : machine)
  const original = from.part.kind === 'balancer' && parent ? parent : span
  const [caller, callee] = [actorOf(original.from), actorOf(to)]
  const distanceMs = blamedDistanceMsOf(excerpt, from, to)
  const call = { excerpt, participant, span, original, caller, callee, distanceMs }
  const passedOn = to.part.kind === 'balancer' ? participant.spans.filter(each => each.parent === span) : []
  const rows: CallRow[] = []
  if (passedOn.length === 0) rows.push(requestRowOf(call))
  if (arrived && arrivedLate(span)) rows.push(mark(call, arrived, 'note', callee, 'gets the late call'))
  if (passedOn.length === 0) rows.push(...noteRowsOf(call))
  if (timedOut && original === span) rows.push(mark(call, timedOut, 'timeout', caller, labelOfTimeout(span)))
  if (answer && passedOn.every(({ returned }) => returned === null)) rows.push(...answerRowsOf(call, answer.sent))
  return rows
}
