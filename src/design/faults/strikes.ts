// The faults that can be aimed at the messages of one request: lost answers, crashes, failovers and delays.
import type { TraceEvent } from '#/engine/kernel/trace.ts'
import type { Machine } from '../reading/parts.ts'
import { chainTo, type RequestTrace, type Span, type Stamp } from '../running/spans.ts'
import { failoversOf } from './failover-strikes.ts'
import type { Cue, MessageMatcher, ScenarioAct } from './scenario.ts'
import { after, afterEvent, crash, dayIdOf, drop, hold, onSending, release, restart, sentIn } from './scenario.ts'
import { type Aim, canLeave, leaveAt, RESTART_MS, type Strike } from './strike.ts'

/** A job that always fails is delivered again and again, and the later deliveries are all alike. */
const MAX_STRUCK_DELIVERIES = 3

const crashAt = (machine: Machine, at: Stamp): Strike => ({
  at,
  cues: [afterEvent(at.index, [crash(machine)], after(RESTART_MS, restart(machine)))],
  faultIds: [dayIdOf('crash', machine.part)],
})

const canCrash = ({ part }: Machine): boolean => part.kind === 'app' || part.kind === 'queue' || part.kind === 'relay'

const crashesOf = ({ kind, from, to, sent, started, answer }: Span): readonly Strike[] => [
  ...(canCrash(from) ? [crashAt(from, sent)] : []),
  ...(kind === 'delivery' && started ? [crashAt(to, started)] : []),
  ...(canCrash(to) && answer ? [crashAt(to, answer.sent)] : []),
]

const lostAnswerOf = ({ answer, from, to }: Span): readonly Strike[] => {
  if (answer === null) return []
  const cues = [afterEvent(answer.sent.index, [drop(answer.message)])]
  return [{ at: answer.sent, cues, faultIds: [dayIdOf('lossy', from.part, to.part)] }]
}

/** The lost answers and acknowledgements that make a caller or a queue repeat its work at an app. */
export const repeatsAt = ({ kinds }: Aim, { spans }: RequestTrace): readonly Strike[] =>
  kinds.includes('lost-answers') ? spans.filter(({ to }) => to.part.kind === 'app').flatMap(lostAnswerOf) : []

/** Delays a call by most of the time that its timeout has to spare. */
export const delayWithinTimeout = ({ sent, returned, message, step }: Span): Cue => {
  const spareMs = (step?.timeoutMs ?? 0) - ((returned ?? sent).atUs - sent.atUs) / 1000
  return afterEvent(sent.index, [hold(message)], after(Math.max(0, Math.floor(0.9 * spareMs)), release(message)))
}

/** Delays a commit, so that a job which was enqueued in its transaction overtakes it. */
const lateCommitOf = (span: Span): readonly Strike[] => {
  const { step, sent, to } = span
  return step?.action === 'commit' && step.parent?.steps.some(({ action }) => action === 'enqueue')
    ? [{ at: sent, cues: [delayWithinTimeout(span)], faultIds: [dayIdOf('slow', to.part)] }]
    : []
}

/** Whether its sender tries again if no answer comes, so that an app does its work for the request twice. */
export const canBeRepeated = ({ from: { part: caller }, to, step }: Span): boolean => {
  if (!['app', 'balancer', 'queue'].includes(to.part.kind)) return false
  if (caller.kind === 'clients') return caller.retries > 0
  if (caller.kind === 'queue') return caller.maxDeliveries !== 1
  return caller.kind === 'relay' || (caller.kind === 'app' && Boolean(step?.retries))
}

/** The call is held up until its caller tries again, so that both arrive together. */
const delayOf = (span: Span): readonly Strike[] => {
  if (!canBeRepeated(span)) return []
  const { from, to, sent, message, call, parent, kind } = span
  const isRetry: MessageMatcher = (sending, content) =>
    sending.from === from.id &&
    sending.id !== message &&
    content?.t === (kind === 'call' ? 'call' : 'deliver') &&
    content.op === call.op &&
    content.step === call.step &&
    (parent === null || content.parent === call.parent)
  const cuesFor = (lagMs: number): readonly Cue[] => {
    const when = onSending(isRetry)
    const holdUntilRetry = (onRetry: Cue): readonly Cue[] => [afterEvent(sent.index, [hold(message)], onRetry)]
    if (lagMs === 0) return holdUntilRetry({ when, acts: [release(message)] })
    if (lagMs > 0) return holdUntilRetry({ when, acts: [], follows: [after(lagMs, release(message))] })
    // The retry's id is known only once it has been sent.
    let retry = message
    const holdRetryInstead = (event: TraceEvent): readonly ScenarioAct[] => {
      retry = sentIn(event, isRetry).at(-1)!
      return [release(message), hold(retry)]
    }
    return holdUntilRetry({
      when,
      acts: holdRetryInstead,
      follows: [{ ...after(-lagMs), acts: () => [release(retry)] }],
    })
  }
  return [{ at: sent, cues: cuesFor(0), faultIds: [dayIdOf('freeze', to.part)], race: { held: message, cuesFor } }]
}

/** In the order of the messages. Delays come last, because the other faults make plainer stories. */
export const strikesAt = (aim: Aim, trace: RequestTrace): readonly Strike[] => {
  const { plan, kinds } = aim
  const spans = trace.spans.filter(span =>
    chainTo(span).every(({ kind, retry }) => kind === 'call' || retry < MAX_STRUCK_DELIVERIES),
  )
  const strikes = spans.flatMap(span => {
    const faults = [
      ...(kinds.includes('lost-answers') ? lostAnswerOf(span) : []),
      ...(kinds.includes('crashes') ? crashesOf(span) : []),
    ]
    // A client's retry would repair much, so each fault also strikes a customer who then leaves.
    const abandoned = faults
      .filter(({ at }) => kinds.includes('crashes') && canLeave(trace, at))
      .map(strike => ({ ...strike, cues: [...strike.cues, leaveAt(plan, trace, strike.at)] }))
    return [...faults, ...abandoned, ...(kinds.includes('failovers') ? failoversOf(aim, span) : [])]
  })
  const delays = kinds.includes('delays') ? spans.flatMap(span => [...delayOf(span), ...lateCommitOf(span)]) : []
  return [...strikes.sort((a, b) => a.at.index - b.at.index), ...delays]
}
