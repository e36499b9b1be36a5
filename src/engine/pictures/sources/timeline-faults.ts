// The marks with which a timeline shows the learner's faults, and what follows from them.

import type { NodeId } from '#/engine/kernel/ids.ts'
import type { MessageRecord, TraceEvent } from '#/engine/kernel/trace.ts'
import type { RunView } from '#/engine/lab/run/run-view.ts'
import { timerMeaningIn } from '#/engine/lab/run/timer-meanings.ts'
import type { TintedLabel } from '../label.ts'
import type { PointMark } from '../shapes/spans.ts'
import { type StruckFault, stateWordOf } from '../strike.ts'
import type { SeriesEntry } from './timeline-series.ts'

export interface RetryMark extends PointMark {
  readonly node: NodeId
}

export const markOfStrike = (strike: StruckFault, run: RunView): PointMark => ({
  atUs: strike.fromUs,
  sign: 'bad',
  text: stateWordOf(strike, run),
  tint: 'bad',
})

/**
 * A cut, or the sender's death, spares the messages that are on their way. One that arrives at least `minDelayUs` later
 * needs a word, or its mark would seem to deny the fault.
 */
export const labelOfLateArrival = (
  { atUs, arrival }: SeriesEntry,
  strikes: readonly StruckFault[],
  minDelayUs: number,
): TintedLabel | undefined => {
  if (arrival === undefined) return undefined
  const isInTheWay = ({ kind, nodes, links }: StruckFault): boolean =>
    kind === 'kill' ? nodes.includes(arrival.from) : links.some(([a, b]) => a === arrival.from && b === arrival.to)
  const strike = strikes.find(
    one => one.fromUs + minDelayUs <= atUs && atUs < (one.toUs ?? Infinity) && isInTheWay(one),
  )
  return strike && { text: `sent before the ${strike.kind === 'kill' ? 'kill' : 'cut'}`, shorter: ['sent earlier'] }
}

const sentIn = ({ effects }: TraceEvent): readonly MessageRecord[] =>
  effects.flatMap(effect => (effect.type === 'sent' ? effect.message : []))

const endsWaitForAnswer = ({ cause }: TraceEvent, run: RunView): boolean =>
  cause.type === 'timer' && ['resend', 'call-timeout'].includes(timerMeaningIn(run.spec, cause).purpose ?? '')

/** In a retry, a node that has waited in vain sends the same kind of message again, for the request that lost one. */
const retryAfter = ({ eventIndex }: StruckFault, run: RunView): RetryMark | undefined => {
  const { trace } = run.recorded.view
  const op = trace[eventIndex]?.effects.find(effect => effect.type === 'lost')?.message.info.op
  if (op === undefined) return undefined
  const sent = new Set<string>()
  for (const event of trace)
    for (const { from, info } of sentIn(event)) {
      if (info.op !== op) continue
      const key = `${from} ${info.purpose} ${info.word}`
      if (sent.has(key) && event.index > eventIndex && endsWaitForAnswer(event, run))
        return { node: from, atUs: event.atUs, sign: 'note', text: 'retry' }
      sent.add(key)
    }
  return undefined
}

/** The first retry after each message that the learner has dropped. */
export const retryMarksOf = (run: RunView, strikes: readonly StruckFault[] = []): readonly RetryMark[] =>
  strikes.flatMap(strike => (strike.kind === 'drop' && retryAfter(strike, run)) || [])
