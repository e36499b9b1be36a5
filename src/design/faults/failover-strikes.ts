// Faults in which a database loses its primary just after it has confirmed a write.
import { relayOptions } from '#/engine/protocols/queues/relay.ts'
import { confirmsAlone, isReplicated, type Machine } from '../reading/parts.ts'
import { carrierOf, stopsIfDone } from '../reading/steps.ts'
import { answerOf, chainTo, type RequestTrace, type Span } from '../running/spans.ts'
import { REPLICATION_LAG_MS } from './aimed-scenario.ts'
import {
  after,
  afterEvent,
  type Cue,
  cutAndHeal,
  dayIdOf,
  drop,
  type MessageMatcher,
  onSending,
  pause,
  powerOff,
  restart,
  resume,
  sentIn,
} from './scenario.ts'
import { type Aim, canLeave, leaveAt, RESTART_MS, type Strike } from './strike.ts'

/** The replicas `behind` get nothing for `lagMs` after the write is sent. The primary is lost as it sends `last`. */
const failoverAt = (
  aim: Aim,
  { to: primary, sent, answer }: Span,
  behind: readonly Machine[],
  lagMs: number,
  last: MessageMatcher,
): Strike => {
  const loss: Cue = {
    when: onSending(last),
    acts: [powerOff(primary)],
    follows: [after(aim.replacementMsOf(primary), restart(primary, 'lost'))],
  }
  const [cut, heal] = cutAndHeal([primary], behind, { oneWay: true })
  const cue =
    behind.length === 0 ? afterEvent(sent.index, [], loss) : afterEvent(sent.index, [cut], after(lagMs, heal), loss)
  return { at: answer?.sent ?? sent, cues: [cue], faultIds: [dayIdOf('destroy', primary.part)] }
}

const replicasOf = (primary: Machine): readonly Machine[] =>
  isReplicated(primary.part) ? primary.part.machines.filter(machine => machine !== primary) : []

const isAnswerTo =
  ({ to, call }: Span): MessageMatcher =>
  ({ from }, content) =>
    from === to.id && content?.t === 'answer' && content.op === call.op && content.attempt === call.attempt

const dropRedeliveriesOf = ({ from, call }: Span): Cue => {
  const isRedelivery: MessageMatcher = (message, content) =>
    message.from === from.id && content?.t === 'deliver' && content.id === call.id
  return { when: { ...onSending(isRedelivery), repeats: true }, acts: event => sentIn(event, isRedelivery).map(drop) }
}

/**
 * The app server freezes until the database is back, so its next write gets through however short its timeout is. No
 * retry and no redelivery makes up for the write that was lost.
 */
const stalledFailoverAt = (aim: Aim, span: Span, replicas: readonly Machine[]): Strike => {
  const { from: server, to: primary, sent, trace } = span
  const { at, cues, faultIds } = failoverAt(aim, span, replicas, REPLICATION_LAG_MS, isAnswerTo(span))
  const freeze: Cue = {
    when: onSending(isAnswerTo(span)),
    acts: [pause(server)],
    follows: [
      after(aim.replacementMsOf(primary) + RESTART_MS, resume(server)),
      ...chainTo(span).flatMap(each => (each.kind === 'delivery' && each.answer ? dropRedeliveriesOf(each) : [])),
    ],
  }
  return {
    at,
    cues: [...cues, freeze, ...(canLeave(trace, sent) ? [leaveAt(aim.plan, trace, sent)] : [])],
    faultIds: [...faultIds, dayIdOf('freeze', server.part)],
  }
}

/**
 * If a later step needs the primary too, losing it at once only fails the request. So it is also lost after the last
 * such step, and after the relay has read the outbox.
 */
export const laterFailoversOf = (aim: Aim, span: Span): readonly Strike[] => {
  const { to: primary, sent, trace, children } = span
  const replicas = replicasOf(primary)
  const later = trace.spans.filter(
    other => other.to === primary && other.from.part.kind !== 'relay' && other.sent.index > sent.index,
  )
  const delayMsOf = (other: Span): number => (other.sent.atUs - sent.atUs) / 1000
  // The last call before the replicas have caught up, and the very last.
  const lasts = [later.findLast(other => replicas.length > 0 && delayMsOf(other) < REPLICATION_LAG_MS), later.at(-1)]
  const isPublication: MessageMatcher = message =>
    children.some(({ from, to }) => to.part.kind === 'queue' && message.from === from.id && message.to === to.id)
  return [
    ...[...new Set(lasts)].flatMap(last =>
      last ? failoverAt(aim, span, replicas, delayMsOf(last) + REPLICATION_LAG_MS, isAnswerTo(last)) : [],
    ),
    ...(children.length === 0
      ? []
      : [failoverAt(aim, span, replicas, REPLICATION_LAG_MS + relayOptions.defaults.pollMs, isPublication)]),
    ...(later.some(({ call }) => call.kind !== 'read') ? [stalledFailoverAt(aim, span, replicas)] : []),
  ]
}

/** The primary is lost as it confirms a write, while all replicas lag, then each by itself, and then none. */
export const failoversOf = (aim: Aim, span: Span): readonly Strike[] => {
  const { to: primary, from, call } = span
  if (primary.part.kind !== 'database' || call.kind === 'read' || answerOf(span) !== 'ok') return []
  const replicas = replicasOf(primary)
  const isAnswer: MessageMatcher = (message, content) =>
    message.from === primary.id && message.to === from.id && content?.t === 'answer'
  const lagging = [...(replicas.length > 1 ? [replicas] : []), ...replicas.map(replica => [replica]), []]
  return [
    ...lagging.map(behind => failoverAt(aim, span, behind, REPLICATION_LAG_MS, isAnswer)),
    ...(confirmsAlone(primary.part) && from.part.kind === 'app' ? laterFailoversOf(aim, span) : []),
  ]
}

/** The calls that first saved a marker (a record that a `stopIfDone` checks) in a database that can lose writes. */
export const fragileMarkersOf = ({ kinds }: Aim, { request: { allSteps }, spans }: RequestTrace): readonly Span[] => {
  const markers = allSteps.filter(
    ({ action, name, target }) =>
      action === 'save' && confirmsAlone(target) && allSteps.some(guard => stopsIfDone(guard) && guard.name === name),
  )
  return (kinds.includes('failovers') ? markers : []).flatMap(
    marker =>
      spans.find(
        span => span.step === carrierOf(marker) && span.to.part === marker.target && answerOf(span) === 'ok',
      ) ?? [],
  )
}
